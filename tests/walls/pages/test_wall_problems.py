"""The list of problems on a wall shows open incidents."""

from collections.abc import Iterator
from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.utils import timezone

from clustermgr.walls.models import Wall
from clusters.domain.incidents.incident import AffectedRole, Incident, IncidentOutcome
from clusters.domain.incidents.rules import IncidentLevel
from clusters.domain.items import ClusterInfo, Node
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.incidents.records import columns
from clusters.live import updates
from clusters.models import Cluster, Ledger, Source
from clusters.models import Incident as Row
from tests.clusters.live.ledger_writer import LedgerWriter
from tests.clusters.live.simulated_browser import read
from tests.support.sample_cluster import NOON

CRITICAL, WARNING = IncidentLevel.CRITICAL, IncidentLevel.WARNING


@pytest.fixture
def browser(cluster: Cluster) -> Iterator[Client]:
    Wall.objects.create(name="Room", slug="room")
    client = Client()
    client.force_login(User.objects.create_superuser("root"))
    yield client
    updates.clear_caches()


def add(
    cluster: Cluster,
    rule: str,
    key: str,
    summary: Message,
    minutes: int = 0,
    acknowledged: bool = False,
    **more: object,
) -> Row:
    """Store an incident as its service does."""
    kind = {"node": "node", "role": "role", "volume": "disk", "no": "cluster"}[rule.partition("-")[0]]
    level = WARNING if rule == "volume-redirected" else CRITICAL
    began = NOON - timedelta(minutes=minutes)
    incident = Incident(rule, Key(kind, key), key.upper(), level, level, began, summary, **more)
    now = timezone.now()
    Ledger.objects.filter(cluster=cluster).update(seq=Ledger.objects.get(cluster=cluster).seq + 1)
    return Row.objects.create(
        cluster=cluster, seq=0, recorded_at=now, acknowledged_at=now if acknowledged else None, **columns(incident, now)
    )


def lost_node(cluster: Cluster) -> None:
    """A node with 40 roles: 36 restart, 3 wait and 1 fails."""
    outcomes = [IncidentOutcome.RESTARTED] * 36 + [IncidentOutcome.WAITING] * 3 + [IncidentOutcome.FAILED]
    roles = tuple(
        AffectedRole(f"r{place}", f"R-{place}", outcome, "ams-hv01", NOON, say("no-free-node", role="R"))
        for place, outcome in enumerate(outcomes)
    )
    add(cluster, "node-down", "ams-hv03", say("incident-node-down"), 14, roles=roles)


def rows(browser: Client) -> list[str]:
    found = read(browser.get("/wall/room/").content.decode()).find("wall-problems")
    assert found
    return [element.text() for element in found.walk() if element.tag == "li" and "more" not in element.attrs["class"]]


def test_a_lost_node_is_one_problem_with_the_roles_that_do_not_run(cluster: Cluster, browser: Client) -> None:
    lost_node(cluster)
    first, *parts = rows(browser)
    assert first == "AMS-HV03 Down. 36 of 40 roles restarted"
    assert [part.split()[0] for part in parts] == ["R-39", "R-36", "R-37", "R-38"]


def test_a_row_for_several_roles_has_their_number(cluster: Cluster, browser: Client) -> None:
    roles = tuple(AffectedRole(f"r{place}", f"R-{place}", IncidentOutcome.WAITING, "", NOON) for place in range(9))
    add(cluster, "node-down", "ams-hv03", say("incident-node-down"), roles=roles)
    assert rows(browser)[-1].startswith("5 more roles")
    assert 'data-count="5"' in browser.get("/wall/room/").content.decode()


def test_a_lost_quorum_is_not_only_at_risk(cluster: Cluster, browser: Client) -> None:
    roles = (AffectedRole("r1", "R-1", IncidentOutcome.WAITING, "", NOON),)
    add(cluster, "no-quorum", "self", say("incident-no-quorum", present=1, votes=3), roles=roles)
    assert "No quorum. 0 of 1 role restarted" in rows(browser)[0]


def test_the_newest_problem_comes_first_and_acknowledged_ones_last(cluster: Cluster, browser: Client) -> None:
    add(cluster, "role-failed", "gis-01", say("incident-role-not-running"), 19)
    add(cluster, "volume-redirected", "csv-03", say("x"), 3, acknowledged=True)
    add(cluster, "role-failed", "vdi-01", say("incident-role-not-running"), 5)
    assert [row.split()[0] for row in rows(browser)] == ["VDI-01", "GIS-01", "CSV-03"]


def test_a_lost_path_to_several_volumes_is_one_problem(cluster: Cluster, browser: Client) -> None:
    for number in range(1, 5):
        add(cluster, "volume-redirected", f"csv-0{number}", say("incident-volume-redirected", nodes="ams-hv01"))
    assert rows(browser) == ["AMS-HV01 No direct path to 4 volumes"]
    Wall.objects.update(masked=True)
    assert "AMS" not in rows(browser)[0]


def test_a_masked_wall_shows_no_name_in_a_reason(cluster: Cluster, browser: Client) -> None:
    Wall.objects.update(masked=True)
    lost_node(cluster)
    add(cluster, "role-failed", "sql-01", say("failed-on", nodes="ams-hv01", reason="SQL-01 is broken"), 1)
    text = " ".join(rows(browser))
    assert "Failed" in text
    assert "36 of 40 roles restarted" in text
    assert not {"SQL", "sql", "AMS", "ams", "R-"} & {word for part in text.split() for word in (part[:3], part[:2])}


@pytest.mark.slow
def test_no_problems_are_claimed_only_if_that_is_certain(cluster: Cluster, browser: Client) -> None:
    assert rows(browser) == []  # a role has failed, but its incident is not stored yet
    cluster.delete()
    info = ClusterInfo("self", "LAB", votes=3, votes_needed=2, votes_present=3, survives=1)
    healthy = LedgerWriter("lab", info, *(Node(f"n{number}", f"N{number}") for number in (1, 2, 3))).cluster
    Source.objects.create(cluster=healthy, name="engine", seen_at=NOON)
    assert rows(browser) == ["No problems"]
    add(healthy, "role-failed", "sql-01", NOTHING, ended_at=NOON)
    assert rows(browser)[0].startswith("No problems since")
