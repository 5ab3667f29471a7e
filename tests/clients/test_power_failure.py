"""Each client shuts a cluster down and starts it with a token, and without a person, as UPS software does."""

import subprocess

import pytest

from tests.backends.windows.lab_fixture import winlab  # noqa: F401 (fixture)
from tests.clients.ansible_collection.cluster_api import ClusterApi
from tests.clients.ansible_collection.control_node import ControlNode
from tests.clients.command_line.program import SECONDS, environment_with_program
from tests.clients.powershell.programs import environment, needs_powershell
from tests.clients.windows_cluster import connected

pytestmark = pytest.mark.clients

SIZE = {"sample": "sized", "profile": "2022", "nodes": 3, "machines": 6, "began": "2026-01-05T08:00+00:00"}


@pytest.fixture(params=["simulator", pytest.param("windows", marks=pytest.mark.thorough)])
def cluster(request, served, add_cluster):
    if request.param == "windows":
        with connected(served, request.getfixturevalue("winlab")("2022", nodes=3, machines=3), "ups") as api:
            yield api
        return
    api = ClusterApi(served.url, served.token, add_cluster(**SIZE))
    api.wait_until_observed()
    api.set_clock(100)
    yield api


def node_states(cluster):
    return {node["state"] for node in cluster.items("nodes")}


def exit_code(command, variables):
    done = subprocess.run(command, env=variables, input="", capture_output=True, text=True, timeout=SECONDS)
    print(command[-1], done.returncode, done.stdout, done.stderr)
    return done.returncode


def test_ccon(cluster, served, tmp_path):
    variables = environment_with_program(tmp_path, CCON_URL=served.url, CCON_TOKEN=served.token)

    def ccon(line):
        return exit_code(["sh", "-c", f"ccon {line} --cluster {cluster.id} --wait --timeout 15m"], variables)

    stop = f"stop-cluster --confirm {cluster.id} --reason 'UPS on battery'"
    assert ccon("stop-cluster") == 2
    assert ccon("stop-cluster --confirm another") == 2
    assert (ccon(stop), node_states(cluster)) == (0, {"down"})
    assert ccon(stop) == 0
    assert (ccon("start-cluster"), node_states(cluster)) == (0, {"up"})
    assert ccon("start-cluster --fence-silent-nodes") == 0


@pytest.mark.thorough
@needs_powershell
@pytest.mark.powershell
def test_powershell(cluster, served):
    def pwsh(line):
        command = ["pwsh", "-NoProfile", "-NonInteractive", "-Command", f"{line} -ErrorAction Stop"]
        return exit_code(command, environment(served.url, served.token))

    stop = f"Stop-ConCluster {cluster.id} -Force -Reason 'UPS on battery'"
    assert pwsh(f"Stop-ConCluster {cluster.id}") == 1
    assert (pwsh(stop), node_states(cluster)) == (0, {"down"})
    assert pwsh(stop) == 0
    assert (pwsh(f"Start-ConCluster {cluster.id}"), node_states(cluster)) == (0, {"up"})
    assert pwsh(f"Start-ConCluster {cluster.id} -FenceSilentNodes") == 0


def test_ansible(cluster, served, tmp_path):
    ansible = ControlNode(tmp_path, served.url, served.token)

    def task(name, **options):
        result = ansible.module("action", cluster=cluster.id, name=name, **options)
        return result.get("code") or result["changed"]

    assert task("stop-cluster") == "confirm-missing"
    assert (task("stop-cluster", confirm=cluster.id), node_states(cluster)) == (True, {"down"})
    assert task("stop-cluster", confirm=cluster.id) is False
    assert (task("start-cluster"), node_states(cluster)) == (True, {"up"})
    assert task("start-cluster", answers={"fence_silent_nodes": True}) is False
