"""The commands for roles, resources and nodes do what Microsoft's do, or stop. The tests are in the scripts."""

import re
from datetime import UTC, datetime

import pytest

from tests.clients.powershell.conftest import OPTIONS
from tests.clients.powershell.programs import FOLDER, act, call, environment, needs_powershell, powershell

pytestmark = [pytest.mark.clients, needs_powershell]


@pytest.mark.thorough
@pytest.mark.parametrize("subject", ["groups", "resources", "placement"])
def test_scripts_for_failover_clusters(served, add_cluster, subject):
    options = OPTIONS | {"AutoBalancerMode": 0, "node_names": "R1, R2, R3", "began": datetime.now(UTC).isoformat()}
    slug = add_cluster(**options)
    while not call(served, f"clusters/{slug}/nodes")["items"]:
        assert call(served, f"clusters/{slug}")["failure"] is None
    act(served, slug, "set-life", on=False)
    act(served, slug, "set-clock", speed="100")
    disk = call(served, f"clusters/{slug}/unclustered-disks")["items"][0]
    act(served, slug, "add-disk", unclustered=disk["id"])
    output = powershell(FOLDER / f"{subject}.ps1", environment(served.url, served.token), slug)
    assert re.fullmatch(r"[1-9]\d* passed, 0 failed", output.splitlines()[-1])


def test_positions_names_and_waiting_without_a_console():
    assert powershell(FOLDER / "positions.ps1", environment("", "")).strip() == "5 passed, 0 failed"
