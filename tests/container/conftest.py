"""Builds the images from a copy of the project, on a base from debootstrap. They are kept for the next run."""

import ctypes
import os
import resource
import shutil
import ssl
import sys
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest

from tests.container.programs import attempt, run
from tests.support.source_code import ROOT

BASE, TAG = "localhost/clustermgr-test-base:trixie", "test"
PYTHON_IMAGE = "localhost/clustermgr-test-python:3.15"
NAMES = {
    "console": "localhost/clustermgr",
    "database": "localhost/clustermgr-database",
    "redis": "localhost/clustermgr-redis",
    "proxy": "localhost/clustermgr-proxy",
}
IMAGES = tuple(f"{name}:{TAG}" for name in NAMES.values())
IMAGE = IMAGES[0]
PRIVATE_FILES = ("var/secret-key", ".venv/pyvenv.cfg", "console.env")
LIMITS = (resource.RLIMIT_NOFILE, resource.RLIMIT_NPROC)
CLONE_NEWNET = 0x40000000


@pytest.fixture(scope="session")
def podman(tmp_path_factory: pytest.TempPathFactory) -> Iterator[None]:
    """Let podman use runc in these tests, because Debian's crun does not work with hybrid cgroups."""
    if missing := [name for name in ("podman", "runc", "podman-compose", "debootstrap") if not shutil.which(name)]:
        pytest.skip(f"{', '.join(missing)} is missing: run .ci/packages container")
    if os.geteuid():
        pytest.skip("debootstrap needs root")
    settings = tmp_path_factory.mktemp("podman") / "containers.conf"
    # By default, podman as root demands higher limits than some computers allow.
    files, processes = (min(resource.getrlimit(kind)[1] % 2**64, 16384) for kind in LIMITS)
    limits = f'["nofile={files}:{files}", "nproc={processes}:{processes}"]'
    settings.write_text(f'[engine]\nruntime = "runc"\n[containers]\ndefault_ulimits = {limits}\n')
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("CONTAINERS_CONF", str(settings))
        yield


@pytest.fixture(scope="session")
def base(podman: None) -> str:
    make_python_image()
    return debian(BASE)


def make_python_image() -> None:
    """Make a substitute for Python's official image from the Python of this computer, unless it exists."""
    if not attempt("podman", "image", "exists", PYTHON_IMAGE).returncode:
        return
    prefix = Path(sys.base_prefix).resolve()
    if prefix == Path("/usr"):
        pytest.skip("Python must have a folder of its own, as from pyenv or uv")
    with TemporaryDirectory() as folder:
        root, archive = Path(folder, "root"), Path(folder, "python.tar")
        shutil.copytree(prefix, root / "usr/local/python", symlinks=True)
        (root / "usr/local/bin").mkdir()
        (root / "usr/local/bin/python3").symlink_to("../python/bin/python3")
        run("tar", "-C", root, "-cf", archive, ".")
        run("podman", "import", archive, PYTHON_IMAGE)


def debian(image: str) -> str:
    """Make an image of the release of Debian that its tag names, unless it exists."""
    if attempt("podman", "image", "exists", image).returncode:
        with TemporaryDirectory() as folder:
            root, archive = Path(folder, "root"), Path(folder, "base.tar")
            run("debootstrap", "--variant=minbase", image.rpartition(":")[2], root)
            run("tar", "-C", root, "--exclude=*.deb", "-cf", archive, ".")
            run("podman", "import", archive, image)
    return image


@pytest.fixture(scope="session")
def containers(base: str) -> None:
    """Skip a test if this computer cannot start containers."""
    trial = attempt("podman", "run", "--rm", "--pull=never", "--network=none", BASE, "/bin/true")
    if trial.returncode:
        pytest.skip(f"podman cannot start a container on this computer: {trial.stderr.strip()}")


@pytest.fixture(scope="session")
def checkout(base: str, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A new folder with the files of the project, from which all images were built."""
    folder = tmp_path_factory.mktemp("checkout") / f"clustermgr-test-{os.getpid()}"
    for name in run("git", "ls-files", "--cached", "--others", "--exclude-standard", folder=ROOT).splitlines():
        if (ROOT / name).is_file():
            (folder / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, folder / name)
    for name in PRIVATE_FILES:
        (folder / name).parent.mkdir(exist_ok=True)
        (folder / name).write_text("private\n")
    for target, image in zip(NAMES, IMAGES, strict=True):
        build(folder, target, image)
    return folder


def build(folder: Path, target: str, image: str, base: str = BASE) -> None:
    """Build with the certificate authorities that this computer trusts."""
    options = ["--format=docker", "--pull-never", "--network=host", f"--build-arg=BASE={base}"]
    options.append(f"--build-arg=PYTHON_IMAGE={PYTHON_IMAGE}")
    if authorities := ssl.get_default_verify_paths().cafile:
        options.append(f"--secret=id=ca.crt,src={authorities}")
    run("podman", "build", *options, "--target", target, "--tag", image, folder)


@pytest.fixture(scope="module")
def private_network(containers: None, checkout: Path) -> Iterator[None]:
    """Put the tests and their containers into a network namespace without a way out.

    Podman's bridges and firewall rules end with it.
    """
    libc = ctypes.CDLL(None, use_errno=True)
    with Path("/proc/thread-self/ns/net").open("rb") as former, pytest.MonkeyPatch.context() as patch:
        assert libc.unshare(CLONE_NEWNET) == 0, os.strerror(ctypes.get_errno())
        try:
            run("ip", "link", "set", "lo", "up")
            patch.setenv("no_proxy", "*")
            yield
        finally:
            assert libc.setns(former.fileno(), CLONE_NEWNET) == 0, os.strerror(ctypes.get_errno())
