"""The cloud image of a real Debian guest. Only its first build needs the network."""

import shutil
import subprocess
from pathlib import Path

from tests.lab.cluster.plan import CACHE, HERE

IMAGE = CACHE / "debian-cloud.qcow2"
SCRIPT = HERE / "debian-image"
MAX_BUILD_SECONDS = 1800


def build() -> Path:
    """Return the image. It is built only if it is missing or the script has changed."""
    if not IMAGE.exists() or IMAGE.stat().st_mtime < SCRIPT.stat().st_mtime:
        if not shutil.which("debootstrap"):
            raise RuntimeError("debootstrap is missing; install it with: .ci/packages guest")
        subprocess.run([SCRIPT, CACHE], timeout=MAX_BUILD_SECONDS, check=True)
    return IMAGE
