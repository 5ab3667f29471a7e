"""The playbook and `node_drained` refuse where the console's own patching run refuses."""

import json
import os
import subprocess
import sys
from functools import partial

import pytest

from clusters.domain.verdicts.verdict import Limit
from tests.backends.windows.lab_fixture import winlab  # noqa: F401 (fixture)
from tests.clients.ansible_collection.cluster_api import ClusterApi
from tests.clients.windows_cluster import connected
from tests.support.source_code import ROOT

pytestmark = pytest.mark.clients

BREAK_POWER = """
import os, sys
from tests.clients.ansible_collection.cluster_api import ClusterApi
ClusterApi(os.environ["CCON_URL"], os.environ["CCON_TOKEN"], sys.argv[1]).lose_node("HV03")
"""


@pytest.fixture
def three(served, add_cluster):
    """Three nodes with fixed votes and no witness: the cluster needs two of them."""
    size = {"sample": "sized", "profile": "2022", "nodes": 3, "machines": 4, "AutoBalancerMode": "0"}
    slug = add_cluster(**size, node_names="HV01,HV02,HV03", began="2026-01-05T08:00+00:00")
    api = ClusterApi(served.url, served.token, slug)
    api.wait_until_observed()
    api.set_clock(100)
    for operation in api.send("quorum", {"witness": "none", "dynamic": False}, "PATCH")["operations"]:
        assert api.send(f"operations/{operation['id']}?wait=60")["status"] == "succeeded"
    yield api
    api.set_clock(0)


@pytest.fixture
def unread_owners(served, winlab):  # noqa: F811
    """A Windows cluster whose endpoint does not report the possible owners of machines."""
    lab = winlab("2022", nodes=3, machines=3)
    lab.set(empty={"owners"})
    with connected(served, lab, "unread") as api:
        yield api


def patch(ansible, cluster, *arguments, **variables):
    variables = json.dumps({"patch_cluster": cluster.id, "patch_restart": True, **variables})
    inventory = ansible.inventory(cluster.id, nodes=True)
    return ansible.run(
        "ansible-playbook", "-i", inventory, "clustermgr.console.patch_nodes", "-e", variables, *arguments
    )


def by_playbook(cluster):
    return [one["action"] for one in reversed(cluster.items("operations")) if one["reason"] == "Patching"]


def test_the_playbook_touches_no_node_that_the_quorum_needs_unless_it_is_forced(ansible, three):
    three.lose_node("HV03")
    done = patch(ansible, three)
    assert done.returncode != 0
    assert "Without HV01, the cluster would lose its quorum." in done.stdout
    assert by_playbook(three) == []
    assert patch(ansible, three, "--limit", "localhost,HV01", patch_force="true").returncode == 0
    assert by_playbook(three) == ["pause-drain", "restart-node", "resume-fail-back"]


@pytest.mark.thorough
def test_the_playbook_does_not_restart_a_node_if_another_one_fails_during_its_updates(ansible, three, tmp_path):
    (tmp_path / "updates.py").write_text(BREAK_POWER)
    command = f"env PYTHONPATH={ROOT} {sys.executable} {tmp_path / 'updates.py'} {three.id}"
    on_this_computer = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    done = patch(ansible, three, patch_command=command, **on_this_computer)
    assert done.returncode != 0
    assert "Without HV01, the cluster would lose its quorum." in done.stdout
    assert by_playbook(three) == ["pause-drain"]


@pytest.mark.thorough
def test_with_unread_owners_the_playbook_names_the_cause_and_the_way_to_continue(ansible, unread_owners):
    assert ansible.module("node_drained", cluster=unread_owners.id, name="N1")["code"] == "safety-unknown"
    done = patch(ansible, unread_owners)
    assert done.returncode != 0
    assert "have not been read from Windows" in done.stdout
    assert "-e patch_ignore_refusals=safety-unknown" in done.stdout
    assert by_playbook(unread_owners) == []
    done = patch(ansible, unread_owners, "-e", "patch_ignore_refusals=safety-unknown", "--limit", "localhost,N1")
    assert done.returncode == 0, done.stdout
    assert by_playbook(unread_owners) == ["pause-drain", "restart-node", "resume-fail-back"]


def test_the_module_refuses_unless_the_task_says_otherwise(ansible, three, served):
    three.lose_node("HV03")
    drain = partial(ansible.module, "node_drained", cluster=three.id, name="HV01")
    for refused in (drain(check=True, token=served.read_token), drain(), drain(ignore_refusals=["another-code"])):
        assert (refused["failed"], refused["changed"], refused["code"]) == (True, False, "patching-costs-quorum")
    assert drain(ignore_refusals=["patching-costs-quorum"])["node"]["drain"] == "drained"
    for refused in (drain(), drain(accept=["memory"]), drain(ignore_refusals=["safety-unknown"])):
        assert refused["code"] == "patching-costs-quorum"
    assert drain(accept=["quorum"])["accepted"] == ["quorum"]
    assert set(drain(force=True)["accepted"]) == set(Limit) - {Limit.REQUEST}
    assert drain(state="resumed")["node"]["paused"] is False


@pytest.mark.thorough
def test_ansible_and_ccon_can_act_only_on_a_yes(ansible, three, served):
    three.lose_node("HV03")
    arguments = json.dumps({"cluster": three.id, "name": "restart-node", "objects": ["HV01"], "only_if_safe": True})
    done = ansible.run("ansible", "localhost", "-m", "clustermgr.console.action", "-a", arguments)
    assert (done.returncode != 0, "not-safe" in done.stdout) == (True, True)
    environment = os.environ | {"CCON_URL": served.url, "CCON_TOKEN": served.token, "CCON_CLUSTER": three.id}

    def ccon(line):
        words = [sys.executable, "-m", "ccon", *line.split()]
        return subprocess.run(
            words, cwd=ROOT / "clients/ccon", env=environment, capture_output=True, check=False, timeout=120
        )

    lines = (
        "restart-node HV01 --check",
        "restart-node HV01 --check --only-if-safe",
        "restart-node HV01 --only-if-safe",
    )
    assert [ccon(line).returncode for line in (*lines, "patch --check")] == [1, 1, 1, 1]
    assert not [one for one in three.items("operations") if one["action"] == "restart-node"]
