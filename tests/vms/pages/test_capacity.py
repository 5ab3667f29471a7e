"""The page "Forecast"."""

import re
from dataclasses import replace

import pytest

from clusters.domain.items import Node
from clusters.domain.states import NodeState
from clusters.presenters.current_state import state_of
from tests.support import sample_cluster

PAGE = "/clusters/ams/capacity/"


def test_readers_see_whether_everything_keeps_running(bob):
    page = bob.get(PAGE).content.decode()
    assert "Does everything keep running?" in page
    assert 'value="ams-hv01"' in page


def test_the_answer_follows_the_entered_values(bob):
    full = bob.get(PAGE, {"count": "900", "memory": "100 GB"}, headers={"HX-Request": "true"})
    assert "<html" not in full.content.decode()
    assert "There is room for" in full.content.decode()
    assert full["HX-Replace-Url"] == f"{PAGE}?count=900&memory=100+GB"


def test_an_unchanged_answer_is_not_sent_again(bob):
    first = bob.get(PAGE, {"lost": "ams-hv01"}, headers={"HX-Request": "true"}).content.decode()
    version = first.partition('name="version" value="')[2].partition('"')[0]
    again = bob.get(PAGE, {"lost": "ams-hv01", "version": version}, headers={"HX-Request": "true"})
    assert again.status_code == 204


def test_wrong_values_are_named_at_their_field(bob):
    page = bob.get(PAGE, {"count": "-1", "memory": "much"}).content.decode()
    assert "greater than or equal to 0" in page
    assert "Enter an amount such as 8 GB." in page


def test_a_lost_majority_stops_everything(bob):
    nodes = [f"ams-hv0{number}" for number in range(1, 7)]
    page = bob.get(PAGE, {"lost": nodes}).content.decode()
    assert "The cluster loses quorum, and all roles stop." in page


def test_the_menu_of_the_cluster_opens_the_page(bob):
    assert f'"{PAGE}"' in bob.get("/clusters/ams/").content.decode()
    opened = bob.get(PAGE, headers={"HX-Request": "true", "HX-Target": "dialog"})
    assert opened["HX-Redirect"] == PAGE


@pytest.mark.slow
def test_a_memory_without_a_number_means_one_machine(bob):
    page = bob.get(PAGE, {"memory": "6000 GB", "count": ""}).content.decode()
    assert "There is no room for a new virtual machine." in page
    assert "Yes, everything keeps running." in bob.get(PAGE, {"count": "0", "memory": "6000 GB"}).content.decode()


def test_wrong_values_give_no_answer(bob):
    page = bob.get(PAGE, {"count": "many", "memory": "8 GB"}).content.decode()
    assert "Correct the values that are marked." in page
    assert "Yes, everything keeps running." not in page


def test_the_memory_of_a_node_that_accepts_no_roles_names_its_state(bob, cluster):
    node = state_of(cluster).find(Node, "ams-hv03")
    sample_cluster.store(cluster, instead=(replace(node, state=NodeState.PAUSED, paused=True),))
    assert re.search(r"AMS-HV03.*?%, paused", bob.get(PAGE).content.decode(), re.DOTALL)


def test_the_answer_says_that_a_selected_node_is_gone(bob):
    assert "A selected node is no longer up." in bob.get(PAGE, {"lost": ["ams-hv01", "gone"]}).text


def test_the_planner_is_asked_once_for_a_single_node(alice):
    def asks(**query):
        return "/lost/ams-hv01" in alice.get(PAGE, {"lost": "ams-hv01", **query}, headers={"HX-Request": "true"}).text

    assert asks(detailed="")
    assert not asks(detailed="ams-hv01")
    assert not asks(count="2")
    assert not asks(lost=["ams-hv01", "ams-hv02"])
