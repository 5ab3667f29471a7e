"""The examples in the manual and the help of each released commit work with today's console, and with both clients.

Only the address https://console.example is replaced. The console gets the clusters and machines that they name.
"""

import json
import subprocess
import sys
from collections.abc import Callable, Iterator
from datetime import UTC, datetime
from pathlib import Path

import pytest

from tests.clients.ansible_collection.cluster_api import ClusterApi
from tests.clients.ansible_collection.control_node import ControlNode
from tests.clients.command_line import program
from tests.clients.conftest import CREATE_TOKENS, Served
from tests.clients.examples.test_examples import demo, installed  # noqa: F401 (fixtures)
from tests.clients.powershell import programs
from tests.released.clients import examples
from tests.released.clients.checkouts import COMMITS, RELEASED, TODAY, check_out
from tests.released.clients.differences import unexplained
from tests.support.collected_files import add_static_files
from tests.support.console_process import Console
from tests.support.migrated_database import with_database

MAX_SECONDS = 3600
NOT_RUN = {
    "ccon machines create": "only names a command",
    "ccon watch --kind incident --json | ./to-ticket": "never ends; a released test has it",
    "ccon -c ams watch --kind incident --json | ./to-ticket": "never ends; a released test has it",
    "ccon completion powershell | Out-String | Invoke-Expression": "is no line for bash; a released test has it",
    "ansible -i ams.console.yml node_HV03 -m ping": "connects to guests",
    "ansible-galaxy collection install clients/ansible": "the test installs the collection",
    "ansible-galaxy collection install clients/ansible    # only in a checkout": "the test installs the collection",
    "Unblock-File ClusterConsole.zip    # on Windows": "needs Windows",
    "Expand-Archive ClusterConsole.zip ($env:PSModulePath -split [IO.Path]::PathSeparator)[0] -Force": "installs",
    "Import-Module ClusterConsole -RequiredVersion 0.1.0": "needs a new session; a released test has it",
}
MADE_UP_IDS = ("incidents acknowledge 812", "operations show 17", "operations cancel 17")  # these may be refused
SMALL = {"sample": "sized", "profile": "2025", "nodes": 3, "machines": 3, "node_names": "HV01 HV02 HV03"}


@pytest.fixture
def small(tmp_path):
    """A console for the examples that were not written for the demo."""
    with Console(with_database(tmp_path / "console")) as console:
        add_static_files(console.folder)
        options = SMALL | {"AutoBalancerMode": 0, "began": datetime.now(UTC).isoformat()}
        slugs = ("ams", "amsterdam", "berlin")
        add = "".join(f"add_cluster({slug!r}, {slug!r}, 'simulator', {options!r})\n" for slug in slugs)
        code = f"from clusters.operations.services import add_cluster\n{add}{CREATE_TOKENS}"
        tokens = console.manage("shell", "--no-imports", "--command", code).split()
        served = Served(console, console.serve().address, *tokens)
        for slug in slugs:
            add_machines(served, slug)
        yield served


def add_machines(served, slug):
    ClusterApi(served.url, served.token, slug).wait_until_observed()
    programs.act(served, slug, "set-life", on=False)
    programs.act(served, slug, "set-clock", speed="100")
    names = ["APP-01", "APP-02", "DC-01", "TEST-04", "WEB-01"]
    for name in names:
        programs.act(served, slug, "create-machine", machine=name, size_mb=1024)
    programs.act(served, slug, "configure-machine", objects=["WEB-01"], tags=["web"])
    programs.act(served, slug, "start-role", objects=names)


def run_lines(lines, served, variables, folder):
    """Return the error of each line of bash."""
    errors = {}
    for line in (line for line in lines if line not in NOT_RUN):
        code = line.replace("https://console.example", served.url)
        if line.startswith("curl -N"):  # a stream never ends
            code = f'read -r first < <(exec {code}); kill $!; [ "$first" = "event: position" ]'
        typed = served.token if line.startswith("ccon login") else ""
        done = subprocess.run(
            ["bash", "-o", "pipefail", "-c", code], cwd=folder, env=variables, input=typed, capture_output=True,
            text=True, timeout=MAX_SECONDS, check=False,
        )  # fmt: skip
        accepted = (0, 1) if any(words in line for words in MADE_UP_IDS) else (0,)
        errors[line] = "" if done.returncode in accepted else f"{done.returncode}: {done.stdout[-2000:]}{done.stderr}"
    return errors


