"""Each client is refused what is not safe, learns which limits to accept, and then gets it done."""

import json
import re
import subprocess
from functools import partial

import pytest

from tests.backends.windows.lab_fixture import winlab  # noqa: F401 (fixture)
from tests.clients.ansible_collection.cluster_api import ClusterApi
from tests.clients.ansible_collection.control_node import ControlNode
from tests.clients.command_line.program import SECONDS, environment_with_program
from tests.clients.powershell.programs import environment, needs_powershell
from tests.clients.windows_cluster import connected

pytestmark = pytest.mark.clients
thorough = partial(pytest.param, marks=pytest.mark.thorough)

SIZE = {"sample": "sized", "profile": "2022", "nodes": 3, "machines": 3, "began": "2026-01-05T08:00+00:00"}
ACTIONS = ("take-disk-offline", *map(thorough, ("maintenance-on", "unshare-disk", "stop-node", "shut-down-node")))
CLIENTS = ("ccon", "ansible", pytest.param("powershell", marks=[needs_powershell, pytest.mark.powershell]))


@pytest.fixture(params=["simulator", thorough("windows")])
def cluster(request, served, add_cluster):
    if request.param == "windows":
        with connected(served, request.getfixturevalue("winlab")("2022", nodes=3, machines=3), "unsafe") as api:
            yield api
        return
    api = ClusterApi(served.url, served.token, add_cluster(**SIZE))
    api.wait_until_observed()
    api.set_clock(100)
    yield api
    api.set_clock(0)


def limits_in(done, option):
    """Return the limits that the error of a program asks for; none if it has succeeded."""
    if done.returncode == 0:
        return []
    found = re.search(f"add {option} ([a-z, -]+)\\.", done.stdout + done.stderr)
    assert found, done.stdout + done.stderr
    return found[1].replace(" ", "").split(",")


def run(command, variables):
    return subprocess.run(command, env=variables, input="", capture_output=True, text=True, timeout=SECONDS)


@pytest.fixture
def ccon(served, tmp_path):
    variables = environment_with_program(tmp_path, CCON_URL=served.url, CCON_TOKEN=served.token)

    def request(cluster, action, objects, accept):
        line = ["ccon", "-c", cluster, action, *objects, *(("--accept", ",".join(accept)) if accept else ())]
        checked, done = run([*line, "--check"], variables), run([*line, "--wait"], variables)
        assert checked.returncode == done.returncode, checked.stderr + done.stderr
        return limits_in(done, "--accept")

    return request


@pytest.fixture
def powershell(served):
    def request(cluster, action, objects, accept):
        line = f"Invoke-ConClusterAction {action} {', '.join(map(repr, objects))} -Cluster {cluster} -Force"
        line += f" -Accept {', '.join(accept)}" if accept else ""
        script = f'try {{ {line} -ErrorAction Stop }} catch {{ "$_"; exit 1 }}'
        done = run(["pwsh", "-NoProfile", "-NonInteractive", "-Command", script], environment(served.url, served.token))
        return limits_in(done, "-Accept")

    return request


@pytest.fixture
def ansible(served, tmp_path):
    node = ControlNode(tmp_path, served.url, served.token)

    def request(cluster, action, objects, accept):
        result = node.module("action", cluster=cluster, name=action, objects=objects, accept=accept)
        return limits_in(subprocess.CompletedProcess([], int("failed" in result), json.dumps(result), ""), "accept:")

    return request


@pytest.mark.parametrize("action", ACTIONS)
@pytest.mark.parametrize("client", CLIENTS)
def test_a_request_is_refused_until_its_limits_are_accepted(request, cluster, client, action):
    if action.endswith("-node"):
        limit, objects = "quorum", [node["name"] for node in cluster.items("nodes")]
    else:
        limit, objects = "storage", [cluster.items("machines")[0]["disk_name"]]
    send = partial(request.getfixturevalue(client), cluster.id, action, objects)

    def statuses():
        return {one["status"] for one in cluster.items("operations") if one["action"] == action} - {"refused"}

    limits = send([])
    assert (limit in limits, statuses()) == (True, set())
    assert (send(limits), statuses()) == ([], {"succeeded"})
