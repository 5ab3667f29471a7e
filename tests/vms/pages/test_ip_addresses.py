"""Machines are found by their IP addresses and tags, and their pages show them."""

from dataclasses import replace

import pytest

from clusters.domain.items import Role
from clusters.domain.state import State
from clusters.presenters.lists.sorted_objects import sort_objects
from clusters.presenters.lists.specification import ListSpec
from clusters.presenters.pages.search_results import best_matches, candidate_hit, find_all
from tests.support import sample_cluster


@pytest.mark.parametrize(
    ("query", "names"),
    [("192.0.2.5", "a"), (" 192.0.2. ", "ab"), ("192.0. b", "b"), ("2001:DB8::1", "a"), ("db", ""), ("51", "")],
)
def test_the_filter_finds_roles_by_address(query, names):
    roles = Role("a", "a", ip_addresses=("192.0.2.5", "2001:db8::1")), Role("b", "b", ip_addresses=("192.0.2.51",))
    spec = ListSpec("role", query=query, sort="name")
    assert sort_objects(spec, State.of(roles)).keys(spec) == tuple(names)


def test_the_search_finds_a_machine_whose_page_shows_the_address(cluster, bob):
    items = [item for item in sample_cluster.items() if item.id == "mon-01" and item.kind in ("role", "vm")]
    sample_cluster.store(cluster, instead=tuple(replace(item, ip_addresses=("192.0.2.5",)) for item in items))
    [hit] = find_all([cluster], "192.0.2.5").hits
    assert (hit.name, hit.note) == ("MON-01", "192.0.2.5")
    assert [candidate_hit(found) for found in best_matches([cluster], "192.0.", ("role",), 5)] == [hit]
    assert "192.0.2.5" in bob.get(hit.href).content.decode()


def test_the_search_finds_a_machine_by_its_tag_once(cluster, bob):
    items = [item for item in sample_cluster.items() if item.id == "mon-01" and item.kind == "role"]
    sample_cluster.store(cluster, instead=tuple(replace(item, tags=("Finance", "mon")) for item in items))
    [hit] = find_all([cluster], "FINANCE").hits
    assert (hit.name, hit.note) == ("MON-01", "Tag Finance")
    assert [candidate_hit(found) for found in best_matches([cluster], "finance", ("role",), 5)] == [hit]
    assert [found.item.id for found in best_matches([cluster], "mon", ("role",), 5)].count("mon-01") == 1


def test_each_machine_of_a_group_is_found(cluster, bob):
    [role] = [item for item in sample_cluster.items() if item.id == "mon-01" and item.kind == "role"]
    sample_cluster.store(cluster, instead=(replace(role, machines=("grafana", "Loki")),))
    [hit] = find_all([cluster], "loki").hits
    assert (hit.name, hit.note) == ("MON-01", "grafana, Loki")
    assert "grafana, Loki" in bob.get(f"/clusters/{cluster.slug}/roles", {"q": "loki"}, follow=True).content.decode()
