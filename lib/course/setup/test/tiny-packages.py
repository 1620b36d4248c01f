"""Writes tiny Python and conda packages into the current directory, laid out as their registries are."""

import hashlib
import io
import json
import sys
import tarfile
import zipfile
from pathlib import Path

# PyPI rejects versions with a plus sign, so a broken set-up can't install a real package by mistake.
VERSION = "1+test"


def write_wheel(name: str, files: dict[str, bytes]) -> None:
    info = f"{name}-{VERSION}.dist-info"
    files = {
        **files,
        f"{info}/METADATA": f"Metadata-Version: 2.1\nName: {name}\nVersion: {VERSION}\n".encode(),
        f"{info}/WHEEL": b"Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
    }
    files[f"{info}/RECORD"] = "".join(f"{path},,\n" for path in [*files, f"{info}/RECORD"]).encode()
    wheel = Path(f"simple/{name}/{name}-{VERSION}-py3-none-any.whl")
    wheel.parent.mkdir(parents=True)
    with zipfile.ZipFile(wheel, "w") as archive:
        for path, content in files.items():
            entry = zipfile.ZipInfo(path)
            entry.external_attr = 0o100755 << 16
            archive.writestr(entry, content)
    wheel.with_name("index.html").write_text(f'<!DOCTYPE html><a href="{wheel.name}">{wheel.name}</a>')


def write_conda_package(name: str) -> None:
    index = {"name": name, "version": "1", "build": "0", "build_number": 0, "depends": [], "subdir": "noarch"}
    paths = {"paths_version": 1, "paths": [{"_path": f"bin/{name}", "path_type": "hardlink"}]}
    files = {"info/index.json": json.dumps(index), "info/paths.json": json.dumps(paths), f"bin/{name}": "tiny"}
    package = Path(f"conda-forge/noarch/{name}-1-0.tar.bz2")
    package.parent.mkdir(parents=True)
    with tarfile.open(package, "w:bz2") as archive:
        for path, text in files.items():
            entry = tarfile.TarInfo(path)
            entry.size = len(text)
            archive.addfile(entry, io.BytesIO(text.encode()))
    record = {**index, "sha256": hashlib.sha256(package.read_bytes()).hexdigest()}
    package.with_name("repodata.json").write_text(json.dumps({"packages": {package.name: record}}))


# This package of uv only calls the course's own uv, which is too large to copy for every test.
write_wheel("uv", {f"uv-{VERSION}.data/scripts/uv": f'#!/bin/sh\nexec "{sys.prefix}/bin/uv" "$@"\n'.encode()})
write_wheel(
    "tiny",
    {
        "tiny.py": b"def main(): print('tiny works')",
        f"tiny-{VERSION}.dist-info/entry_points.txt": b"[console_scripts]\ntiny = tiny:main\n",
    },
)
write_wheel("tool", {"tool.py": b""})
write_conda_package("tiny")
