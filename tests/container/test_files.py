"""The files for containers agree with each other and with the console. These tests need no podman."""

import re
import subprocess
import tomllib

import pytest
import yaml
from django.conf import settings

from tests.project.test_packages import pins
from tests.support.source_code import ROOT


def text(name):
    return (ROOT / name).read_text(encoding="utf-8")


SERVICES = yaml.safe_load(text("compose.yaml"))["services"]
STAGES = dict(re.findall(r"^FROM \S+ AS (\w+)\n(.*?)(?=^FROM |\Z)", text("Containerfile"), re.M | re.S))
SCRIPTS = sorted(name for name in re.findall(r"container/[\w/.-]+", "".join(STAGES.values())) if "." not in name)


def test_every_service_is_built_here_and_runs_without_root():
    built = {service["image"]: service["build"]["target"] for service in SERVICES.values() if "build" in service}
    for service in SERVICES.values():
        assert "\nUSER 10001:10001\n" in STAGES[built[service["image"]]]
        assert service["cap_drop"] == ["ALL"]
        assert "user" not in service
    assert list(STAGES)[-1] == "console"


def test_only_the_proxy_is_published_and_it_knows_all_processes():
    assert [name for name, service in SERVICES.items() if "ports" in service] == ["proxy"]
    processes = SERVICES["proxy"]["environment"]["CONSOLE_PROCESSES"].split()
    assert processes == [name for name in SERVICES if name.startswith("console")]
    assert all(SERVICES[name]["volumes"][0] == "console:/var/lib/console" for name in processes)


def test_a_build_gets_all_that_the_package_needs_and_no_private_files():
    first, *rules = (line for line in text(".dockerignore").splitlines() if not line.startswith("#"))
    included = {rule[1:] for rule in rules if rule.startswith("!")}
    wheel = tomllib.loads(text("pyproject.toml"))["tool"]["hatch"]["build"]["targets"]["wheel"]
    assert first == "*"
    assert {*wheel["packages"], *wheel["force-include"], "docs"} - included == {"docs/monitoring"}
    assert not [name for name in included if "*" in name]
    assert not [name for name in included if name.startswith((".", "*", "var"))]


def test_the_extras_have_one_version_in_the_image_and_in_the_tests():
    extras = pins("container/requirements.txt")
    assert not extras.keys() & pins("requirements.txt").keys()
    assert all(
        f"{name}=={extras[name]}" in text("Makefile") for name in ("django-auth-ldap", "python-ldap", "gssapi", "krb5")
    )


def test_the_proxy_passes_the_largest_requests_of_the_console():
    limits = dict(
        re.findall(r"location (?:~ )?(\S+) \{\s+client_max_body_size (\d+)m?;", text("container/proxy/nginx.conf"))
    )
    assert int(limits["/"]) * 1024**2 >= settings.DATA_UPLOAD_MAX_MEMORY_SIZE
    (uploads,) = (location for location, size in limits.items() if size == "0")
    assert uploads in text("docs/run/install.md")
    for path in ("/clusters/add/file/", "/admin/vms/virtualmachine/import/", "/admin/clusters/role/import/"):
        assert re.match(uploads, path)


def test_every_variable_is_documented():
    names = set(re.findall(r"\$\{(CONSOLE_\w+)", text("compose.yaml")))
    assert names
    assert not {name for name in names if f"`{name}`" not in text("docs/run/container.md")}


@pytest.mark.parametrize("script", [name for name in SCRIPTS if (ROOT / name).is_file()])
def test_a_script_has_valid_syntax(script):
    if text(script).startswith("#!/bin/sh"):
        assert subprocess.run(["sh", "-n", ROOT / script], timeout=60).returncode == 0
    else:
        assert compile(text(script), script, "exec")


def test_each_installation_has_its_own_password_and_keeps_it(tmp_path):
    def password(name):
        return subprocess.check_output(["sh", ROOT / "container/create-password", tmp_path / name], timeout=60)

    assert re.fullmatch(rb"[0-9a-f]{48}", password("one"))
    assert password("one") == password("one") != password("other")
    assert (tmp_path / "one").stat().st_mode & 0o777 == 0o600
