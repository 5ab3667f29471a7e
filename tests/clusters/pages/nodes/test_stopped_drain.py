"""A drain that stopped names the role that could not leave, the reason and what helps, wherever it is shown."""

import re
from dataclasses import replace

import pytest
from django.test import Client

from clusters.domain.incidents.incident import Incident
from clusters.domain.incidents.rules import IncidentLevel, RuleCode
from clusters.domain.items import Node, Role, key_of
from clusters.domain.messages import NOTHING, say, to_parameter
from clusters.domain.states import DrainState, RoleState
from clusters.ledger import snapshots
from clusters.models import Cluster
from tests.support import sample_cluster, sample_incident

REASON = say("migration-failed", percent=63)
STOPPED = Node(
    "ams-hv03", "AMS-HV03", paused=True, drain=DrainState.FAILED, drain_done=15, drain_total=16,
    information=say("drain-stopped", role="MON-01", why=to_parameter((REASON,))),
)  # fmt: skip
TEXT = "The live migration failed at 63 %."


@pytest.fixture
def stopped(cluster: Cluster) -> Cluster:
    """The sample cluster. Only MON-01 is still on AMS-HV03."""
    state = snapshots.current(cluster.pk).state
    others = [role for role in state.all(Role) if role.owner == STOPPED.id and role.id != "mon-01"]
    mine = state.find(Role, "mon-01")
    assert mine
    here = replace(
        mine, owner=STOPPED.id, target="", state=RoleState.ONLINE, status="running", severity=0, progress=None
    )
    items = (STOPPED, replace(here, information=REASON), *(replace(role, owner="ams-hv05") for role in others))
    sample_cluster.store(cluster, instead=items)
    return cluster


def text(browser: Client, address: str) -> str:
    """Return the text of the page without markup."""
    return re.sub(r"\s+", " ", re.sub(r"<[^>]+>", " ", browser.get(address).content.decode()))


def test_the_page_of_the_node_names_the_role_the_reason_and_the_cures(stopped: Cluster, alice: Client) -> None:
    page = text(alice, "/clusters/ams/nodes/ams-hv03")
    banner = page.partition("MON-01 could not leave, so the drain stopped")[2].partition("is not safe to reboot")[0]
    assert TEXT in banner
    assert [cure for cure in ("Try again", "Quick migration…", "Shut down…") if cure not in banner] == []
    assert "Try again…" not in banner  # starts without a dialog


@pytest.mark.slow
def test_a_new_drain_is_offered_when_the_causes_are_gone(stopped, alice):
    assert "Drain again…" not in text(alice, "/clusters/ams/nodes/ams-hv03")
    state = snapshots.current(stopped.pk).state
    cured = (replace(role, information=NOTHING) for role in state.all(Role))
    sample_cluster.store(stopped, instead=(STOPPED, *cured))
    page = alice.get("/clusters/ams/nodes/ams-hv03").content.decode()
    (href,) = re.findall(r'href="([^"]*)">Drain again…', page)
    assert "Start draining AMS-HV03" in text(alice, href.replace("&amp;", "&"))


@pytest.mark.slow
def test_the_steps_of_the_drain_have_the_reason(stopped: Cluster, alice: Client) -> None:
    steps = text(alice, "/clusters/ams/nodes/ams-hv03").partition("most severe first")[2]
    assert f"MON-01 Still here AMS-HV03 {TEXT}" in steps


def test_the_list_of_nodes_has_the_reason(stopped: Cluster, alice: Client) -> None:
    assert f"MON-01 could not leave. {TEXT}" in text(alice, "/clusters/ams/nodes/?view=list")


def test_the_incident_offers_the_cures(stopped: Cluster, alice: Client) -> None:
    warning = IncidentLevel.WARNING
    found = Incident(
        RuleCode.DRAIN_STUCK,
        key_of(STOPPED),
        STOPPED.name,
        warning,
        warning,
        sample_incident.BEGAN,
        STOPPED.information,
    )
    page = text(alice, f"/clusters/ams/incidents/{sample_incident.store(stopped, found).pk}/")
    assert f"MON-01 could not leave. {TEXT}" in page
    assert "Live migrate MON-01" in page
