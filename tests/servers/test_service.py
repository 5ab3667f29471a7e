"""The systemd unit, the commands and the nginx site in docs/run work as documented."""

import gzip
import http.client
import os
import re
import shlex
import shutil
import ssl
import subprocess
import sys
from contextlib import closing

import pytest

from tests.servers.proxy import HOST, MANUAL, SITE, nginx, printed
from tests.support.free_ports import free_port
from tests.support.source_code import ROOT

pytestmark = pytest.mark.servers

SECONDS = 300
UNIT = printed("[Unit]")
# The test of live updates needs a cluster.
SETTINGS = printed("CLUSTERMGR_VAR_DIR=/srv/console/var").replace("NO_DEMO=yes", "NO_DEMO=no")
PREPARE = printed("console() {")
SYSTEMD_RUN = """#!{python}
# Runs a command with the settings of the service. systemd itself does not run here.
import os, sys
first = next(number for number, word in enumerate(sys.argv) if number and not word.startswith("--"))
options = dict(word.partition("=")[::2] for word in sys.argv[1:first])
file = options["--property"].removeprefix("EnvironmentFile=")
settings = dict(line.split("=", 1) for line in open(file).read().splitlines() if line)
os.chdir(options["--working-directory"])
os.execve(sys.argv[first], sys.argv[first:], os.environ | settings)
"""
STARTS = re.findall(r"ExecStart=([^\n`]+serve)[\n`]", MANUAL)
TEMPLATE = printed("# /etc/systemd/system/console@.service")


@pytest.fixture(scope="module")
def computer(tmp_path_factory):
    """A folder with the files of a computer on which the console is installed."""
    root = tmp_path_factory.mktemp("computer")
    programs = root / "srv/console/.venv/bin"
    programs.mkdir(parents=True)
    for name, arguments in {"clustermgr": "-m clustermgr.command", "python": ""}.items():
        program = programs / name
        program.write_text(f'#!/bin/sh\nPYTHONPATH={ROOT} exec {sys.executable} {arguments} "$@"\n')
        program.chmod(0o755)
    systemd_run = root / "bin/systemd-run"
    systemd_run.parent.mkdir()
    systemd_run.write_text(SYSTEMD_RUN.format(python=sys.executable))
    systemd_run.chmod(0o755)
    (programs.parents[1] / "manage.py").write_text((ROOT / "manage.py").read_text())
    (root / "etc/systemd/system").mkdir(parents=True)
    (root / "etc/console.env").write_text(_below(root, SETTINGS))
    shutil.copytree("/usr/lib/systemd/system", root / "usr/lib/systemd/system", symlinks=True)
    return root


@pytest.fixture(scope="module")
def console(computer):
    """The address of a console that was prepared and started as the page says."""
    path = f"{computer / 'bin'}:{os.environ['PATH']}"
    run = {"env": {"PATH": path, "PORT": "0"}, "cwd": computer / "srv/console", "text": True}
    subprocess.run(["sh", "-euc", _below(computer, PREPARE)], check=True, timeout=SECONDS, **run)
    run["env"] |= dict(line.split("=", 1) for line in _below(computer, SETTINGS).splitlines())
    start = shlex.split(_below(computer, STARTS[0]))
    with subprocess.Popen(start, stdout=subprocess.PIPE, **run) as server:
        yield re.search(r"127\.0\.0\.1:\d+", server.stdout.readline())[0]
        server.terminate()
        assert server.wait(int(re.search(r"TimeoutStopSec=(\d+)", UNIT)[1])) == 0


@pytest.fixture(scope="module")
def proxy(console, tmp_path_factory):
    with nginx(tmp_path_factory.mktemp("nginx"), SITE.replace("127.0.0.1:8000", console)) as proxy:
        yield proxy


@pytest.fixture
def browser(proxy, computer, monkeypatch, only_this_computer):
    """The administrator, who signed in through the proxy."""
    monkeypatch.setenv("SSL_CERT_FILE", str(proxy.certificate))
    return proxy.visitor("admin", (computer / "srv/console/var/administrator-password").read_text().strip())


def assert_accepted(computer, unit):
    command = ["systemd-analyze", "verify", "--man=no", f"--root={computer}", unit]
    checked = subprocess.run(command, timeout=SECONDS, capture_output=True, text=True)
    assert (checked.returncode, checked.stderr) == (0, "")


