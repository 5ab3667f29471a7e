"""Objects and names behave as those of FailoverClusters. The tests themselves are in objects.ps1."""

from datetime import UTC, datetime

import pytest

from tests.clients.powershell.conftest import OPTIONS
from tests.clients.powershell.programs import FOLDER, act, call, environment, needs_powershell, powershell

pytestmark = [pytest.mark.clients, needs_powershell]


@pytest.mark.thorough
def test_objects_act_or_throw(served, add_cluster, tmp_path):
    options = OPTIONS | {"node_names": "OB1, OB2, OB3"}
    slug = add_cluster(**options, AutoBalancerMode=0, began=datetime.now(UTC).isoformat())
    while not call(served, f"clusters/{slug}/nodes")["items"]:
        assert call(served, f"clusters/{slug}")["failure"] is None
    act(served, slug, "set-life", on=False)
    act(served, slug, "set-clock", speed="100")
    output = powershell(FOLDER / "objects.ps1", environment(served.url, served.token), slug, str(tmp_path))
    assert "Model is left empty where it is unknown" in output
    assert output.splitlines()[-1] == "19 passed, 0 failed"
