"""The commands for storage, networks, quorum and Hyper-V. The tests themselves are in the scripts beside this file."""

import re
from datetime import UTC, datetime

import pytest

from tests.backends.windows.lab_fixture import winlab  # noqa: F401 (fixture)
from tests.clients.powershell.programs import FOLDER, act, call, environment, needs_powershell, powershell
from tests.clients.windows_cluster import connected

pytestmark = [pytest.mark.clients, needs_powershell]

OPTIONS = {"sample": "sized", "profile": "2022", "nodes": 3, "machines": 6, "node_names": "ST01, ST02, ST03"}
SCRIPTS = {"storage": {}, "hyperv": {"pool": "three-way-mirror", "pair": "hyperv"}, "machines": {}}


@pytest.mark.thorough
@pytest.mark.parametrize("script", SCRIPTS)
def test_scripts_for_the_modules_of_microsoft(served, add_cluster, tmp_path, script):
    slug = add_cluster(**OPTIONS, **SCRIPTS[script], AutoBalancerMode=0, began=datetime.now(UTC).isoformat())
    while not call(served, f"clusters/{slug}/nodes")["items"]:
        assert call(served, f"clusters/{slug}")["failure"] is None
    act(served, slug, "set-life", on=False)
    act(served, slug, "set-clock", speed="100")
    output = powershell(FOLDER / f"{script}.ps1", environment(served.url, served.token), slug, str(tmp_path))
    assert re.fullmatch(r"\d\d passed, 0 failed", output.splitlines()[-1])


@pytest.mark.thorough
def test_monitored_services_on_windows(served, winlab):  # noqa: F811
    with connected(served, winlab("2022", nodes=2, machines=1), "monitored") as api:
        output = powershell(FOLDER / "monitoring.ps1", environment(served.url, served.token), api.id)
    assert output.splitlines()[-1] == "1 passed, 0 failed"
