"""The general commands of PowerShell and Ansible also pause replications, and clone machines."""

import pytest

from tests.clients.ansible_collection.cluster_api import ClusterApi
from tests.clients.ansible_collection.control_node import ControlNode
from tests.clients.powershell.programs import act, environment, needs_powershell, powershell

pytestmark = pytest.mark.clients
OPTIONS = ("sample=sized", "profile=2025", "nodes=3", "machines=2", "replicas=yes")
SCRIPT = """$ErrorActionPreference = 'Stop'
Invoke-ConClusterAction pause-replication VM-0001 -Cluster paired -Confirm:$false
Invoke-ConClusterAction clone-machine VM-0001 -Cluster paired -CloneName shell -Copies 2 -Confirm:$false
"""


@pytest.fixture(scope="session")
def paired(served):
    served.console.manage("addcluster", "paired", "--backend", "simulator", *(f"--option={one}" for one in OPTIONS))
    api = ClusterApi(served.url, served.token, "paired")
    for slug in ("paired", "paired-replica"):
        ClusterApi(served.url, served.token, slug).wait_until_observed()
        act(served, slug, "set-life", on=False)
    api.set_clock(100)
    for machine in ("VM-0001", "VM-0002"):
        act(served, api.id, "shut-down", objects=[machine])
    return api


def result(api, original, clone):
    """Return the state of the original's replication, and the replications of its clones."""
    replications = {role["name"]: role["replication"] for role in api.items("roles")}
    return replications[original]["state"], [one for name, one in replications.items() if name.startswith(clone)]


@pytest.mark.thorough
@needs_powershell
def test_with_powershell(served, paired, tmp_path):
    (tmp_path / "actions.ps1").write_text(SCRIPT)
    powershell(tmp_path / "actions.ps1", environment(served.url, served.token))
    assert result(paired, "VM-0001", "shell") == ("paused", [None, None])


@pytest.mark.thorough
def test_with_ansible(served, paired, tmp_path):
    ansible = ControlNode(tmp_path, served.url, served.token)

    def changes(name, **answers):
        done = ansible.module("action", cluster=paired.id, name=name, objects=["VM-0002"], answers=answers)
        assert not done.get("failed"), done
        return done["changed"]

    assert changes("clone-machine", clone_name="play", copies=2)
    assert [changes("pause-replication"), changes("pause-replication")] == [True, False]
    assert result(paired, "VM-0002", "play") == ("paused", [None, None])
