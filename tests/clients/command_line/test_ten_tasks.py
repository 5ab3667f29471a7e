"""The common tasks of docs/programs/command-line.md, typed into a shell, against a running console."""

import json
import subprocess

import pytest
from ccon.commands import commands_of
from ccon.own_commands import OWN

from tests.clients.command_line.program import SECONDS, environment_with_program

pytestmark = pytest.mark.clients

SIZE = {"sample": "sized", "profile": "2025", "nodes": 3, "machines": 6, "node_names": "HV01 HV02 HV03"}
SIZE |= {"began": "2026-01-05T08:00+00:00", "AutoBalancerMode": "0"}  # only the tests move machines


class Shell:
    """Runs lines in bash, with the settings for one simulated cluster. The cluster's clock runs fast."""

    def __init__(self, folder, served, cluster):
        self.cluster = cluster
        self.environment = environment_with_program(folder, CCON_URL=served.url, CCON_TOKEN=served.token)
        self.environment["CCON_CLUSTER"] = cluster
        self.run("until ccon nodes --ids | grep HV03; do :; done")
        self.run("ccon set-life --on off --wait && ccon set-clock --speed 100 --wait")

    def run(self, line, code=0):
        command = ["bash", "-o", "pipefail", "-c", line]
        done = subprocess.run(command, env=self.environment, input="", capture_output=True, text=True, timeout=SECONDS)
        assert done.returncode == code, done.stdout + done.stderr
        return done.stdout

    def json(self, line, code=0):
        return json.loads(self.run(f"{line} --json", code))


@pytest.fixture(scope="module")
def shell(tmp_path_factory, served, add_cluster):
    """Each test leaves the nodes of this cluster up and not paused."""
    return Shell(tmp_path_factory.mktemp("shell"), served, add_cluster(**SIZE))


@pytest.fixture(scope="module")
def other_shell(tmp_path_factory, served, add_cluster):
    """A cluster in which a node fails."""
    return Shell(tmp_path_factory.mktemp("shell"), served, add_cluster(**SIZE))


def test_a_node_is_drained_and_resumed(shell):
    before = shell.run("ccon list machines --node HV02 --ids")
    assert "Nothing has changed" in shell.run("ccon pause-drain HV02 --check")
    assert shell.json("ccon show node HV02")["paused"] is False
    (operation,) = shell.json("ccon pause-drain hv02 --reason kernel --wait")["operations"]
    assert (operation["status"], operation["reason"], operation["token"]) == ("succeeded", "kernel", "admin")
    assert shell.run("ccon list machines --node HV02 --ids") == "" != before
    assert shell.json("ccon show node HV02")["paused"] is True

    shell.run("ccon resume-fail-back HV02 --wait")
    assert shell.json("ccon show node HV02")["paused"] is False
    assert shell.run("ccon list machines --node HV02 --ids") == before


def test_a_machine_is_live_migrated_once(shell):
    assert "succeeded" in shell.run("ccon live-migrate VM-0001 --target HV03 --wait")
    assert shell.json("ccon show machine VM-0001")["owner_name"] == "HV03"
    assert shell.json("ccon live-migrate VM-0001 --target HV03 --wait")["changed"] is False


def test_a_machine_is_created_once(shell):
    line = "ccon create-machine --machine WEB-13 --memory-mb 8GB --cpus 4 --size-mb 81920 --wait --idempotency-key web"
    assert shell.run(f"{line} --ids") == shell.run(f"{line} --ids")
    settings = shell.json("ccon machines settings WEB-13")
    assert (settings["memory_mb"], settings["cpus"], settings["disks"][0]["size_mb"]) == (8192, 4, 81920)


def test_a_machine_is_cloned_twice(shell):
    shell.run("ccon create-machine --machine BASE --size-mb 1024 --wait && ccon shut-down BASE --wait")
    shell.run("ccon clone-machine BASE --clone-name LAB-09 --copies 2 --wait")
    assert shell.run("ccon machines --q LAB- --ids").split() == ["LAB-09", "LAB-10"]


