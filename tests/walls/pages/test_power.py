"""Clusters that shut down and start: on the wall, the start page, the handover and the board."""

import json
from dataclasses import replace

import pytest
from django.contrib.auth.models import User
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils.html import strip_tags

from clustermgr.walls.presenters.answer import present_answer
from clustermgr.walls.presenters.lines import present_lines
from clustermgr.walls.presenters.map import present_map
from clustermgr.walls.presenters.settings import WallSettings
from clusters.access.permissions import EVERYTHING
from clusters.domain.commands import PauseNode, StartCluster, StopCluster
from clusters.domain.faults import FaultType
from clusters.domain.incidents.conditions.power import PowerStage
from clusters.domain.items import Resource
from clusters.models import Cluster, Grant
from clusters.operations import services
from clusters.presenters.board.board import present_board
from clusters.presenters.current_state import load_state_once, state_of
from clusters.presenters.lists.summary import summarize
from clusters.presenters.pages.all_clusters import present_rows, present_start
from clusters.presenters.pages.handover import present_handover
from clusters.presenters.pages.power_line import power_line
from tests.walls.browser.room import Room

pytestmark = pytest.mark.slow

WALL = WallSettings("Wall", "UTC", 1.0, shows_accounts=True)
REASON = "100% <power> work"


class Site(Room):
    """Three clusters with two machines each."""

    def __init__(self, monkeypatch):
        super().__init__(User.objects.create_superuser("root"), monkeypatch)
        for name in ("AMS", "RTD", "UTR"):
            self.add(name, nodes=3, machines=2)

    def loaded(self, *names):
        return [load_state_once(Cluster.objects.get(name=name)) for name in names or self.clusters]

    def reach(self, name, stage):
        def is_reached():
            power = summarize(*self.loaded(name)).power
            return (power.stage if power else None) is stage

        self.wait_until(is_reached, name, seconds=5)

    def shut_down(self, name):
        services.request(self.clusters[name].cluster, StopCluster(), self.user, REASON)
        self.reach(name, PowerStage.OFF)

    def shut_down_outside(self, name):
        self.clusters[name].engine.submit("outside", StopCluster())
        self.reach(name, PowerStage.OFF_FROM_OUTSIDE)
        self.wait(120, name)

    def switch_off(self, name):
        self.clusters[name].is_unreachable = True
        self.wait(600)
        self.wait(600)

    def answer(self, settings=WALL):
        answer = present_answer(self.loaded(), settings)
        return answer.look, answer.headline, answer.why

    def lines(self, settings=WALL):
        return [(line.title, line.detail, line.who) for line in present_lines(self.loaded(), settings).shown]

    def drawn(self, name):
        return [json.loads(piece.data) for piece in present_map(self.loaded(name), WALL).pieces]


@pytest.fixture
def site(db, monkeypatch):
    return Site(monkeypatch)


def words(response):
    return " ".join(strip_tags(response.text.replace("<", " <")).split())


def test_a_silent_cluster_that_is_shut_down_is_planned_and_leaves_the_verdict_to_the_others(site):
    site.shut_down("AMS")
    site.switch_off("AMS")
    assert site.answer() == ("work", "1 cluster shut down", "AMS, on purpose. Nothing has failed.")
    lasts, verdict, limit = present_answer(site.loaded(), WALL).facts
    assert (lasts.label, limit.label) == ("Shut down for", "Planned until")
    assert (verdict.value, verdict.note) == ("2 nodes", "RTD")
    cluster, *nodes = site.drawn("AMS")
    assert (cluster["caption"], cluster["tone"]) == ("Shut down. 2 roles start with the cluster", "work")
    assert (cluster["isOld"], cluster["short"]) == (False, "Shut down")
    assert {(node["look"], node["sign"]) for node in nodes} == {("work", "power")}
    assert "".join(node["looks"] for node in nodes) == "oo"
    cards = present_board(*site.loaded("AMS")).cards
    assert {(card.mark.word, card.notes) for card in cards} == {("Shut down", ())}


def test_a_wall_names_person_and_reason_only_if_it_may(site):
    site.shut_down("AMS")
    assert site.lines() == [("Shut down by root", f"“{REASON}”", "")]
    assert site.lines(replace(WALL, shows_accounts=False)) == [("Shut down", f"“{REASON}”", "")]
    masked = replace(WALL, masked=True)
    assert site.lines(masked) == []
    assert "AMS" not in site.answer(masked)[2]
    site.shut_down_outside("UTR")
    assert [line[1:] for line in site.lines(masked)] == [("", "")]


@pytest.mark.thorough
def test_a_failure_takes_the_headline_from_a_shutdown(site):
    site.shut_down("AMS")
    site.shut_down("RTD")
    assert site.answer() == ("work", "2 clusters shut down", "AMS and 1 more, on purpose. Nothing has failed.")
    site.fail("UTR", FaultType.POWER, summarize(*site.loaded("UTR")).nodes[2].id)
    site.wait(400)
    site.wait(400)
    assert site.answer()[:2] == ("critical", "1 node down")
    assert [line[0] for line in site.lines()][-2:] == ["AMS is shut down", "RTD is shut down"]


def test_a_shutdown_does_not_head_the_warning_of_another_cluster(site):
    site.shut_down("AMS")
    site.fail("UTR", FaultType.WITNESS, "")
    site.wait(120)
    assert site.answer() == ("warning", "Warning", "The witness does not respond: UTR.")
    assert [line[0] for line in site.lines()] == ["AMS is shut down"]
    handover = present_handover(site.loaded()).answer
    assert (handover.headline, handover.text) == ("Warning", "Needs attention: UTR.")


