"""Installs one package from conda-forge into a directory of its own. conda.ts runs this."""

import argparse
import asyncio
import fcntl
import os
import shutil
import sys
from pathlib import Path

from rattler import Gateway, VirtualPackage, install, solve


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("spec", help="the package and its versions, such as 'etcd >=3.4'")
    parser.add_argument("prefix", type=Path, help="the directory to install into")
    parser.add_argument("file", type=Path, help="a file that the package has to provide")
    parser.add_argument("cache", type=Path, help="the directory for downloads")
    args = parser.parse_args()

    os.umask(0o022)  # Under root, PostgreSQL runs as another user.
    args.prefix.parent.mkdir(parents=True, exist_ok=True)
    stamp = args.prefix / "installed.txt"
    # Programs have their prefix built in, so a course that was moved has to link them again.
    wanted = f"{args.spec}\n{args.prefix}\n".encode()

    with args.prefix.with_suffix(".lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if args.file.exists() and stamp.exists() and stamp.read_bytes() == wanted:
            return  # Another process installed it while we waited.
        # The stamp is removed first and written last, so an interrupted installation never looks complete.
        stamp.unlink(missing_ok=True)
        shutil.rmtree(args.prefix, ignore_errors=True)
        asyncio.run(fetch(args.spec, args.prefix, args.cache))
        if not args.file.exists():
            raise FileNotFoundError(f"{args.spec} has no {args.file.name}")
        stamp.write_bytes(wanted)


async def fetch(spec: str, prefix: Path, cache: Path) -> None:
    records = await solve(
        ["conda-forge"],
        [spec],
        gateway=Gateway(cache_dir=cache / "repodata"),
        virtual_packages=VirtualPackage.detect(),
        channel_relations="disabled",
    )
    await install(
        records,
        prefix,
        cache_dir=cache / "packages",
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
        exit_code = 1
    # In an orderly shutdown of the interpreter, py-rattler 0.28 often ends with SIGSEGV.
    os._exit(exit_code)
