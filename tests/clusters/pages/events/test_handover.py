"""The page for the next shift: open work of all clusters that the user may see."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.utils import timezone

from clustermgr.alerts.models import Silence
from clusters.domain.commands import StopRole
from clusters.domain.items import Node, Role
from clusters.domain.messages import say
from clusters.domain.placement.recovery import preferred_node
from clusters.domain.states import NodeState, RoleState
from clusters.models import Cluster, Incident
from clusters.operations import services
from clusters.presenters.current_state import state_of
from clusters.presenters.dashboard.activity import Activity, newest
from clusters.presenters.pages.handover import present_handover
from tests.clusters.pages.overview.test_headline import show
from tests.support import sample_cluster, sample_incident
from tests.support.responses import text


def test_the_preferred_node_is_the_drained_one_or_the_first_owner() -> None:
    role = Role("web", "WEB", owner="n2", preferred_owners=("n1", "n2"))
    assert preferred_node(role) == "n1"
    assert preferred_node(replace(role, home="n3")) == "n3"
    assert preferred_node(Role("web", "WEB", owner="n2")) == ""


@pytest.mark.slow
def test_the_page_lists_open_work(bob: Client, charlie: Client, cluster: Cluster) -> None:
    assert "open operations, patching runs in progress" in bob.get("/handover/").content.decode()
    moved = replace(state_of(cluster).find(Role, "dc-01"), preferred_owners=("ams-hv06",), owner="ams-hv02")
    sample_cluster.store(cluster, instead=(moved,))
    services.request(cluster, StopRole("dc-02"), User.objects.create_superuser("root"), "disk change")
    now = timezone.now()
    facts = {"begins_at": now - timedelta(hours=1), "created_by_name": "root", "cluster": cluster}
    Silence.objects.create(ends_at=now + timedelta(hours=1), node="ams-hv03", reason="new memory", **facts)
    Silence.objects.create(ends_at=now - timedelta(minutes=1), reason="an expired silence", **facts)
    page = bob.get("/handover/").content.decode()
    for expected in ("DC-02", "disk change", "new memory", "On AMS-HV02 instead of AMS-HV06"):
        assert expected in page
    assert "an expired silence" not in page
    assert "disk change" not in charlie.get("/handover/").content.decode()


def test_the_page_names_what_is_wrong(bob: Client, cluster: Cluster) -> None:
    sample_incident.store(cluster, sample_incident.incident())
    paused = Node("ams-hv06", "AMS-HV06", state=NodeState.PAUSED, paused=True)
    failed = Role("ca-01", "CA-01", state=RoleState.FAILED, status="failed", information=say("restarts-used-up", of=2))
    sample_cluster.store(cluster, instead=(paused, failed, replace(state_of(cluster).cluster, has_quorum=False)))
    page = bob.get("/handover/").content.decode()
    sections = {title: text for title, _, text in (part.partition("</h2>") for part in page.split("<h2")[1:])}
    shown = {title.rpartition(">")[2]: text for title, text in sections.items()}
    assert "AMS-HV03 is down" in shown["What happened"]
    assert [title for title, text in shown.items() if ">CA-01<" in text] == ["What happened"]
    assert "No quorum" in shown["Other failed roles, and clusters without quorum"]
    assert "AMS-HV06" in shown["Unavailable and paused nodes"]
    assert "AMS-HV01" not in shown["Unavailable and paused nodes"]


def test_a_quiet_day_has_no_empty_sections(bob, cluster):
    show(cluster)
    page = text(bob.get("/handover/"))
    assert "Nothing is left to do" in page
    assert "There are no paused nodes, open operations, patching runs in progress, silenced alerts or roles" in page
    assert "What happened" not in page


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("hours", "is_acknowledged", "listed", "to_do"),
    [(5, True, 1, 0), (30, True, 0, 0), (30, False, 1, 1), (200, False, 0, 0)],
)
def test_an_ended_incident_stays_for_a_day_or_until_it_is_acknowledged(cluster, hours, is_acknowledged, listed, to_do):
    at = timezone.now() - timedelta(hours=hours)
    sample_incident.store(cluster, sample_incident.incident(ended_at=at))
    Incident.objects.update(changed_at=at, acknowledged_at=at if is_acknowledged else None, acknowledged_by_name="bob")
    handover = present_handover([cluster])
    assert (len(handover.shift.incidents), len(handover.to_do.steps)) == (listed, to_do)


def test_requests_do_not_push_a_failure_out_of_the_recent_activity(cluster):
    root = User.objects.create_superuser("root")
    for role in ("dc-01", "dc-02", "mon-01", "sql-prod-01"):
        services.request(cluster, StopRole(role), root)
    now = timezone.now()
    failure = Activity(at=now - timedelta(hours=5), title="N1 failed", href="", symbol="s-crit", is_critical=True)
    warnings = [replace(failure, at=now - timedelta(hours=1), is_critical=False)] * 4
    assert newest({cluster.pk: cluster}, [*warnings, failure], now)[3:] == (failure,)
