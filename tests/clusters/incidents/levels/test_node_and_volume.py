"""A node and a volume fail at nearly the same time, as the simulator reports it and as the Windows backend reads it."""

import pytest

from clustermgr.alerts.domain.stages import AlertStage
from clustermgr.alerts.services.report import report
from clusters.domain.placement.role_needs import without_paths
from clusters.models import Incident
from clusters.presenters.pages.incident import present_incident
from tests.clusters.incidents.levels.watch import MINUTE

pytestmark = pytest.mark.slow

SETUP = """\
cluster name=LAB profile=2022 nodes=4 witness=share
csv vol1 on=N1
csv vol2 on=N1
disk data
vm web on=N2 csv=vol1
vm test on=N2 csv=vol2
vm build on=N3 csv=vol2
vm files on=N3 disk=data"""


def alert(name):
    return report(Incident.objects.get(name=name), AlertStage.BEGAN)


def steps(watch, name):
    return [(step.title, step.text) for step in present_incident(watch.loaded(), Incident.objects.get(name=name)).steps]


@pytest.mark.thorough_variants
def test_each_keeps_its_roles_and_its_advice(calm_watch_of):
    watch = calm_watch_of(SETUP)
    watch.run("fail power N2", MINUTE / 4)
    watch.run("fail volume vol2", 5 * MINUTE)
    assert "1 of 2 affected roles were restarted. 1 failed." in alert("N2").lead
    assert [role["name"] for role in Incident.objects.get(name="vol2").roles] == ["build"]
    assert steps(watch, "N2")[0][0] == "Restore the access to vol2"
    assert not without_paths(watch.state)
    assert "paths" not in str([alert("N2"), alert("vol2")])
    watch.run("heal", MINUTE)
    title, text = steps(watch, "N2")[0]
    assert (title, "cannot" in text) == ("Start test", False)


@pytest.mark.thorough_variants
def test_a_failed_volume_is_no_lost_path_to_another_disk(calm_watch_of):
    watch = calm_watch_of(SETUP)
    watch.run("fail storage-path vol1@N4")
    watch.run("fail volume vol2", 2 * MINUTE)
    assert without_paths(watch.state) == {node.id for node in watch.state.nodes() if node.name == "N4"}
