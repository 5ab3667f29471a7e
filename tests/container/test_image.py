"""The image of the console: what it contains, and one process with SQLite (docs/run/container.md)."""

import os
from contextlib import contextmanager
from importlib.metadata import distributions
from pathlib import Path

import pytest
from packaging.utils import canonicalize_name

from tests.container.conftest import IMAGE, IMAGES, PRIVATE_FILES, build
from tests.container.programs import SECONDS, attempt, inspect, is_healthy, log, run
from tests.container.visits import NODES, pause_a_node, shows_paused, sign_in
from tests.processes.waiting import wait_until
from tests.project.test_packages import pins

pytestmark = [pytest.mark.container, pytest.mark.timeout(3600), pytest.mark.usefixtures("checkout")]

NAME = f"clustermgr-test-{os.getpid()}"
PYTHON = "/opt/console/bin/python"
PACKAGES = "opt/console/lib/python3.15/site-packages"


def inside(image, program, *arguments):
    return run("podman", "run", "--rm", "--network=none", "--entrypoint", program, image, *arguments)


@contextmanager
def files_of(image):
    try:
        yield Path(run("podman", "image", "mount", image))
    finally:
        attempt("podman", "image", "unmount", image)


@pytest.mark.parametrize("image", IMAGES)
def test_no_image_has_a_compiler_or_runs_as_root(image):
    assert inspect(image, ".Config.User") == "10001:10001"
    with files_of(image) as root:
        programs = {
            path.name for folder in ("usr", "usr/local", "opt/console") for path in root.glob(f"{folder}/bin/*")
        }
    assert "sh" in programs
    assert not programs & {"cc", "gcc", "g++", "clang", "as", "ld", "make", "pip"}


def test_every_python_package_has_its_fixed_version():
    with files_of(IMAGE) as root:
        found = distributions(path=[str(root / PACKAGES)])
        installed = {canonicalize_name(package.name): package.version for package in found}
        assert (root / PACKAGES / "clustermgr/static/novnc/core/rfb.js").is_file()
    assert installed.keys() >= {"python-ldap", "gssapi"}
    others = installed.items() - pins("requirements.txt", "container/requirements.txt").items()
    assert [name for name, _version in others] == ["clustermgr"]


def test_private_files_and_build_secrets_stay_outside(checkout):
    build(checkout, "build", stage := "localhost/clustermgr-build:test")
    with files_of(stage) as root:
        assert (root / "source/pyproject.toml").is_file()
        assert not [name for name in PRIVATE_FILES if (root / "source" / name).exists()]
    with files_of(IMAGE) as root:
        assert not [path for path in (*root.glob("run/secrets/*"), *root.glob("tmp/*")) if path.stat().st_size]


@pytest.mark.usefixtures("containers")
def test_ldap_kerberos_and_the_programs_for_backups_work():
    assert inside(IMAGE, PYTHON, "-c", "import ldap, gssapi, krb5, django_auth_ldap; print('yes')") == "yes"
    assert len(inside(IMAGE, "sh", "-ec", "pg_dump -V; pg_restore -V; psql -V").splitlines()) == 3


@pytest.fixture
def volume(private_network):
    yield f"--volume={NAME}:/var/lib/console"
    attempt("podman", "rm", "--force", "--time=0", NAME)
    attempt("podman", "volume", "rm", NAME)


def start(volume):
    run("podman", "run", "--detach", "--name", NAME, "--publish=127.0.0.1:8000:8000", volume, IMAGE)
    wait_until(lambda: is_healthy(NAME), "the container is healthy", SECONDS)


def test_one_process_with_sqlite_keeps_its_data_in_the_volume(volume):
    start(volume)
    password = run("podman", "exec", NAME, "cat", "administrator-password")
    admin = sign_in("http://127.0.0.1:8000", password)
    assert "RFB" in admin.get("/static/novnc/core/rfb.js")
    assert "/help/pictures/start.png" in admin.get("/help/tour/")
    assert "/help/windows/" in admin.get("/find/?q=kerberos")
    node = pause_a_node(admin)
    assert password not in log(NAME)

    run("podman", "stop", "--time=30", NAME)
    assert inspect(NAME, ".State.ExitCode") == "0"
    run("podman", "rm", NAME)
    assert "integrity was checked" in run("podman", "run", "--rm", volume, IMAGE, "backup", "console.backup")

    start(volume)
    assert shows_paused(admin.get(NODES), node)
