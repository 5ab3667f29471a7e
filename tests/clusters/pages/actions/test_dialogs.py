"""Dialogs begin with the current values, so that changing one setting changes no other."""

import html
import json
import re
from typing import Any

import pytest
from django.test import Client

from clusters.domain.items import ClusterInfo, Disk, Resource, Witness
from clusters.domain.keys import Key
from clusters.domain.states import WitnessKind
from clusters.domain.values.traits import Trait
from clusters.ledger import snapshots
from clusters.models import Cluster, Operation
from tests.support import sample_cluster
from vms.domain.items import OfflineAction, VirtualMachine


def _dialog(browser: Client, action: str, kind: str = "role", key: str = "dc-01") -> str:
    return browser.get(f"/clusters/ams/do/{action}?kind={kind}&key={key}").content.decode()


def _selected_values(page: str) -> list[str]:
    """Return the selected values."""
    fields = re.findall(r'name="(\w+)" value="([^"]*)" checked', page)
    return [name if value == "on" else value for name, value in fields]


def _machine(cluster: Cluster, **facts: Any) -> None:
    machine = VirtualMachine("dc-01", "DC-01", "dc-01", owner="ams-hv01", **facts)
    sample_cluster.store(cluster, instead=(machine,))


def test_the_current_offline_action_is_selected(alice: Client, cluster: Cluster) -> None:
    _machine(cluster, offline_action=OfflineAction.TURN_OFF)
    assert _selected_values(_dialog(alice, "set-offline-action")) == ["0"]


def test_the_current_monitoring_is_selected(alice: Client, cluster: Cluster) -> None:
    _machine(cluster, monitor_heartbeat=True, monitor_applications=False)
    assert _selected_values(_dialog(alice, "set-monitoring")) == ["monitor_heartbeat"]


def test_the_current_number_of_processors_is_filled_in(alice: Client, cluster: Cluster) -> None:
    _machine(cluster, cpus=6)
    assert 'name="cpus" value="6"' in _dialog(alice, "set-machine")


def test_the_current_witness_is_selected(alice: Client, cluster: Cluster) -> None:
    sample_cluster.store(cluster, instead=(Witness("witness", "Share", WitnessKind.SHARE),))
    assert _selected_values(_dialog(alice, "set-witness", "cluster", "self")) == [WitnessKind.SHARE.value]


def test_hours_name_the_time_zone_of_the_cluster(alice: Client, cluster: Cluster) -> None:  # P13
    Cluster.objects.update(time_zone="Asia/Tokyo")
    assert _dialog(alice, "set-failover").count("in the time zone Asia/Tokyo") == 2


def test_an_optional_field_is_not_required(alice: Client) -> None:
    dialog = _dialog(alice, "set-failover")
    field = dialog.partition('name="failback_from_h"')[2].partition(">")[0]
    assert "required" not in field


def test_without_a_list_of_possible_owners_all_nodes_are_selected(alice: Client, cluster: Cluster) -> None:
    resource = next(iter(snapshots.current(cluster.pk).state.all(Resource)))
    dialog = _dialog(alice, "set-possible-owners", "resource", resource.id)
    assert resource.possible_owners is None
    assert dialog.count('name="possible_owners"') == len(_selected_values(dialog)) > 1


def test_a_simulated_start_failure_applies_to_all_nodes_by_default(alice: Client, cluster: Cluster) -> None:
    resource = next(iter(snapshots.current(cluster.pk).state.all(Resource)))
    dialog = _dialog(alice, "break-start-fails", "resource", resource.id)
    assert "On all nodes" in dialog
    assert "Best possible node" not in dialog


def test_cluster_properties_are_listed_with_their_values(alice: Client, cluster: Cluster) -> None:
    properties = snapshots.current(cluster.pk).state.cluster.properties
    dialog = _dialog(alice, "set-cluster", "cluster", "self")
    assert [*properties]
    assert all(
        f'<option value="{name}"' in dialog and f"{name}: {value or '–'}" in dialog for name, value in properties
    )


