"""The rows of the start page, and its first steps."""

import re
from dataclasses import replace

import pytest
from django.contrib.auth.models import User
from django.utils import timezone

from clustermgr.backends.simulator.machines import samples
from clusters.contract.backend import Observation
from clusters.domain.items import Node, key_of
from clusters.domain.messages import say
from clusters.domain.states import NodeState
from clusters.models import FirstSteps, Grant, Incident, Operation
from clusters.operations import services
from clusters.presenters.pages.all_clusters import present_rows, present_start
from tests.clusters.pages.events.test_one_line_for_one_cause import lose_node
from tests.fixtures.ledger import LedgerWriter
from tests.support.sample_incident import add

STEPS = "/first-steps/"


def observed(slug, state, **options):
    cluster = services.add_cluster(slug, slug, "simulator", options)
    LedgerWriter(cluster).commit(Observation(timezone.now(), state), now=timezone.now())
    return cluster


@pytest.fixture
def demo(db, client):
    """The demo, in which the node that the first steps prefer to drain is down. The client is an administrator."""
    client.force_login(User.objects.create_superuser("root"))
    state = samples.amsterdam(timezone.now()).state()
    down = replace(state.find(Node, "AMS-HV02"), state=NodeState.DOWN)
    return observed("demo", state.with_changes([(key_of(down), down)]), sample="amsterdam")


def offered(client):
    return re.findall(r'name="step" value="(\w+)"', client.get("/").text)


def test_a_row_counts_the_roles_that_are_down_and_links_to_their_cause(cluster, bob):
    incident = lose_node(cluster)
    page = bob.get("/").text
    assert f"{len(incident.roles)} roles down." in page
    assert ">AMS-HV05 is down</a>" in page
    assert f'<a href="/clusters/ams/incidents/{incident.pk}/">Open the incident</a>' in page


def test_a_warning_that_no_state_shows_decides_the_order_and_the_badges(db):
    state = samples.sized(timezone.now(), "N", "2022", 3, 1).state()
    clusters = [observed(f"c{number}", state) for number in range(7)]
    assert (present_rows(clusters[:6]).form, present_rows(clusters).form) == ("detailed", "bars")
    add(clusters[4], "no-response", "c4", say("incident-rehearsal-worse", count=1))
    Incident.objects.update(rule="rehearsal-worse", kind="rehearsals", level=2)
    first, *others = present_rows(clusters).rows
    assert (first.mark.word, first.worst.mark.word) == ("Warning", "C4 survives less than before")
    assert [row.slug for row in others] == ["c0", "c1", "c2", "c3", "c5", "c6"]
    start = present_start(clusters)
    assert (start.mark.word, start.health) == ("Warning", "1 cluster needs attention")


@pytest.mark.slow
def test_each_first_step_opens_its_page_and_changes_nothing(demo, client):
    expected = {
        "move": "Drag the selected machine",
        "drain": "Drain AMS-HV01",
        "power": "key=AMS-HV03",
        "back": 'id="timebar"',
        "bulk": "VDI-08",
    }
    assert offered(client) == list(expected)
    for step, text in expected.items():
        assert text in client.post(STEPS, {"step": step}, follow=True).text, step
    assert "5 of 5 tried." in client.get("/").text
    assert not Operation.objects.exists()


def test_the_first_steps_are_dismissed_until_the_help_brings_them_back(demo, client):
    client.post(STEPS, {"shown": "no"})
    assert offered(client) == []
    assert "Show first steps" in client.get("/help/terms/").text
    assert "0 of 5 tried." in client.post(STEPS, {"shown": "yes"}, follow=True).text


@pytest.mark.slow
@pytest.mark.parametrize(
    ("tier", "steps"), [(Grant.Tier.READER, ["back"]), (Grant.Tier.OPERATOR, ["move", "drain", "power", "back"])]
)
def test_each_person_has_own_steps_and_only_those_that_are_allowed(demo, client, tier, steps):
    client.post(STEPS, {"shown": "no"})
    user = User.objects.create_user("other")
    Grant.objects.create(user=user, cluster=demo, tier=tier)
    client.force_login(user)
    assert offered(client) == steps
    assert client.post(STEPS, {"step": "bulk"}).url == "/"
    assert not FirstSteps.objects.filter(user=user).exists()


@pytest.mark.slow
def test_a_real_cluster_ends_the_first_steps(demo, client):
    services.add_cluster("real", "Real", "pacemaker")
    assert offered(client) == []