@pytest.mark.thorough
def test_a_start_does_not_head_the_overdue_shutdown_of_another_cluster(site):
    site.shut_down("AMS")
    site.wait(25 * 3600, "AMS")
    site.shut_down("RTD")
    site.request("RTD", StartCluster())
    site.reach("RTD", PowerStage.STARTING)
    assert site.answer()[1] == present_handover(site.loaded()).answer.headline == "1 cluster shut down"
    assert site.answer()[2].startswith("AMS is shut down.")


def test_a_shutdown_from_outside_has_the_progress_of_its_own_roles(site):
    site.shut_down_outside("AMS")
    site.fail("UTR", FaultType.VOLUME, "CSV01")
    site.wait(10)
    answer = present_answer(site.loaded(), WALL)
    assert (answer.headline, answer.facts[1].value) == ("Shut down from outside", "0 of 2")


def test_a_shutdown_that_lasts_a_day_is_a_warning_that_keeps_its_headline(site, client):
    site.shut_down("AMS")
    site.switch_off("AMS")
    site.wait(25 * 3600, "AMS")
    assert site.answer()[:2] == ("warning", "1 cluster shut down")
    assert site.answer()[2].startswith("AMS is shut down. Longer than planned.")
    assert site.lines() == []
    row = present_rows(site.loaded()).rows[0]
    assert (row.mark.word, row.mark.tone, row.worst, bool(row.power.cause)) == ("Shut down", "warn", None, True)
    start = present_start(site.loaded())
    assert (start.mark.word, start.headline, start.phases) == ("Warning", "AMS is shut down", ())


def test_the_start_page_and_the_handover_say_each_phase_once(site, client):
    site.shut_down("RTD")
    site.shut_down_outside("UTR")
    site.switch_off("RTD")
    rows = present_rows(site.loaded()).rows
    assert [(row.name, row.mark.tone) for row in rows] == [("UTR", "crit"), ("RTD", "work"), ("AMS", "calm")]
    assert {(row.worst, row.hint, row.is_old) for row in rows} == {(None, "", False)}
    start = present_start(site.loaded())
    assert (start.mark.word, start.headline) == ("Critical", "UTR was shut down from outside the console")
    assert ([phase.mark.word for phase in start.phases], start.unreachable) == (["RTD is shut down"], 0)
    handover = present_handover(site.loaded())
    assert (handover.answer.headline, handover.sections) == ("Shut down from outside", ())
    client.force_login(site.user)
    for url in ("/", "/handover/"):
        page = words(client.get(url))
        assert page.count("100% &lt;power&gt; work") == 1
        assert "2 roles start with the cluster · 0 of 3 servers respond" in page


def test_only_those_who_may_start_a_cluster_get_the_button(site, client):
    site.shut_down("AMS")
    site.shut_down("RTD")
    user = User.objects.create_user("bob")
    for name, tier in (("AMS", Grant.Tier.READER), ("RTD", Grant.Tier.OPERATOR), ("UTR", Grant.Tier.OPERATOR)):
        Grant.objects.create(user=user, cluster=site.clusters[name].cluster, tier=tier)
    client.force_login(user)
    page = words(client.get("/"))
    assert (page.count("Start cluster…"), "Start cluster… RTD" in page) == (1, True)


def test_clusters_without_a_phase_add_no_queries_for_it(site):
    clusters = site.loaded()
    for cluster in clusters:
        summarize(cluster)
    with CaptureQueriesContext(connection) as queries:
        assert [power_line(cluster) for cluster in clusters] == [None] * 3
        assert present_start(clusters).phases == ()
    assert not queries.captured_queries


def test_a_start_shows_its_progress_and_nothing_red(site):
    site.shut_down("AMS")
    site.request("AMS", StartCluster())
    seen = set()
    while summarize(*site.loaded("AMS")).power:
        seen.add(site.answer())
        assert set("".join(node["looks"] for node in site.drawn("AMS")[1:])) <= set("orqb")
        assert not present_rows(site.loaded(), EVERYTHING).rows[0].start_href
        site.wait(3, "AMS")
    assert seen == {("work", "1 cluster starting", "AMS. Nothing has failed.")}
    assert site.answer()[1] == "Nothing is down"


def test_roles_that_did_not_come_back_lead_the_wall(site):
    site.shut_down("AMS")
    machine = next(one for one in state_of(*site.loaded("AMS")).all(Resource) if one.role == "VM-0001")
    site.fail("AMS", FaultType.START_FAILS, machine.id)
    site.request("AMS", StartCluster())
    site.reach("AMS", PowerStage.STARTED)
    site.wait(1200)
    assert site.answer() == ("down", "1 role did not come back", "AMS: VM-0001 is down.")
    assert sorted("".join(node["looks"] for node in site.drawn("AMS")[1:])) == ["d", "r"]
    row = present_rows(site.loaded()).rows[0]
    assert (row.power, row.mark.tone, row.down) == (None, "crit", "1 role down")


def test_a_line_of_planned_work_has_its_time_limit(site, client):
    site.shut_down("AMS")
    site.request("RTD", PauseNode(summarize(*site.loaded("RTD")).nodes[2].id))
    site.wait(120)
    client.force_login(site.user)
    paused = present_lines(site.loaded(), WALL).shown[-1]
    assert f"until {paused.until:%Y-%m-%d %H:%M}" in words(client.get("/wall/room/"))
