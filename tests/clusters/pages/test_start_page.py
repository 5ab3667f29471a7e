"""The cards and rows of the start page, and its first steps."""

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
from clusters.presenters.pages.all_clusters import present_cards, present_start
from clusters.presenters.pages.attention import attention_lines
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


def test_a_role_that_is_down_is_named_below_its_cause(cluster, bob):
    incident = lose_node(cluster)
    cause, *effects = attention_lines(cluster)
    assert (cause.name, cause.href) == ("AMS-HV05", f"/clusters/ams/incidents/{incident.pk}/")
    assert [(line.is_effect, line.mark.word) for line in effects] == [(True, "Down")] * 3
    assert f'href="{effects[0].href}"' in bob.get("/").text


@pytest.mark.slow
def test_of_more_than_six_clusters_only_those_that_need_attention_have_a_card(db):
    state = samples.sized(timezone.now(), "N", "2022", 3, 1).state()
    clusters = [observed(f"c{number}", state) for number in range(7)]
    assert (len(present_cards(clusters[:6]).cards), len(present_cards(clusters).cards)) == (6, 0)
    add(clusters[4], "no-response", "c4", say("incident-rehearsal-worse", count=1))
    Incident.objects.update(rule="rehearsal-worse", kind="rehearsals")
    shown = present_cards(clusters)
    assert [line.name for card in shown.cards for line in card.attention] == ["C4 survives less than before"]
    assert [row.slug for row in shown.rows] == ["c0", "c1", "c2", "c3", "c5", "c6"]
    assert present_start(clusters).health == "1 cluster needs attention"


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
