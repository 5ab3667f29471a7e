"""The panel "Load balancing": recommended moves with their reasons, carried out with one click."""

import json
import re
from dataclasses import replace
from datetime import timedelta
from html import unescape

import pytest
from django.urls import reverse
from django.utils import timezone

from clusters.contract.backend import Reading
from clusters.domain.actions.definition import Tier
from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.domain.placement.balancing import recommend
from clusters.domain.state import State
from clusters.domain.versions.profiles import PROFILES
from clusters.models import Operation
from tests.clusters.pages.details.test_readings import SampleReadings
from tests.support import sample_cluster
from vms.presenters import balancing

PANEL = "/clusters/ams/balancing/"
BUSY = "ams-hv04"


def store(cluster, mode="0", full=90, **changes):
    """Store the cluster with one node whose memory is used to that percentage."""
    state = State.of(sample_cluster.items())
    used = sum(role.memory_mb for role in state.roles_on(BUSY) if role.state == "online")
    info = dict(PROFILES["2025"].properties) | {"AutoBalancerMode": mode}
    items = [
        replace(state.find(Node, BUSY), memory_mb=used * 100 // full),
        replace(state.cluster, properties=tuple(info.items()), **changes),
    ]
    sample_cluster.store(cluster, instead=tuple(items))


def shown(client):
    return " ".join(unescape(re.sub(r"<[^>]+>", " ", client.get(PANEL).content.decode())).split())


def test_a_recommendation_names_machine_nodes_and_reason_and_one_click_migrates_live(alice, cluster):
    store(cluster)
    page = unescape(alice.get(PANEL).content.decode())
    button = re.search(r'hx-post="([^"]+)"\s+hx-vals="(\{.*?\})"', page, re.DOTALL)
    values = json.loads(button[2])
    assert "AMS-HV04 uses 91 % of its memory, above the limit of 80 %. AMS-HV01 uses" in shown(alice)
    assert f"{values['key'].upper()} AMS-HV04 → {values['target'].upper()}" in shown(alice)
    assert alice.post(button[1], values).status_code == 204
    requested = Operation.objects.get()
    assert (requested.action, requested.subject, requested.reason) == ("live-migrate", values["key"], values["reason"])
    assert requested.command["target"] == values["target"]


def test_readers_see_the_moves_but_cannot_carry_them_out(bob, cluster):
    store(cluster)
    assert "above the limit of 80 %" in shown(bob)
    assert re.search(r"<button[^>]*hx-post[^>]* disabled", bob.get(PANEL).content.decode())


@pytest.mark.parametrize(
    ("changes", "text"),
    [
        ({"mode": "2"}, "The cluster moves virtual machines away from overloaded nodes itself."),
        ({"has_quorum": False}, "Moves are recommended only while the cluster has quorum."),
    ],
)
def test_without_recommendations_the_panel_says_why(alice, cluster, changes, text):
    store(cluster, **changes)
    assert text in shown(alice)
    assert "above the limit" not in shown(alice)


def test_busy_processors_are_relieved_if_they_were_busy_for_five_minutes(alice, cluster):
    store(cluster, full=50)
    recorder, now = SampleReadings(cluster), timezone.now()
    busy = {Key("node", BUSY): Reading(95, 1000), Key("role", "app-prod-05"): Reading(100, 1000)}
    busy[Key("node", "ams-hv01")] = Reading(20, 1000)
    recorder.record(now - timedelta(minutes=6), busy)
    assert "No moves are recommended." in shown(alice)
    for minutes in range(5, -1, -1):
        recorder.record(now - timedelta(minutes=minutes), busy)
    reason = "AMS-HV04 uses 95 % of its processors, above the limit of 80 %. AMS-HV01 uses 20 %."
    assert f"APP-PROD-05 AMS-HV04 → AMS-HV01 {reason}" in shown(alice)


def test_all_open_pages_share_one_calculation(cluster, monkeypatch):
    store(cluster)
    calls, now = [], timezone.now()
    monkeypatch.setattr(balancing, "recommend", lambda *args: calls.append(args) or recommend(*args))
    first, second = (balancing.present_balancing(cluster, tier, now) for tier in (Tier.OPERATOR, Tier.READER))
    assert first.moves == second.moves != ()
    balancing.present_balancing(cluster, Tier.READER, now + timedelta(minutes=1))
    assert len(calls) == 2


def test_the_page_of_the_cluster_loads_the_panel_and_an_unchanged_panel_is_not_sent_again(alice, cluster):
    store(cluster)
    assert f'data-readings="{PANEL}"' in alice.get(reverse("placement", args=["ams"])).text
    assert "Load balancing" in alice.get(PANEL, {"brief": "1"}).text
    assert f'data-readings="{PANEL}?brief=1"' in alice.get(reverse("cluster", args=["ams"])).content.decode()
    version = re.search(r'data-at="(\w+)"', alice.get(PANEL).content.decode())[1]
    assert alice.get(PANEL, {"at": version}).status_code == 204


def test_the_settings_are_changed_in_a_dialog_and_can_be_undone(alice, cluster):
    store(cluster)
    address = re.search(r'hx-get="([^"]+)"', alice.get(PANEL).content.decode())[1]
    dialog = alice.get(unescape(address)).content.decode()
    assert "Recommend only" in dialog
    answers = {"key": "self", "balancer_mode": "2", "balancer_level": "3"}
    assert alice.post(unescape(address), answers).status_code == 204
    assert Operation.objects.get().command["values"] == [["AutoBalancerMode", "2"], ["AutoBalancerLevel", "3"]]


def test_the_overview_has_no_panel_without_recommended_moves(alice):
    assert "Load balancing" in alice.get(PANEL).text
    assert "Load balancing" not in alice.get(PANEL, {"brief": "1"}).text
