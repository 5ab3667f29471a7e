import pytest
from django.contrib.auth.models import User
from django.test import Client

from clusters.domain.items import Node, Role
from clusters.domain.state import State
from clusters.domain.states import NodeState
from clusters.models import Cluster, LogEntry
from clusters.presenters.lists import listing
from clusters.presenters.lists.sorted_objects import sort_objects
from clusters.presenters.lists.specification import ListSpec, parse_spec
from vms.models import VirtualMachine


def found(kind: str, query: str, *items: Role | Node) -> set[str]:
    spec = ListSpec(kind, query=query, sort="name")
    return set(sort_objects(spec, State.of(items)).keys(spec))


@pytest.mark.parametrize("query", ["app prod", "prod app", " PROD  app "])
def test_words_match_in_any_order(query: str) -> None:
    roles = [Role(name, name) for name in ("APP-PROD-01", "APP-TEST-01", "SQL-PROD-01")]
    assert found("role", query, *roles) == {"APP-PROD-01"}


@pytest.mark.parametrize("query", ["off", "Uit"])
def test_a_role_is_found_by_its_state_in_each_language(query: str) -> None:
    assert found("role", query, Role("a", "a", status="off"), Role("b", "b", status="running")) == {"a"}


@pytest.mark.parametrize("query", ["Shop", "shop prod", "production off"])
def test_a_role_is_found_by_its_tags(query: str) -> None:
    tagged = Role("a", "a", status="off", tags=("Shop", "Production"))
    assert found("role", query, tagged, Role("b", "b", status="off", tags=("mail", "test"))) == {"a"}


@pytest.mark.parametrize("query", ["paused", "gepauzeerd", "paused n1"])
def test_a_paused_node_is_found_though_it_is_up(query: str) -> None:
    assert found("node", query, Node("n1", "N1", NodeState.UP, paused=True), Node("n2", "N2")) == {"n1"}


def test_sorting_by_state_groups_equal_states() -> None:
    states = {"a": "running", "b": "off", "c": "running", "d": "saved", "e": "off", "f": "online"}
    spec = ListSpec("role", sort="status")
    order = sort_objects(spec, State.of(Role(name, name, status=status) for name, status in states.items())).keys(spec)
    assert order == ("a", "c", "f", "b", "e", "d")


@pytest.mark.parametrize("query", ["removed membership", "membership removed"])
def test_events_are_found_by_their_description(cluster: Cluster, query: str) -> None:
    described = listing.find(cluster, parse_spec("event", {"q": query}))
    assert described.matching == 1


@pytest.mark.parametrize("query", ["Één", "Één knooppunt"])
def test_events_are_found_by_words_with_accents(cluster: Cluster, query: str) -> None:
    entry = LogEntry.objects.filter(cluster=cluster).first()
    LogEntry.objects.filter(pk=entry.pk).update(text="Één knooppunt is uitgevallen")
    assert listing.find(cluster, parse_spec("event", {"q": query})).keys == (str(entry.pk),)


def test_the_administration_finds_machines_by_name_and_not_by_disk(client: Client, cluster: Cluster) -> None:
    client.force_login(User.objects.create_superuser("root"))
    VirtualMachine.objects.filter(key="mon-01").update(disk="CSV-PROD-01")
    page = client.get("/admin/vms/virtualmachine/?q=PROD").content.decode()
    assert "APP-PROD-01" in page
    assert "MON-01" not in page
