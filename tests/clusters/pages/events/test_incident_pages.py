"""The list of incidents, the page of one, and its acknowledgement."""

import re
from dataclasses import replace
from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.test import Client

from clusters.domain.commands import StartRole
from clusters.domain.incidents.incident import AffectedRole, EarlierFailure, IncidentOutcome
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import ClusterInfo, Role
from clusters.domain.keys import Key
from clusters.domain.limits import limits_of, with_limits
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.domain.values.traits import Trait
from clusters.models import Cluster, Incident
from clusters.presenters.actions.cures import TO_START, possible_cures
from clusters.presenters.words.incident_texts import incident_title
from tests.support import sample_cluster, sample_incident
from tests.support.sample_cluster import NOON
from tests.support.sample_incident import BEGAN


@pytest.fixture
def lost_node(cluster: Cluster) -> Incident:
    return sample_incident.store(cluster, sample_incident.incident())


def content(browser: Client, address: str) -> str:
    """Return the text of a page without markup."""
    answer = browser.get(address)
    assert answer.status_code == 200
    main = answer.content.decode().partition("<main")[2].partition("</main>")[0]
    return re.sub(r"\s+", " ", re.sub(r"<[^>]+>", " ", main))


def test_the_page_says_what_happened_to_the_roles(bob: Client, lost_node: Incident) -> None:
    page = content(bob, f"/clusters/ams/incidents/{lost_node.pk}/")
    assert "AMS-HV03 is down" in page
    assert "3 of 6 affected roles were restarted." in page
    assert "1 failed" in page
    assert "2 waiting" in page
    assert "The first role is running again: DC-02 on AMS-HV01." in page
    assert "The last restarted role is running again: VDI-02 on AMS-HV02." in page
    assert "Its priority is No Auto Start." in page


def stop(cluster: Cluster, *names: str, **changes: object) -> None:
    """Let these roles of the sample cluster fail."""
    roles = (Role(name.lower(), name, state=RoleState.FAILED, status="failed", severity=4) for name in names)
    sample_cluster.store(cluster, instead=tuple(replace(role, **changes) for role in roles))


@pytest.mark.slow
def test_steps_start_failed_roles_first(alice: Client, cluster: Cluster, lost_node: Incident) -> None:
    stop(cluster, "CA-01", "DEV-01")
    page = alice.get(f"/clusters/ams/incidents/{lost_node.pk}/").content.decode()
    steps = re.findall(r"<h3>(.*?)</h3>", page.partition('class="next"')[2].partition("</ol>")[0])
    assert steps == ["Start CA-01", "See what SQL-PROD-01 is waiting for", "Start DEV-01", "Check the node"]
    assert "/clusters/ams/do/start-role?kind=role&amp;key=ca-01" in page


def test_where_a_start_is_refused_the_step_is_to_clean_up_the_failures(cluster: Cluster) -> None:
    failed = Role("ca-01", "CA-01", state=RoleState.FAILED, status="failed", severity=4)
    state = State.of((ClusterInfo("self", "LAB", traits=(Trait.COUNTS_FAILURES_PER_NODE,)), failed))
    refused = with_limits(state, limits_of(state, [(StartRole, "role")], lambda command, key: say("node-paused")))
    assert next(cure.title for cure in possible_cures(state, "lab", "ca-01", TO_START)) == "Start CA-01"
    assert [cure.title for cure in possible_cures(refused, "lab", "ca-01", TO_START)] == [
        "Clean up the failures of CA-01"
    ]


def test_without_quorum_the_first_step_is_to_start_nodes(bob: Client, cluster: Cluster) -> None:
    lost = replace(
        sample_incident.incident(),
        rule=RuleCode.QUORUM,
        subject=Key("cluster", "self"),
        summary=say("incident-no-quorum", present=1, votes=3),
        roles=(AffectedRole("dc-02", "DC-02", IncidentOutcome.WAITING, "", NOON),),
    )
    page = content(bob, f"/clusters/ams/incidents/{sample_incident.store(cluster, lost).pk}/")
    assert "This role can start when the cluster has its quorum again." in page
    assert "Start more nodes" in page
    assert "See what DC-02 is waiting for" not in page


def test_a_lost_quorum_is_named_after_its_end_also_if_it_was_then_at_risk() -> None:
    over = replace(
        sample_incident.incident(ended_at=NOON),
        rule=RuleCode.QUORUM,
        name="AMS",
        summary=say("incident-no-margin", count=0),
    )
    assert incident_title(over) == "AMS had lost its quorum"


def test_an_incident_that_is_over_has_no_steps_for_its_cause(bob: Client, cluster: Cluster) -> None:
    over = sample_incident.store(cluster, sample_incident.incident(ended_at=NOON))
    page = content(bob, f"/clusters/ams/incidents/{over.pk}/")
    assert "AMS-HV03 was down" in page
    assert "14 min" in page
    assert "Check the node" not in page
    assert "Critical" not in page.partition("Running again")[0]
    assert "An acknowledged incident stays open" not in page


