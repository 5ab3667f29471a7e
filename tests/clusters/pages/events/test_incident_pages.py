"""The list of incidents, the page of one, and its acknowledgement."""

import re
from dataclasses import replace
from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.test import Client

from clustermgr.backends.windows.outage import during_outage
from clustermgr.backends.windows.remoting.errors import ServiceStopped
from clusters.domain.commands import StartRole
from clusters.domain.incidents.downtimes import down_periods, ended_downtime
from clusters.domain.incidents.incident import UNOBSERVED, AffectedRole, EarlierFailure, IncidentOutcome
from clusters.domain.incidents.lost_quorum import SERVICE_STOPPED
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import ClusterInfo, Role
from clusters.domain.keys import Key
from clusters.domain.limits import as_limits, refusals_by_command, with_limits
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.domain.values.traits import Trait
from clusters.models import Cluster, Incident
from clusters.presenters.actions.cures import TO_START, possible_cures
from clusters.presenters.current_state import state_of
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
    assert "3 roles down" in page
    assert "3 other roles run again." in page
    assert "VDI-02 Restarted on AMS-HV02 2 min 29 s MON-01 Restarted on AMS-HV02 1 min 3 s DC-02" in page
    assert "Its priority is No Auto Start." in page


def test_a_downtime_is_the_sum_of_the_interruptions_and_never_guessed() -> None:
    incident = sample_incident.incident()
    first = incident.roles[0]
    for second_stop, seconds in ((100, 65), (0, 120)):
        stopped_at = BEGAN + timedelta(seconds=second_stop)
        twice = replace(first, former=(first,), stopped_at=stopped_at, since=BEGAN + timedelta(seconds=120))
        assert ended_downtime(down_periods(incident, twice)) == timedelta(seconds=seconds)
    assert not down_periods(incident, replace(first, state=IncidentOutcome.UNKNOWN))
    assert not down_periods(replace(incident, summary=say(UNOBSERVED)), first)


def test_a_stopped_service_on_windows_is_not_called_running_normally(bob: Client, cluster: Cluster) -> None:
    row = sample_incident.add(cluster, "no-response", "self", say("windows-no-node-responds"))
    url = f"/clusters/ams/incidents/{row.pk}/"
    assert "may be running normally" in content(bob, url)
    errors = {"ams-hv02": ServiceStopped(say(SERVICE_STOPPED, node="AMS-HV02"))}
    state = during_outage(state_of(cluster), errors, say("windows-no-node-responds"))
    sample_cluster.store(cluster, instead=(state.cluster, *state.nodes()))
    page = content(bob, url)
    assert "may be running normally" not in page
    assert "The quorum may be lost" in page
    assert "5 of 6 nodes are missing" in page


def stop(cluster: Cluster, *names: str, **changes: object) -> None:
    """Let these roles of the sample cluster fail."""
    roles = (Role(name.lower(), name, state=RoleState.FAILED, status="failed", severity=4) for name in names)
    sample_cluster.store(cluster, instead=tuple(replace(role, **changes) for role in roles))


@pytest.mark.slow
def test_steps_start_failed_roles_first(alice: Client, cluster: Cluster, lost_node: Incident) -> None:
    stop(cluster, "CA-01", "DEV-01")
    page = alice.get(f"/clusters/ams/incidents/{lost_node.pk}/").content.decode()
    steps = re.findall(r"<b>(.*?)\.</b>", page.partition('id="steps"')[2].partition("</section>")[0])
    assert steps == ["Start CA-01", "See what SQL-PROD-01 is waiting for", "Check the node", "Start DEV-01"]
    assert "/clusters/ams/do/start-role?kind=role&amp;key=ca-01" in page


def test_where_a_start_is_refused_the_step_is_to_clean_up_the_failures(cluster: Cluster) -> None:
    failed = Role("ca-01", "CA-01", state=RoleState.FAILED, status="failed", severity=4)
    state = State.of((ClusterInfo("self", "LAB", traits=(Trait.COUNTS_FAILURES_PER_NODE,)), failed))
    refusals = refusals_by_command(state, [(StartRole, "role")], lambda command, key: say("node-paused"))
    refused = with_limits(state, as_limits(refusals))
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
        roles=tuple(
            AffectedRole(f"dc-{one:02}", f"DC-{one:02}", IncidentOutcome.WAITING, "ams-hv01", NOON) for one in range(13)
        ),
    )
    page = content(bob, f"/clusters/ams/incidents/{sample_incident.store(cluster, lost).pk}/")
    assert page.count("No role can start without quorum.") == 1
    assert "AMS-HV01 Waits for quorum 13 waiting DC-00 DC-01" in page
    assert "Bring the missing nodes back" in page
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
    assert "Critical" not in page


def test_an_operator_acknowledges_an_incident(alice: Client, bob: Client, lost_node: Incident) -> None:
    address = f"/clusters/ams/incidents/{lost_node.pk}/"
    assert alice.post(f"{address}acknowledge/", {"note": "New power supply ordered"}).headers["Location"] == address
    page = content(bob, address)
    assert "Acknowledged by alice" in page
    assert "New power supply ordered" in page
    assert "not acknowledged" not in content(bob, "/incidents/")


def test_a_reader_cannot_acknowledge(bob: Client, lost_node: Incident) -> None:
    address = f"/clusters/ams/incidents/{lost_node.pk}/"
    assert "Acknowledge" not in content(bob, address)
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
    Incident.objects.filter(pk=old.pk).update(recorded_at=NOON - timedelta(days=80))
    sample_incident.store(cluster, sample_incident.incident())
    assert "was down" not in content(bob, "/incidents/")
    assert "was down" in content(bob, "/incidents/?days=90")


@pytest.mark.parametrize(("kept", "offered"), [(30, ["30"]), (90, ["30", "90"]), (400, ["30", "365", "400"])])
def test_no_period_is_longer_than_incidents_are_kept(bob, cluster, settings, kept, offered):
    settings.HISTORY_DAYS = kept
    assert re.findall(r"Last (\d+) days", content(bob, "/incidents/")) == offered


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
    assert "SQL-PROD-01 Off" in page
    assert "DEV-01 Waiting" in page
    assert "1 waiting, 1 off" in content(bob, "/incidents/").replace("1 off, 1 waiting", "1 waiting, 1 off")


def test_the_page_lists_earlier_failures_with_their_own_duration(bob: Client, cluster: Cluster) -> None:
    first = EarlierFailure(BEGAN, BEGAN + timedelta(seconds=45), affected=3, restarted=3)
    found = replace(sample_incident.incident(), times=2, earlier=(first,))
    page = content(bob, f"/clusters/ams/incidents/{sample_incident.store(cluster, found).pk}/")
    assert "An earlier failure was over after 45 s. 3 of 3 affected roles were restarted." in page
