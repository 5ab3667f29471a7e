"""Two users edit the same object: the later one does not overwrite values that he has not seen."""

import html
import re
from dataclasses import replace
from typing import Any

import pytest
from django.test import Client

from clusters.domain.items import ClusterInfo, Role
from clusters.ledger import snapshots
from clusters.models import Cluster, Operation
from tests.support import sample_cluster

FAILOVER = "/clusters/ams/do/set-failover?kind=role&key=dc-02"
OWNERS = "/clusters/ams/do/set-preferred-owners?kind=role&key=dc-02"
PROPERTY = "/clusters/ams/do/set-cluster?kind=cluster&key=self"


def _fields(page: str) -> dict[str, list[str]]:
    """Return what a browser would send for the dialog."""
    sent: dict[str, list[str]] = {}
    for field in re.findall(r"<input[^>]*>", page):
        attributes = dict(re.findall(r'(\w+)="([^"]*)"', field))
        is_sent = attributes.get("type") not in ("checkbox", "radio") or field.endswith(" checked>")
        if is_sent and "name" in attributes:
            sent.setdefault(attributes["name"], []).append(html.unescape(attributes.get("value", "")))
    return sent


def _dialog(browser: Client, address: str) -> dict[str, list[str]]:
    return _fields(browser.get(address).content.decode())


def _change_role(cluster: Cluster, **values: Any) -> None:
    """Change the role, as another user would."""
    role = snapshots.current(cluster.pk).state.find(Role, "dc-02")
    assert role
    sample_cluster.store(cluster, instead=(replace(role, **values),))


def _values() -> dict[str, str]:
    return dict(Operation.objects.get().command["values"])


@pytest.fixture
def period(alice: Client, cluster: Cluster) -> dict[str, list[str]]:
    """Alice's dialog shows 6 hours; another user has stored 12."""
    _change_role(cluster, failover_period_h=6)
    sent = _dialog(alice, FAILOVER)
    _change_role(cluster, failover_period_h=12)
    return sent


def test_a_conflict_shows_both_values_and_changes_nothing(alice: Client, period: dict[str, list[str]]) -> None:
    answer = alice.post(FAILOVER, period)
    assert answer.status_code == 422
    page = answer.content.decode()
    assert "Keep the stored value: 12" in page
    assert "Use your value: 6" in page
    assert not Operation.objects.exists()


@pytest.mark.parametrize(("chosen", "hours"), [("stored", "12"), ("own", "6")])
def test_the_chosen_value_is_requested(alice: Client, period: dict[str, list[str]], chosen: str, hours: str) -> None:
    again = _fields(alice.post(FAILOVER, period).content.decode())
    assert alice.post(FAILOVER, {**again, "chosen-failover_period_h": chosen}).status_code == 204
    assert _values()["failover_period_h"] == hours


def test_a_value_that_changes_again_is_another_conflict(
    alice: Client, cluster: Cluster, period: dict[str, list[str]]
) -> None:
    fields = _fields(alice.post(FAILOVER, period).content.decode())
    _change_role(cluster, failover_period_h=24)
    answer = alice.post(FAILOVER, {**fields, "chosen-failover_period_h": "stored"})
    assert "Keep the stored value: 24" in answer.content.decode()


def test_values_that_nobody_else_changed_are_requested_immediately(alice: Client, cluster: Cluster) -> None:
    sent = _dialog(alice, FAILOVER)
    _change_role(cluster, information="looks different now")
    assert alice.post(FAILOVER, {**sent, "failover_period_h": "9"}).status_code == 204


def test_the_same_value_is_no_conflict(alice: Client, period: dict[str, list[str]]) -> None:
    assert alice.post(FAILOVER, {**period, "failover_period_h": "12"}).status_code == 204


def test_only_the_selected_cluster_property_can_conflict(alice: Client, cluster: Cluster) -> None:
    sent = _dialog(alice, PROPERTY)
    info = snapshots.current(cluster.pk).state.cluster
    (first, _old), (second, same), *_others = info.properties
    changed = tuple((name, "7" if name == first else value) for name, value in info.properties)
    sample_cluster.store(cluster, instead=(replace(info, properties=changed),))
    assert isinstance(info, ClusterInfo)
    answer = alice.post(PROPERTY, {**sent, "property": first, "value": "1"})
    assert f"Stored now: {first}: 7." in answer.content.decode()
    assert alice.post(PROPERTY, {**sent, "property": second, "value": same}).status_code == 204


def test_preferred_owners_keep_their_order(alice: Client, cluster: Cluster) -> None:
    sent = {**_dialog(alice, OWNERS), "preferred_owners": ["ams-hv06", "ams-hv02"]}
    assert alice.post(OWNERS, sent).status_code == 204
    assert _values()["preferred_owners"] == "ams-hv06,ams-hv02"
    _change_role(cluster, preferred_owners=("ams-hv06", "ams-hv02"))
    assert _dialog(alice, OWNERS)["preferred_owners"] == ["ams-hv06", "ams-hv02"]


def test_preferred_owners_can_be_ordered_without_javascript(alice: Client) -> None:
    sent = {**_dialog(alice, OWNERS), "preferred_owners": ["ams-hv02", "ams-hv06"]}
    moved = _fields(alice.post(OWNERS, {**sent, "up": "ams-hv06"}).content.decode())
    assert moved["preferred_owners"] == ["ams-hv06", "ams-hv02"]
    moved = _fields(alice.post(OWNERS, {**moved, "down": "ams-hv06"}).content.decode())
    assert moved["preferred_owners"] == ["ams-hv02", "ams-hv06"]
    assert not Operation.objects.exists()


def test_the_chosen_node_has_the_focus_unless_the_action_interrupts_service(alice: Client) -> None:
    live = alice.get("/clusters/ams/do/live-migrate?kind=role&key=dc-02&target=ams-hv02").content.decode()
    quick = alice.get("/clusters/ams/do/quick-migrate?kind=role&key=dc-02&target=ams-hv02").content.decode()
    assert re.search(r'value="ams-hv02" checked autofocus', live)
    assert "data-close autofocus" not in live
    assert "data-close autofocus" in quick