@pytest.mark.parametrize("start", STARTS)
def test_systemd_accepts_the_unit(computer, start):
    (computer / "etc/systemd/system/console.service").write_text(UNIT.replace(STARTS[0], start))
    assert_accepted(computer, "console.service")


def test_the_template_unit_has_all_of_the_single_one(computer):
    (computer / "etc/systemd/system/console@.service").write_text(TEMPLATE)
    assert_accepted(computer, "console@8001.service")
    assert not [line for line in UNIT.splitlines() if line not in TEMPLATE]


@pytest.mark.thorough
@pytest.mark.usefixtures("console")
def test_an_instance_uses_its_own_port_also_if_the_settings_name_one(computer):
    """systemd lets `EnvironmentFile` override `Environment`, so the unit cannot use the variable."""
    port = free_port()
    start = shlex.split(_below(computer, re.search(r"ExecStart=(.+)", TEMPLATE)[1].replace("%i", str(port))))
    settings = dict(line.split("=", 1) for line in _below(computer, SETTINGS).splitlines())
    environment = {"PATH": os.environ["PATH"], "PORT": "0", **settings}
    with subprocess.Popen(start, stdout=subprocess.PIPE, env=environment, text=True) as server:
        first_line = server.stdout.readline()
        server.terminate()
    assert f"127.0.0.1:{port}" in first_line


def test_the_proxy_compresses_pages(browser, proxy):
    headers = {"Accept-Encoding": "gzip", "Cookie": f"sessionid={browser.cookies['sessionid']}"}
    context = ssl.create_default_context()
    with closing(http.client.HTTPSConnection(HOST, proxy.https, context=context, timeout=SECONDS)) as connection:
        connection.request("GET", "/clusters/amsterdam/roles/", headers=headers)
        packed = connection.getresponse().read()
    assert len(gzip.decompress(packed)) > 4 * len(packed)


@pytest.mark.parametrize("start", STARTS)
def test_the_command_of_the_unit_exists(computer, start):
    command = [*shlex.split(_below(computer, start)), "--help"]
    shown = subprocess.run(command, cwd=computer / "srv/console", timeout=SECONDS, capture_output=True, text=True)
    assert "Serve the console on HOST:PORT" in shown.stdout


def test_pages_and_live_updates_pass_the_proxy(browser):
    nodes = "/clusters/amsterdam/nodes/?view=list"
    node = re.findall(r'href="/clusters/amsterdam/nodes/([\w-]+)"', browser.get(nodes))[-1]
    with browser.follow(nodes) as updates:
        assert browser.post(f"/clusters/amsterdam/do/pause?kind=node&key={node}", token="through-the-proxy") == 204
        assert next(update for update in updates if "Paused" in update)


def test_the_sign_in_limit_counts_the_address_that_the_proxy_saw(browser, proxy):
    """The header X-Forwarded-For of the browser is ignored."""
    context = ssl.create_default_context()
    with closing(http.client.HTTPSConnection(HOST, proxy.https, context=context, timeout=SECONDS)) as connection:
        connection.request("GET", "/accounts/login/")
        page = connection.getresponse()
        token = re.search(r'name="csrfmiddlewaretoken" value="([^"]+)"', page.read().decode())[1]
        headers = {
            "Cookie": page.headers["Set-Cookie"].partition(";")[0],
            "Origin": browser.address,
            "X-Forwarded-For": "203.0.113.9",
            "Content-Type": "application/x-www-form-urlencoded",
        }
        body = f"csrfmiddlewaretoken={token}&username=admin&password=wrong"
        connection.request("POST", "/accounts/login/", body, headers)
        assert connection.getresponse().read()
    refused = browser.get("/admin/clusters/refusedsignin/")
    assert "127.0.0.1" in refused
    assert "203.0.113.9" not in refused


def test_plain_http_leads_to_https(proxy):
    with closing(http.client.HTTPConnection("127.0.0.1", proxy.http, timeout=SECONDS)) as connection:
        connection.request("GET", "/clusters/amsterdam/?sort=name", headers={"Host": HOST})
        answer = connection.getresponse()
        assert answer.read()
    assert (answer.status, answer.headers["Location"]) == (301, f"https://{HOST}/clusters/amsterdam/?sort=name")


def _below(root, text):
    """Put the folders of a text below this root."""
    return re.sub(r"(?<![\w.])/(?=srv/|etc/)", f"{root}/", text)
