"""The clients say that a request waits for approval, and never report success before it was carried out."""

import json
import subprocess
from concurrent.futures import ThreadPoolExecutor

import pytest

from tests.approvals.requests.running_console import cluster_with_approval
from tests.clients.ansible_collection.cluster_api import ClusterApi
from tests.clients.ansible_collection.control_node import ControlNode
from tests.clients.command_line.program import SECONDS, environment_with_program
from tests.clients.powershell.programs import environment, needs_powershell, run

pytestmark = pytest.mark.clients


@pytest.fixture(scope="module")
def site(served):
    with cluster_with_approval(served.console) as (slug, (first, second, _)):
        ClusterApi(served.url, first, slug).wait_until_observed()
        yield slug, first, second


@pytest.fixture
def ccon(served, site, tmp_path):
    variables = environment_with_program(tmp_path, CCON_URL=served.url, CCON_CLUSTER=site[0])

    def call(line, token=site[1]):
        options = {"capture_output": True, "text": True, "timeout": SECONDS, "stdin": subprocess.DEVNULL}
        return subprocess.run(["ccon", *line.split()], env=variables | {"CCON_TOKEN": token}, check=False, **options)

    return call


def test_ccon_waits_for_the_approval_and_then_for_the_operation(ccon, site):
    asked = ccon("turn-off VM-0001 --confirm VM-0001 --json")
    key = json.loads(asked.stdout)["id"]
    assert asked.returncode == 3
    assert "A second person must approve" in asked.stderr
    assert f"approvals show {key} --wait" in asked.stderr
    assert "Turn off" in ccon("approvals --open", site[2]).stdout
    assert ccon(f"approvals approve {key}").returncode == 1
    with ThreadPoolExecutor() as threads:
        waiting = threads.submit(ccon, f"approvals show {key} --wait --json")
        assert ccon(f"approvals approve {key}", site[2]).returncode == 0
    assert waiting.result().returncode == 0
    assert json.loads(waiting.result().stdout)["operations"][0]["status"] == "succeeded"


def test_ccon_fails_after_a_rejection(ccon, site):
    asked = ccon("shut-down VM-0002 --timeout 1 --json")
    key = json.loads(asked.stdout)["id"]
    assert (asked.returncode, ccon(f"approvals reject {key} --reason no", site[2]).returncode) == (3, 0)
    ended = ccon(f"approvals show {key} --wait")
    assert ended.returncode == 1
    assert "Rejected by" in ended.stdout


@pytest.mark.thorough
def test_ansible_fails_with_the_request_or_waits_for_it(served, site, tmp_path):
    slug, first, second = site
    node = ControlNode(tmp_path, served.url, first)
    task = {"cluster": slug, "name": "turn-off", "objects": ["VM-0003"], "confirm": "VM-0003"}
    failed = node.module("action", **task)
    assert (failed["failed"], failed["changed"], failed["code"]) == (True, False, "approval-required")
    assert "still waits for approval" in node.module("action", **task, wait_for_approval=True, timeout=1)["msg"]
    decider, task = ClusterApi(served.url, second, slug), task | {"objects": ["VM-0004"], "confirm": "VM-0004"}
    with ThreadPoolExecutor() as threads:
        waiting = threads.submit(node.module, "action", **task, wait_for_approval=True, timeout=SECONDS)
        while (newest := decider.items("approvals")[0])["objects"] != ["VM-0004"]:
            assert not waiting.done(), waiting.result()
            decider.send(f"approvals/{newest['id']}?wait=1")
        decider.send(f"approvals/{newest['id']}/approve", {})
    done = waiting.result()
    assert (done["changed"], done["operations"][0]["status"]) == (True, "succeeded")


@pytest.mark.thorough
@needs_powershell
def test_powershell_writes_an_error_and_returns_nothing(served, site):
    script = f"$done = @(Stop-ConClusterGroup VM-0005 -Cluster {site[0]} -ErrorVariable why 2>$null)"
    script += '; "$($done.Count) $($why[-1].FullyQualifiedErrorId) $($why[-1])"'
    said = run(["pwsh", "-NoProfile", "-NonInteractive", "-Command", script], environment(served.url, site[1]))
    assert said.startswith("0 approval-required")
    assert "A second person must approve" in said
