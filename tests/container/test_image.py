"""The image of the console: what it contains, and one process with SQLite (docs/container.md)."""

import os
import re

import pytest

from tests.container.conftest import IMAGE, IMAGES, PRIVATE_FILES, build
from tests.container.programs import attempt, inspect, is_healthy, log, run
from tests.container.visits import NODES, pause_a_node, shows_paused, sign_in
from tests.processes.waiting import wait_until
from tests.test_packages import pins

pytestmark = [pytest.mark.container, pytest.mark.timeout(3600), pytest.mark.usefixtures("checkout")]

NAME = f"clustermgr-test-{os.getpid()}"
PYTHON = "/opt/console/bin/python"


def inside(image, program, *arguments):
    return run("podman", "run", "--rm", "--network=none", "--entrypoint", program, image, *arguments)


@pytest.mark.parametrize("image", IMAGES)
def test_no_image_has_a_compiler_or_runs_as_root(image):
    assert inside(image, "id", "-u") == "10001"
    assert not inside(image, "sh", "-c", "for name in cc gcc g++ clang as ld make pip; do command -v $name; done; true")


def test_ldap_kerberos_and_the_programs_for_backups_are_included():
    assert inside(IMAGE, PYTHON, "-c", "import ldap, gssapi, krb5, django_auth_ldap; print('yes')") == "yes"
    assert len(inside(IMAGE, "sh", "-ec", "pg_dump -V; pg_restore -V; psql -V").splitlines()) == 3


def test_every_python_package_has_its_fixed_version():
    script = "import importlib.metadata as m; [print(d.name, d.version) for d in m.distributions()]"
    installed = dict(map(str.split, inside(IMAGE, PYTHON, "-c", script).lower().splitlines()))
    installed = {re.sub("[_.]", "-", name): version for name, version in installed.items() if name != "clustermgr"}
    assert not installed.items() - pins("requirements.txt", "container/requirements.txt").items()


def test_private_files_and_build_secrets_stay_outside(checkout):
    build(checkout, "build", stage := "localhost/clustermgr-build:test")
    files = inside(stage, "find", "/source", "-type", "f").splitlines()
    assert "/source/pyproject.toml" in files
    assert not {f"/source/{name}" for name in PRIVATE_FILES} & set(files)
    assert not inside(IMAGE, "find", "/run", "/tmp", "-type", "f", "-size", "+0", "-not", "-name", ".containerenv")  # noqa: S108


@pytest.fixture
def volume(private_network):
    yield f"--volume={NAME}:/var/lib/console"
    attempt("podman", "rm", "--force", "--time=0", NAME)
    attempt("podman", "volume", "rm", NAME)


def start(volume):
    run("podman", "run", "--detach", "--name", NAME, "--publish=127.0.0.1:8000:8000", volume, IMAGE)
    wait_until(lambda: is_healthy(NAME), "the container is healthy")


def test_one_process_with_sqlite_keeps_its_data_in_the_volume(volume):
    start(volume)
    password = run("podman", "exec", NAME, "cat", "administrator-password")
    admin = sign_in("http://127.0.0.1:8000", password)
    assert "RFB" in admin.get("/static/novnc/core/rfb.js")
    node = pause_a_node(admin)
    assert password not in log(NAME)

    run("podman", "stop", "--time=30", NAME)
    assert inspect(NAME, ".State.ExitCode") == "0"
    run("podman", "rm", NAME)
    assert "integrity was checked" in run("podman", "run", "--rm", volume, IMAGE, "backup", "console.backup")

    start(volume)
    assert shows_paused(admin.get(NODES), node)