def test_the_machines_with_a_tag_are_restarted(shell):
    shell.run("ccon configure-machine VM-0003 VM-0004 --tags web --wait")
    shell.run("ccon list machines --tag web --ids | xargs ccon shut-down --wait")
    powers = {machine["name"]: machine["power"] for machine in shell.json("ccon machines --q VM-")["items"]}
    assert [name for name, power in powers.items() if power == "off"] == ["VM-0003", "VM-0004"]
    shell.run("ccon list machines --tag web --ids | ccon start-role --stdin --wait")
    assert shell.run("ccon machines --tag web --columns power").split() == ["POWER", "running", "running"]


def test_the_inventory_has_the_machines_of_a_node(shell):
    inventory = json.loads(shell.run(f"ccon -c {shell.cluster} inventory"))
    names = [machine["name"] for machine in shell.json("ccon machines --node HV03")["items"]]
    assert sorted(inventory["node_HV03"]["hosts"]) == names != []
    assert inventory["_meta"]["hostvars"][names[0]]["console_node"] == "HV03"


def test_a_change_is_watched_and_its_incident_acknowledged(other_shell):
    position = other_shell.json("ccon nodes")["position"]
    other_shell.run("ccon break-power HV01 --wait")
    change = other_shell.json(f"ccon watch --kind incident --since {position} --count 1")
    assert (change["event"], change["kind"], change["object"]["id"]) == ("changed", "incident", change["id"])

    # Other incidents end by themselves, and one that becomes critical loses its acknowledgement.
    other_shell.run("until ccon incidents --json | grep 'rule.: .node-down'; do :; done")
    (down,) = (one for one in other_shell.json("ccon incidents")["items"] if one["rule"] == "node-down")
    assert (down["name"], down["state"]) == ("HV01", "open")
    other_shell.run(f"ccon incidents acknowledge {down['id']} --note 'on it'")
    incident = other_shell.json(f"ccon show incident {down['id']}")
    assert (incident["acknowledged_by"], incident["note"]) == ("admin", "on it")


def test_patching_is_scheduled_for_a_time_of_day(shell):
    shell.run("ccon set-clock --speed 0 --wait")  # so that it is not 22:00 during the test
    run = shell.json("ccon patch --at 22:00")
    assert (run["status"], len(run["nodes"]), run["begins_at"][10:]) == ("scheduled", 3, "T22:00:00Z")
    assert shell.run(f"ccon patching show {run['id']} --timeout 0 --ids", code=3) == f"{run['id']}\n"
    shell.run(f"ccon patching stop {run['id']} && ccon set-clock --speed 100 --wait")
    assert shell.json(f"ccon patching show {run['id']} --wait", code=1)["status"] == "incomplete"


def test_a_patching_schedule_is_created_shown_and_stopped(shell):
    create = "ccon patching-schedule create --method restart --week second --weekday saturday --opens 22:00"
    shell.run(f"{create} --closes 22:10", code=1)
    created = shell.json(f"{create} --closes 6:00 --wait")
    assert (created["closes"], len(created["nodes"])) == ("06:00", 3)
    assert shell.json("ccon patching-schedule") == created
    assert "saturday" in shell.run("ccon patching-schedule show")
    shell.run("ccon patching-schedule delete")
    shell.run("ccon patching-schedule", code=1)


def test_the_exit_code_says_whether_nodes_may_fail(shell):
    assert shell.run("ccon check --survives 1").startswith("Yes")
    assert shell.run("ccon check --survives 2", code=1).startswith("No")


def test_a_token_that_only_reads_can_check_but_not_change(shell, served):
    line = f"CCON_TOKEN={served.read_token} ccon pause HV01"
    assert shell.json(f"{line} --check", code=1)["may_request"] is False
    assert shell.json(line, code=1)["status"] == 403


def test_each_address_has_a_command_of_its_own(shell):
    schema = shell.json("ccon api GET openapi.json")
    commands = {**commands_of(schema), **OWN}
    addresses = {(method.upper(), path) for path, methods in schema["paths"].items() for method in methods}
    reached = {(command.method, f"/api/v1/{command.path}") for command in commands.values()}
    in_other_form = {"operations/wait", "patching/{run}/{decision}"}
    assert {path.removeprefix("/api/v1/clusters/{cluster}/") for _, path in addresses - reached} == in_other_form
