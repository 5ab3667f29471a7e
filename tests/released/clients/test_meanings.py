"""The released PowerShell modules contradict each other. Each such script has the result that the manual states."""

import json
from datetime import UTC, datetime
from pathlib import Path

import pytest

from tests.clients.ansible_collection.cluster_api import ClusterApi
from tests.clients.conftest import add_cluster, served  # noqa: F401 (fixtures)
from tests.clients.powershell import programs
from tests.clients.powershell.conftest import OPTIONS
from tests.released.clients.checkouts import COMMITS, RELEASED, TODAY, check_out

MODULES = [(commit, RELEASED) for commit in COMMITS] + [(COMMITS[-1], TODAY)]
RESULTS = {  # with the modules of 1.2.0 to 1.6.0, and today's
    "assign a name": ("Print", "label", "label", "label", "label", "label"),
    "assign a priority": ("2000", "1000", "1000", "1000", "1000", "1000"),
    "assign a size": ("8", "throws", "8", "8", "8", "8"),
    "assign to an owner": ("label", "throws", "throws", "throws", "throws", "throws"),
    "first column": ('"State"', '"Name"', '"Name"', '"Name"', '"Name"', '"Name"'),
    "missing property": ("", "throws", "throws", "throws", "throws", "throws"),
    "object and name": ("2", "throws", "throws", "throws", "throws", "throws"),
    # After -ReplaceFailoverClusters
    "state as key": ("OK", "", "", "", "", ""),
    "text of a state as key": ("OK", "OK", "OK", "OK", "OK", "OK"),
    "state in JSON": ('{"State":"Up"}', '{"State":0}', '{"State":0}', '{"State":0}', '{"State":0}', '{"State":0}'),
    "former owner": ("HV02", "HV03", "HV03", "HV03", "HV03", "HV03"),
    "core group": ("", "Cluster Group", "Cluster Group", "Cluster Group", "Cluster Group", "Cluster Group"),
    "assign a state": ("Down", "throws", "throws", "throws", "throws", "throws"),
    "name with module": ("real", "VM-0001", "VM-0001", "VM-0001", "VM-0001", "VM-0001"),
    "other command": ("real", "throws", "throws", "throws", "throws", "throws"),
    "own function": ("own", "HV01", "own", "own", "own", "own"),
    "own function with a released name": ("HV01", "HV01", "own", "own", "own", "own"),
    "no cluster chosen": ("True", "throws", "throws", "throws", "throws", "throws"),
}


@programs.needs_powershell
@pytest.mark.thorough
@pytest.mark.clients
def test_each_module_gives_its_listed_results(served, add_cluster, tmp_path):  # noqa: F811
    slugs = [add_cluster(**OPTIONS, AutoBalancerMode=0, began=datetime.now(UTC).isoformat()) for _ in MODULES]
    columns = []
    for slug, (commit, clients) in zip(slugs, MODULES, strict=True):
        ClusterApi(served.url, served.token, slug).wait_until_observed()
        programs.act(served, slug, "set-life", on=False)
        programs.act(served, slug, "set-clock", speed="100")
        modules = check_out(commit, clients, tmp_path / slug, "clients") / "clients/powershell"
        variables = programs.environment(served.url, served.token, PSModulePath=str(modules))
        output = programs.powershell(Path(__file__).with_name("meanings.ps1"), variables, slug)
        columns.append(json.loads(output.splitlines()[-1]))
    assert {name: tuple(column[name] for column in columns) for name in columns[0]} == RESULTS