def test_a_disk_cannot_be_moved_to_its_own_node(alice: Client) -> None:
    dialog = _dialog(alice, "move-disk", "disk", "csv-03")
    disk = snapshots.current(Cluster.objects.get().pk).state.get(Key("disk", "csv-03"))
    assert isinstance(disk, Disk)
    assert f'<option value="{disk.owner}"' not in dialog
    assert dialog.count("<option value=") == len(snapshots.current(Cluster.objects.get().pk).state.nodes()) - 1


def test_a_refused_action_gives_its_reason_once_and_no_forecast(alice: Client) -> None:
    dialog = _dialog(alice, "force-quorum", "node", "ams-hv01")
    assert dialog.count("The Cluster service is already running.") == 1
    assert "forecast-panel" not in dialog


def test_a_simulated_outside_change_begins_with_the_current_values(alice: Client, cluster: Cluster) -> None:
    _machine(cluster, memory_mb=4096, cpus=6)
    dialog = _dialog(alice, "change-outside")
    assert 'name="memory_mb" value="4096"' in dialog
    assert 'name="cpus" value="6"' in dialog


def test_evicting_a_node_says_how_it_can_return(alice: Client) -> None:
    dialog = _dialog(alice, "evict", "node", "ams-hv02")
    assert "you must add it to the cluster again" in dialog
    assert "until you start its Cluster service again" not in dialog


def _submit_invalid(browser: Client, action: str, kind: str, key: str, **answers: str) -> str:
    """Submit invalid values, and return the dialog that is shown again."""
    response = browser.post(f"/clusters/ams/do/{action}?kind={kind}", {"key": key, "token": "t", **answers})
    assert response.status_code == 422
    return html.unescape(response.content.decode())


def test_memory_may_be_given_in_gigabytes(alice: Client, cluster: Cluster) -> None:
    assert (
        alice.post("/clusters/ams/do/set-machine?kind=role", {"key": "dc-01", "memory_mb": "8 GB"}).status_code == 204
    )
    assert ["memory_mb", "8192"] in json.loads(json.dumps(Operation.objects.get().command))["values"]


@pytest.mark.parametrize("typed", ["8.192", "8,5", "much"])
def test_an_unclear_number_is_refused_with_an_example(alice: Client, typed: str) -> None:
    dialog = _submit_invalid(alice, "set-machine", "role", "dc-01", memory_mb=typed)
    assert "Memory (MB): enter a whole number, 32 or more" in dialog
    assert "8 GB" in dialog
    assert f'value="{typed}"' in dialog


def test_an_invalid_property_value_is_refused_with_its_range(alice: Client) -> None:
    dialog = _submit_invalid(alice, "set-cluster", "cluster", "self", property="SameSubnetThreshold", value="banana")
    assert "SameSubnetThreshold takes a whole number from 3 to 120, not “banana”." in dialog


def test_a_property_without_effect_is_marked(alice: Client, cluster: Cluster) -> None:
    properties = (("BlockCacheSize", "1024"), ("MoveTypeThreshold", "2000"))
    info = ClusterInfo("self", "hv-ams", "2025", properties=properties, traits=(Trait.SIMULATED,))
    sample_cluster.store(cluster, instead=(info,))
    assert "BlockCacheSize: 1024 (not simulated, no effect)<" in _dialog(alice, "set-cluster", "cluster", "self")
    page = alice.get("/clusters/ams/configuration/").content.decode()
    assert page.count("have no effect in a simulated cluster") == 1


def test_only_witnesses_of_the_version_are_offered(alice: Client, cluster: Cluster) -> None:
    offered = _dialog(alice, "set-witness", "cluster", "self")
    assert re.findall(r'name="type" value="(\w+)"', offered) == ["none", "disk", "share", "cloud"]
    sample_cluster.store(cluster, instead=(ClusterInfo("self", "hv-ams", "2008R2", traits=(Trait.SIMULATED,)),))
    offered = _dialog(alice, "set-witness", "cluster", "self")
    assert re.findall(r'name="type" value="(\w+)"', offered) == ["none", "disk", "share"]


@pytest.mark.slow_variants
@pytest.mark.parametrize("share", ["", "server", r"\\server"])
def test_a_file_share_witness_needs_a_path(alice: Client, share: str) -> None:
    dialog = _submit_invalid(alice, "set-witness", "cluster", "self", type="share", share=share)
    assert r"Path of the file share: enter the path of the file share, such as \\server\share." in dialog