def ccon(released, clients, served, folder, monkeypatch):
    monkeypatch.setattr(program, "PACKAGE", clients / "ccon")
    (folder / "silence.json").write_text('{"cluster": "amsterdam", "minutes": 5}')
    if programs.call(served, "clusters/amsterdam/machines?q=APP-PROD-02")["items"]:  # the demo lacks this tag
        programs.act(served, "amsterdam", "configure-machine", objects=["APP-PROD-02"], tags=["web"])
    lines = examples.shell_lines(examples.pages(released, "command-line", "cloning", "verdicts"), "ccon")
    return run_lines(lines, served, program.environment_with_program(folder), folder)


def curl(released, clients, served, folder, monkeypatch):
    (folder / ".curlrc").write_text("fail-with-body\nsilent\nshow-error\n")
    variables = programs.environment(served.url, served.token, CURL_HOME=str(folder))
    return run_lines(examples.shell_lines(examples.pages(released, "api"), "curl"), served, variables, folder)


def ansible(released, clients, served, folder, monkeypatch):
    node, page = ControlNode(folder, served.url, served.token), examples.pages(released, "ansible")
    done = node.run("ansible-galaxy", "collection", "install", "--offline", "--force", str(clients / "ansible"))
    assert done.returncode == 0, done.stderr
    node.write("ams.console.yml", examples.yaml_block(page, "plugin: "))
    node.write("help.console.yml", *examples.ansible_help(released, "inventory/*.py"))
    in_help = [task for tasks in examples.ansible_help(released, "modules/*.py") for task in tasks]
    in_help[0].setdefault("register", "moves")  # a later example waits for the moves of "an earlier task"
    for name, tasks in (("help.yml", in_help), ("manual.yml", examples.yaml_block(page, "- clustermgr"))):
        node.write(name, [{"hosts": "localhost", "gather_facts": False, "tasks": tasks}])
    lines = ["ansible-playbook -i help.console.yml help.yml", "ansible-playbook -i ams.console.yml manual.yml"]
    variables = node.environment | {"PATH": f"{Path(sys.executable).parent}:{node.environment['PATH']}"}
    return run_lines(lines + examples.shell_lines(page, "ansible"), served, variables, folder)


def run_statements(statements, clients, served, folder, *first):
    (folder / "examples.json").write_text(json.dumps([code for code in statements if code not in NOT_RUN]))
    variables = programs.environment(served.url, served.token, PSModulePath=str(clients / "powershell"))
    programs.powershell(Path(__file__).with_name("examples.ps1"), variables, "examples.json", "errors.json", *first)
    return json.loads((folder / "errors.json").read_text(encoding="utf-8"))


def powershell(released, clients, served, folder, monkeypatch):
    (folder / "Restart-Hosts.ps1").write_text("Get-ClusterNode | Suspend-ClusterNode -Drain -Wait\n")
    statements = examples.powershell_statements(examples.pages(released, "powershell"))
    return run_statements(statements, clients, served, folder)


def get_help(released, clients, served, folder, monkeypatch):
    first = "Connect-ClusterConsole $env:CCON_URL -Cluster amsterdam"
    return run_statements(examples.powershell_help(released), clients, served, folder, first)


def runs_of(commit: str) -> Iterator[tuple[str, str, Callable[..., dict[str, str]], str]]:
    """Yield the cases of a commit. The examples of the first one were not written for the demo, and it has no help."""
    is_first = commit == COMMITS[0]
    site = "small" if is_first else "demo"
    for clients in (RELEASED, TODAY):
        yield commit, clients, ccon, site
        yield commit, clients, ansible, site
        yield commit, clients, powershell, "small"
    yield commit, RELEASED, curl, site
    if not is_first:
        yield commit, TODAY, get_help, "demo"  # with the released module, a released test runs them


RUNS = [run for commit in COMMITS for run in runs_of(commit)]


@programs.needs_powershell
@pytest.mark.thorough
@pytest.mark.clients
@pytest.mark.timeout(MAX_SECONDS)
@pytest.mark.parametrize(("commit", "clients", "run", "site"), RUNS)
def test_the_released_examples_work(commit, clients, run, site, request, tmp_path, monkeypatch):
    released = check_out(commit, RELEASED, tmp_path / "released", "clients", "docs")
    used = check_out(commit, clients, tmp_path / "used", "clients") / "clients"
    served = request.getfixturevalue(site)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(programs, "SECONDS", MAX_SECONDS)
    errors = run(released, used, served, tmp_path, monkeypatch)
    print(f"{commit}, {clients}, {run.__name__}: {list(errors.values()).count('')} of {len(errors)} examples work")
    assert len(errors) > 3
    place = f"examples of {run.__name__}"
    found = unexplained(commit, clients, (place,), {(place, code): error for code, error in errors.items()})
    assert not found, "\n".join(found)
