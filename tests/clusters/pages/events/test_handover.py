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
from clusters.models import Cluster
from clusters.operations import services
from clusters.presenters.current_state import state_of
from tests.support import sample_cluster, sample_incident


def test_the_preferred_node_is_the_drained_one_or_the_first_owner() -> None:
    role = Role("web", "WEB", owner="n2", preferred_owners=("n1", "n2"))
    assert preferred_node(role) == "n1"
    assert preferred_node(replace(role, home="n3")) == "n3"
    assert preferred_node(Role("web", "WEB", owner="n2")) == ""


@pytest.mark.slow
def test_the_page_lists_open_work(bob: Client, charlie: Client, cluster: Cluster) -> None:
    assert "No operations in progress." in bob.get("/handover/").content.decode()
    moved = replace(state_of(cluster).find(Role, "dc-01"), preferred_owners=("ams-hv06",), owner="ams-hv02")
    sample_cluster.store(cluster, instead=(moved,))
    services.request(cluster, StopRole("dc-02"), User.objects.create_superuser("root"), "disk change")
    now = timezone.now()
    facts = {"begins_at": now - timedelta(hours=1), "created_by_name": "root", "cluster": cluster}
    Silence.objects.create(ends_at=now + timedelta(hours=1), node="ams-hv03", reason="new memory", **facts)
    Silence.objects.create(ends_at=now - timedelta(minutes=1), reason="an expired silence", **facts)
    page = bob.get("/handover/").content.decode()
    for text in ("DC-02", "disk change", "new memory", "On AMS-HV02 instead of AMS-HV06"):
        assert text in page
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
    assert "AMS-HV03 is down" in shown["Open incidents"]
    assert "CA-01" in shown["Failed roles and clusters without quorum"]
    assert "No quorum" in shown["Failed roles and clusters without quorum"]
    assert "AMS-HV06" in shown["Unavailable and paused nodes"]
    assert "AMS-HV01" not in shown["Unavailable and paused nodes"]


def test_the_sections_of_the_features_stand_between_operations_and_roles(bob: Client) -> None:
    names = [section.name for section in bob.get("/handover/").context["sections"]]
    assert names == ["verdicts", "incidents", "failed", "nodes", "operations", "patching", "silences", "roles"]
