"""The inventory for Ansible: its groups and variables, and names that must not confuse Ansible."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from clusters.operations import services
from tests.support import sample_cluster
from tests.support.sample_cluster import machine
from vms.domain.items import VirtualMachine


def hosts(client, **query):
    return client.get("inventory", **query).json()["_meta"]["hostvars"]


def test_a_machine_has_its_groups_and_variables(reader, cluster):
    shop = machine("Shop", "ams-hv01", tags=("web-1", "web 1"), ip_addresses=("192.0.2.7", "2001:db8::7"))
    sample_cluster.store(cluster, instead=tuple(shop))
    found = reader.get("inventory").json()
    variables = found.pop("_meta")["hostvars"]
    groups = {group for group, members in found.items() if "Shop" in members["hosts"]}
    assert groups == {"machines", "cluster_ams", "node_AMS_HV01", "power_running", "tag_web_1"}
    assert found["tag_web_1"]["hosts"] == ["Shop"]
    assert (variables["Shop"]["ansible_host"], variables["Shop"]["console_node"]) == ("192.0.2.7", "AMS-HV01")
    assert "ansible_host" not in variables["DC-01"]
    assert set(variables) == set(found["machines"]["hosts"])


def test_an_old_state_puts_no_machine_into_the_group_of_a_node_or_power_state(reader, monkeypatch):
    monkeypatch.setattr("clusters.api.reading.moments.has_current_data", lambda source, now: False)
    found = reader.get("inventory").json()
    assert found["_meta"]["hostvars"]["DC-01"]["console_stale"]
    assert "DC-01" in found["cluster_ams"]["hosts"]
    assert not [group for group in found if group.startswith(("node_", "power_"))]


def test_nodes_are_added_on_request(reader):
    found = reader.get("inventory", nodes="yes").json()
    assert found["cluster_nodes"] == found["nodes_ams"] == {"hosts": [node.upper() for node in sample_cluster.NODES]}
    assert found["_meta"]["hostvars"]["AMS-HV01"]["console_kind"] == "node"


def test_names_are_unique_and_mean_nothing_to_ansible(reader, cluster):
    names = ("LocalHost", "127.0.0.1", "all", "machines", "-oProxy {{ 1 }}", "Twin", "Twin", "all_ams")
    sample_cluster.store(cluster, instead=tuple(VirtualMachine(f"{n}", name, "") for n, name in enumerate(names)))
    found = hosts(reader)
    assert list(found)[: len(names)] == [
        "LocalHost_ams", "127.0.0.1_ams", "all_ams_", "machines_ams", "_oProxy____1___", "Twin_ams_5", "Twin_ams_6",
        "all_ams",
    ]  # fmt: skip
    assert found["_oProxy____1___"]["console_name"] == {"__ansible_unsafe": "-oProxy {{ 1 }}"}


@pytest.mark.slow
def test_only_readable_clusters_are_listed_without_more_queries(reader, superuser):
    def queries():
        hosts(superuser)
        with CaptureQueriesContext(connection) as captured:
            hosts(superuser)
        return len([query for query in captured if query["sql"].startswith("SELECT")])

    for_one = queries()
    sample_cluster.store(services.add_cluster("berlin", "Berlin", "simulator"))
    assert queries() == for_one
    assert {"DC-01_ams", "DC-01_berlin"} <= set(hosts(superuser))
    assert hosts(reader) == hosts(superuser, cluster="ams")
    assert reader.get("inventory", cluster=["ams", "berlin"]).status_code == 404


def test_an_unchanged_inventory_is_not_sent_again(reader, cluster):
    known = {"If-None-Match": reader.get("inventory")["ETag"]}
    assert reader.get("inventory", known).status_code == 304
    sample_cluster.store(cluster, without=("dc-01",))
    assert "DC-01" not in reader.get("inventory", known).json()["machines"]["hosts"]
