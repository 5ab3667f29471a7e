"""The incidents of a Windows cluster show its events, although the console reads them after the state."""

from dataclasses import replace

import pytest

from clusters.domain.incidents.outcomes import is_interrupted
from clusters.domain.items import Role
from clusters.domain.states import RoleState
from clusters.models import Incident, LogEntry
from tests.backends.windows.lab_comparison import SCENARIOS, lab_of
from tests.backends.windows.pages.visible import visible_lines
from tests.clusters.live.simulated_browser import read
from tests.winlab.lab import Lab

CLUSTER = "cluster profile=2012R2 nodes=3 witness=share\ncsv vol1 on=N1\nvm web on=N2 csv=vol1\n----\nok\n\n"


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("lines", "rule", "name", "event"),
    [
        ("fail power N2\nrun 60s", "node-down", "N2", "Node N2 was removed from the active cluster membership."),
        ("fail guest-crash web\nrun 60s", "role-failed", "web", "Resource Virtueller Computer web of role web failed."),
        ("fail resource-fails web.vm\nrun 60s", "role-failed", "web", "Role web fails over to N1."),
        ("fail volume vol1\nrun 60s", "volume-failed", "vol1", "Volume vol1 "),
    ],
)
def test_an_incident_opens_and_shows_its_events(twins_after, lines, rule, name, event):
    twins = twins_after(Lab.scenario(CLUSTER + lines, german=True))
    console = twins.windows
    assert console.incidents() == twins.simulated.incidents()
    incident = Incident.objects.get(cluster=console.cluster, rule=rule, name=name)
    assert event in read(console.get(f"{console.root}incidents/{incident.pk}/")).find("main").text()


def test_a_full_volume_is_an_incident(twins_after):
    (path,) = (path for path in SCENARIOS if path.stem == "C16-a-volume-becomes-full")
    assert twins_after(lab_of(path, "2025")).windows.incidents() == [("volume-full", "vol1", True, 0)]


def test_a_live_migration_is_no_interruption_although_its_target_is_unknown():
    migrating = Role("a1", "web", state=RoleState.ONLINE, status="live-migrating", owner="1")
    assert not is_interrupted(migrating, replace(migrating, status="running", owner="2"))


@pytest.mark.slow
def test_the_details_of_an_event_have_the_message_of_windows_and_no_wrong_name(twins_after):
    console = twins_after(Lab.scenario(CLUSTER + "fail link N2@lan\nrun 60s\nheal\nrun 60s", german=True)).windows
    shown = {}
    for entry in LogEntry.objects.filter(cluster=console.cluster, code__in=(1125, 1135)):
        shown[entry.code] = visible_lines(console.get(f"{console.root}selection/?kind=event&sel={entry.pk}"), "details")
    assert "Event ID: 1125" in shown[1125]
    assert "Event ID: 1135 Node removed" in shown[1135]
    assert any(line.startswith("Text: Der Clusterknoten") for line in shown[1135])