def test_an_operator_acknowledges_an_incident(alice: Client, bob: Client, lost_node: Incident) -> None:
    address = f"/clusters/ams/incidents/{lost_node.pk}/"
    assert alice.post(f"{address}acknowledge/", {"note": "New power supply ordered"}).headers["Location"] == address
    page = content(bob, address)
    assert "Acknowledged by alice" in page
    assert "New power supply ordered" in page
    assert "not acknowledged" not in content(bob, "/incidents/")


def test_a_reader_cannot_acknowledge(bob: Client, lost_node: Incident) -> None:
    address = f"/clusters/ams/incidents/{lost_node.pk}/"
    assert "Acknowledge incident" not in content(bob, address)
    assert bob.post(f"{address}acknowledge/").status_code == 403
    assert Incident.objects.get().acknowledged_at is None


def test_the_list_shows_open_incidents_before_those_that_are_over(bob: Client, cluster: Cluster) -> None:
    sample_incident.store(cluster, sample_incident.incident(ended_at=NOON))
    sample_incident.store(cluster, sample_incident.incident())
    page = content(bob, "/incidents/")
    assert "1 open incident, 1 not acknowledged" in page
    assert page.index("AMS-HV03 is down") < page.index("AMS-HV03 was down")


def test_incidents_that_nobody_acknowledged_come_first(bob: Client, cluster: Cluster) -> None:
    known = sample_incident.store(cluster, sample_incident.incident())
    Incident.objects.filter(pk=known.pk).update(key="other", name="AMS-HV06", acknowledged_at=NOON)
    sample_incident.store(cluster, sample_incident.incident())
    page = content(bob, "/incidents/")
    assert page.index("AMS-HV03 is down") < page.index("AMS-HV06 is down")


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("query", "is_found"), [("hv03", True), ("sql-prod", True), ("HV03 vdi", True), ("hv04", False)]
)
def test_the_list_is_filtered_by_node_and_role(bob: Client, lost_node: Incident, query: str, is_found: bool) -> None:
    assert ("AMS-HV03 is down" in content(bob, f"/incidents/?q={query}")) == is_found


def test_old_incidents_are_listed_for_a_longer_period(bob: Client, cluster: Cluster) -> None:
    old = sample_incident.store(cluster, sample_incident.incident(ended_at=NOON))
    Incident.objects.filter(pk=old.pk).update(recorded_at=NOON - timedelta(days=100))
    sample_incident.store(cluster, sample_incident.incident())
    assert "was down" not in content(bob, "/incidents/")
    assert "was down" in content(bob, "/incidents/?days=365")


def test_the_list_and_the_page_show_the_time_of_the_cluster(bob: Client, lost_node: Incident) -> None:
    # The clock of a simulated cluster may be days ahead.
    Incident.objects.update(recorded_at=NOON - timedelta(days=3))
    began = re.compile(rf'<time datetime="{re.escape(lost_node.began_at.isoformat())}" data-show="both">')
    listed = bob.get("/incidents/").content.decode()
    assert began.search(bob.get(f"/clusters/ams/incidents/{lost_node.pk}/").content.decode())
    assert began.search(listed)
    clock = r'data-cluster-time="[^"]+"\s+data-wall-time="[^"]+"\s+data-speed="1"'
    assert re.search(rf'<li class="incident-row crit"\s+{clock}', listed)


def test_incidents_of_other_clusters_are_not_listed(lost_node: Incident) -> None:
    other_user = Client()
    other_user.force_login(User.objects.create_user("stranger"))
    assert "AMS-HV03" not in content(other_user, "/incidents/")
    assert other_user.get(f"/clusters/ams/incidents/{lost_node.pk}/").status_code == 404


def test_the_page_of_a_failed_node_links_to_its_incident(bob: Client, lost_node: Incident) -> None:
    page = bob.get("/clusters/ams/nodes/ams-hv03").content.decode()
    assert f'href="/clusters/ams/incidents/{lost_node.pk}/"' in page
    assert "<b>AMS-HV03 is down.</b>" in page


def test_a_number_out_of_range_is_not_found(bob: Client) -> None:
    assert bob.get(f"/clusters/ams/incidents/{10**30}/").status_code == 404


def test_a_role_that_is_off_has_the_same_word_as_in_the_list_of_roles(bob: Client, cluster: Cluster) -> None:
    off = Role("sql-prod-01", "SQL-PROD-01", state=RoleState.OFFLINE, status="off")
    sample_cluster.store(cluster, instead=(off,))
    found = sample_incident.store(cluster, sample_incident.incident())
    page = content(bob, f"/clusters/ams/incidents/{found.pk}/")
    assert "SQL-PROD-01 : Off" in page
    assert "1 waiting" in page  # DEV-01
    assert "1 waiting, 1 off" in content(bob, "/incidents/").replace("1 off, 1 waiting", "1 waiting, 1 off")


def test_the_page_lists_earlier_failures_with_their_own_duration(bob: Client, cluster: Cluster) -> None:
    first = EarlierFailure(BEGAN, BEGAN + timedelta(seconds=45), affected=3, restarted=3)
    found = replace(sample_incident.incident(), times=2, earlier=(first,))
    page = content(bob, f"/clusters/ams/incidents/{sample_incident.store(cluster, found).pk}/")
    assert "Over after 45 s. 3 of 3 affected roles were restarted." in page
