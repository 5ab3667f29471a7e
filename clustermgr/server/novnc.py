"""Installs noVNC, the program in the browser that shows the screens of virtual machines.

It is a package of the npm registry (licence MPL-2.0). If npm is installed, it downloads the package, with its own
settings for proxies and logins. Otherwise Python does, from the registry in NPM_CONFIG_REGISTRY.
"""

import hashlib
import io
import os
import shutil
import subprocess
import tarfile
import tempfile
import urllib.request
from base64 import b64decode
from pathlib import Path

VERSION = "1.7.0"
SHA512 = "ucEJOx4T2avIRCleodk7YobZj5O2Ga2AeLfQ69A/yjG9HHba2+PDgwSkN3FttrmG+70ZGx21sElNFouK13RzyA=="
"""Of the package, as the registry publishes it."""
PACKAGE = "@novnc/novnc"
REGISTRY = "https://registry.npmjs.org"
MAIN_FILE = "core/rfb.js"
DOWNLOAD_SECONDS = 20


class NotInstalled(Exception):
    """The package could not be downloaded, or is not the expected one. The text says why."""


def is_installed(static: Path) -> bool:
    """Return whether noVNC is in this folder of static files."""
    return (static / "novnc" / MAIN_FILE).is_file()


def install(static: Path) -> None:
    """Put noVNC into this folder of static files, and replace an older version. Raises NotInstalled."""
    target = static / "novnc"
    try:
        package = _download()
        if hashlib.sha512(package).digest() != b64decode(SHA512):
            raise NotInstalled(f"the downloaded package is not {PACKAGE} {VERSION}: its checksum is different")
        with tempfile.TemporaryDirectory(prefix=".novnc-", dir=static) as folder:
            _unpack(package, new := Path(folder) / "novnc")
            shutil.rmtree(target, ignore_errors=True)
            new.rename(target)
    except (OSError, subprocess.SubprocessError) as error:
        raise NotInstalled(str(error)) from error


def _download() -> bytes:
    if npm := shutil.which("npm"):
        return _download_with_npm(npm)
    registry = os.environ.get("NPM_CONFIG_REGISTRY") or REGISTRY
    url = f"{registry.rstrip('/')}/{PACKAGE}/-/novnc-{VERSION}.tgz"
    if not url.startswith(("https://", "http://")):
        raise NotInstalled(f"NPM_CONFIG_REGISTRY is not a web address: {registry}")
    with urllib.request.urlopen(url, timeout=DOWNLOAD_SECONDS) as answer:  # noqa: S310 (checked above)
        return bytes(answer.read())


def _download_with_npm(npm: str) -> bytes:
    with tempfile.TemporaryDirectory(prefix="novnc-") as folder:
        options = "--loglevel=error", "--fetch-retries=0", "--pack-destination", folder
        argv = [npm, "pack", f"{PACKAGE}@{VERSION}", *options]
        finished = subprocess.run(argv, cwd=folder, timeout=3 * DOWNLOAD_SECONDS, capture_output=True, text=True)
        packages = list(Path(folder).glob("*.tgz"))
        if finished.returncode or not packages:
            raise NotInstalled(f"npm could not download {PACKAGE} {VERSION}. {finished.stderr.strip()[-500:]}".strip())
        return packages[0].read_bytes()


def _unpack(package: bytes, target: Path) -> None:
    """Unpack what browsers need, and the licences."""
    with tarfile.open(fileobj=io.BytesIO(package)) as archive:
        for member in archive.getmembers():
            name = member.name.removeprefix("package/")
            if member.isfile() and (name.startswith(("core/", "vendor/")) or "LICENSE" in name):
                file = target / name
                file.parent.mkdir(parents=True, exist_ok=True)
                content = archive.extractfile(member)
                assert content is not None
                file.write_bytes(content.read())
    # The console may run as another user than the one who installs it.
    for path in (target, *target.rglob("*")):
        path.chmod(0o755 if path.is_dir() else 0o644)
