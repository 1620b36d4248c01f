"""Installs one package from conda-forge into a directory of its own. conda.ts runs this.

The standard input is a JSON object with the user's download settings, which download-settings.ts describes.
"""

import argparse
import asyncio
import fcntl
import json
import os
import shutil
import sys
import tempfile
from pathlib import Path
from typing import Any
from urllib.parse import unquote, urlsplit

import rattler

DOWNLOAD_FAILED = 3


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("spec", help="the package and its versions, such as 'etcd >=3.4'")
    parser.add_argument("prefix", type=Path, help="the directory to install into")
    parser.add_argument("file", type=Path, help="a file that the package has to provide")
    parser.add_argument("cache", type=Path, help="the directory for downloads")
    args = parser.parse_args()
    settings = json.load(sys.stdin)

    os.umask(0o022)  # Under root, PostgreSQL runs as another user.
    args.prefix.parent.mkdir(parents=True, exist_ok=True)
    stamp = args.prefix / "installed.txt"
    # Programs have their prefix built in, so a course that was moved has to link them again.
    wanted = f"{args.spec}\n{args.prefix}\n".encode()

    with args.prefix.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if args.file.exists() and stamp.exists() and stamp.read_bytes() == wanted:
            return  # Another process installed it while we waited.
        # Undocumented: rattler's client reads these files when it is created. They are removed before the
        # download begins, because a restart of the kernel kills this process without letting it clean up.
        with tempfile.TemporaryDirectory() as private:
            trust(settings["certificates"], Path(private))
            channel, client = connect(settings, Path(private))
        # This fails without a network, so it comes before a moved course's programs are removed.
        records = asyncio.run(solve(args.spec, args.cache, channel, client))
        # The stamp is removed first and written last, so an interrupted installation never looks complete.
        stamp.unlink(missing_ok=True)
        shutil.rmtree(args.prefix, ignore_errors=True)
        asyncio.run(link(records, args.prefix, args.cache, client))
        if not args.file.exists():
            raise FileNotFoundError(f"{args.spec} has no {args.file.name}")
        stamp.write_bytes(wanted)


def trust(certificates: str, private: Path) -> None:
    file = private / "certificates.pem"
    file.write_text(certificates, encoding="utf-8")
    os.environ["SSL_CERT_FILE"] = str(file)


def connect(settings: dict[str, Any], private: Path) -> "tuple[str, rattler.Client]":
    """Return the channel and its HTTP client."""
    mirror = settings.get("mirror", "")
    if mirror.startswith("file:"):
        return mirror, rattler.Client()
    if not mirror and settings["verifiesCertificates"]:
        return "conda-forge", rattler.Client()

    config = rattler.Config()
    config.set("tls-no-verify", json.dumps(not settings["verifiesCertificates"]))
    if mirror:
        # rattler saves the channel's URL in files that all users can read. For that reason the channel
        # remains conda-forge, and only the client knows the mirror and its password.
        conda_forge = rattler.Channel("conda-forge").base_url
        url = urlsplit(mirror)
        without_login = url._replace(netloc=url.netloc.rpartition("@")[2]).geturl()
        config.set("mirrors", json.dumps({conda_forge: [without_login]}))
        if login := find_login(mirror):
            # The client adds the login to a request before it substitutes the mirror's address.
            entry = {"BasicHTTP": {"username": login[0], "password": login[1]}}
            logins = private / "logins.json"
            logins.write_text(json.dumps({urlsplit(conda_forge).hostname: entry}))
            config.set("authentication-override-file", str(logins))
    return "conda-forge", rattler.Client.from_config(config)


def find_login(mirror: str) -> tuple[str, str] | None:
    """Return the user name and the password from the mirror's URL, or else from .netrc."""
    from requests.utils import get_netrc_auth  # It loads slowly, and only a mirror needs it.

    url = urlsplit(mirror)
    return (unquote(url.username), unquote(url.password or "")) if url.username else get_netrc_auth(mirror)


async def solve(spec: str, cache: Path, channel: str, client: "rattler.Client") -> "list[rattler.RepoDataRecord]":
    return await rattler.solve(
        [channel],
        [spec],
        gateway=rattler.Gateway(cache_dir=cache / "repodata", client=client),
        virtual_packages=rattler.VirtualPackage.detect(),
        channel_relations="disabled",
    )


async def link(records: "list[rattler.RepoDataRecord]", prefix: Path, cache: Path, client: "rattler.Client") -> None:
    await rattler.install(
        records,
        prefix,
        cache_dir=cache / "packages",
        client=client,
        execute_link_scripts=False,
        show_progress=False,
    )


if __name__ == "__main__":
    exit_code = 0
    try:
        main()
    except Exception as error:  # rattler's errors have no common base class.
        cause = str(error).rpartition("Caused by:")[2]
        print(" ".join(cause.split()), file=sys.stderr, flush=True)
        is_from_rattler = type(error).__name__ in ("GatewayError", "SolverError", "InstallerError")
        exit_code = DOWNLOAD_FAILED if is_from_rattler else 1
    # In an orderly shutdown of the interpreter, py-rattler 0.28 often ends with SIGSEGV.
    os._exit(exit_code)
