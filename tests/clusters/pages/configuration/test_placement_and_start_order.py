"""The page "Placement and start order"."""

import html
import re
from dataclasses import replace

import pytest
from django.contrib.auth.models import User
from django.test import Client

from clusters.domain import codec
from clusters.domain.affinity import AffinityRule
from clusters.domain.commands import SetSite
from clusters.domain.editing.affinity_changes import rule_of
from clusters.domain.items import GroupSet, Node, Role
from clusters.ledger import snapshots
from clusters.models import Cluster, Operation
from clusters.operations import services
from tests.clusters.live.page_updates import update_page
from tests.clusters.live.simulated_browser import Browser
from tests.support import sample_cluster


def test_a_cluster_without_roles_has_the_page(admin_client: Client) -> None:
    services.add_cluster("new", "new", "simulator")
    assert admin_client.get("/clusters/new/placement/").status_code == 200


APART = {"rule_type": "different-nodes", "members": "dc-01, DC-02", "strength": "preferred"}
NEW_RULE = "/clusters/ams/do/add-affinity-rule?kind=cluster&key=self"


@pytest.mark.slow
def test_a_rule_is_created_and_its_state_shown(alice: Client, cluster: Cluster) -> None:
    assert alice.post(NEW_RULE, {**APART, "new_name": "DCs", "token": "a"}).status_code == 204
    command = codec.decode(Operation.objects.get().command)
    state = snapshots.current(cluster.pk).state
    rule = rule_of(command, state)
    sample_cluster.store(cluster, instead=(rule,))
    page = alice.get("/clusters/ams/placement/").content.decode().partition('id="rules"')[2]
    assert "DCs" in page
    assert "DC-01, DC-02" in page
    nodes = {role.owner for role in (state.find(Role, member) for member in rule.members) if role}
    assert ("Violated" in page) is (len(nodes) == 1)


@pytest.mark.slow
def test_an_unknown_role_is_named_in_the_dialog(alice: Client) -> None:
    answer = alice.post(NEW_RULE, {**APART, "members": "dc-01, dc-99", "new_name": "DCs"})
    assert "No role is called dc-99." in answer.content.decode()


@pytest.mark.slow
def test_a_rule_that_somebody_else_changed_is_not_overwritten(alice: Client, cluster: Cluster) -> None:
    rule = AffinityRule("DCs", "DCs", members=("dc-01", "dc-02"))
    sample_cluster.store(cluster, instead=(rule,))
    address = "/clusters/ams/do/set-affinity-rule?kind=rule&key=DCs"
    seen = dict(re.findall(r'name="(seen-\w+)" value="([^"]*)"', alice.get(address).content.decode()))
    assert seen == {"seen-rule_type": "different-nodes", "seen-members": "DC-01,DC-02", "seen-strength": "preferred"}
    sample_cluster.store(cluster, instead=(replace(rule, members=("dc-01", "ca-01")),))
    answer = alice.post(address, {**APART, **seen, "strength": "enforced"})
    assert "DC-01, CA-01" in answer.content.decode()
    assert not Operation.objects.exists()


def test_sets_are_shown_in_their_order_and_created(alice: Client, cluster: Cluster) -> None:
    apps = GroupSet("Apps", "Apps", ("dc-02",), ("Databases",))
    sample_cluster.store(cluster, instead=(apps, GroupSet("Databases", "Databases", ("dc-01",), (), "online", 60)))
    page = alice.get("/clusters/ams/placement/").content.decode().partition('id="start-sets"')[2]
    assert page.index("Databases") < page.index("Starts after Databases")
    assert "The next set starts 1 min after all roles are online." in page
    address = "/clusters/ams/do/add-start-set?kind=cluster&key=self"
    sent = {"new_name": "Web", "members": "ca-01", "providers": "apps", "trigger": "delay", "startup_delay_s": "2 min"}
    assert alice.post(address, sent).status_code == 204
    assert ["startup_delay_s", "120"] in Operation.objects.get().command["values"]


def test_the_site_of_a_node_is_changed(alice: Client) -> None:
    page = alice.get("/clusters/ams/placement/").content.decode().partition('id="sites"')[2]
    address = html.unescape(re.findall(r'hx-get="([^"]*set-site[^"]*)"', page)[0])
    assert alice.post(address, {"key": "ams-hv01", "site": " Utrecht "}).status_code == 204
    assert codec.decode(Operation.objects.get().command) == SetSite("ams-hv01", "Utrecht")


@pytest.mark.slow
def test_an_open_page_shows_new_rules_sets_and_sites(alice: Client, cluster: Cluster) -> None:
    browser = Browser(alice, "/clusters/ams/placement/")
    node = snapshots.current(cluster.pk).state.find(Node, "ams-hv01")
    assert node
    rule, group = AffinityRule("DCs", "DCs", members=("dc-01", "dc-02")), GroupSet("First", "First", ("dc-01",))
    sample_cluster.store(cluster, instead=(rule, group, replace(node, site="Utrecht")))
    update_page(browser, User.objects.get(username="alice"))
    assert browser.reloads == 0
    fresh = Browser(alice, browser.address)
    for region, text in (("rules", "DCs"), ("start-sets", "First"), ("sites", "Utrecht")):
        assert text in browser.text(region)
        assert browser.page.find(region) == fresh.page.find(region)
