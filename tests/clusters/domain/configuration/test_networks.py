"""Which networks the cluster still needs, which carry live migrations, and the metrics that it sets itself."""

from dataclasses import replace

import pytest

from clusters.domain.commands import SetMigrationNetworks, SetNetwork
from clusters.domain.editing.networks import automatic_metrics, refusal
from clusters.domain.items import Interface, Item, Network, Resource
from clusters.domain.migration_networks import migration_networks
from clusters.domain.placement.migration_networks import migration_refusal, without_migration_network
from clusters.domain.requests.undo import undo_command
from clusters.domain.states import NetworkState, NetworkUse
from tests.support.small_cluster import cluster
from tests.support.small_cluster import refusal as action_refusal
from vms.domain.actions.moves import target_refusal
from vms.domain.commands import LiveMigrate

LAN = Network("lan", "LAN", use=NetworkUse.CLUSTER_AND_CLIENT, metric=70_384)
FAST = Network("fast", "Fast", use=NetworkUse.CLUSTER_ONLY, migration_rank=2, metric=900, automatic_metric=False)
SLOW = Network("slow", "Slow", use=NetworkUse.CLUSTER_ONLY, migration_rank=1)
ISCSI = Network("iscsi", "iSCSI", use=NetworkUse.NONE)
ADDRESS = Resource("fs.ip", "IP", "fs", "ip-address")


def adapters(*networks: Network, down: tuple[str, ...] = ()) -> list[Item]:
    names = [f"{node}@{network.id}" for network in networks for node in ("N1", "N2", "N3")]
    return [
        Interface(name, name, *name.split("@"), NetworkState.FAILED if name in down else NetworkState.UP)
        for name in names
    ]


def connected(*networks: Network, down: tuple[str, ...] = (), more: tuple[Item, ...] = ()) -> list[Item]:
    return [*networks, *adapters(*networks, down=down), *more]


@pytest.mark.parametrize(
    ("items", "values", "code"),
    [
        (connected(LAN, FAST), {"use": "none"}, ""),
        (connected(LAN, ISCSI), {"use": "none"}, "last-cluster-network"),
        (connected(LAN, FAST, down=("N2@fast",)), {"use": "none"}, "only-network-between"),
        (connected(LAN, FAST, down=("N2@lan",)), {"use": "none"}, ""),
        (connected(LAN, FAST, more=(ADDRESS,)), {"use": "cluster"}, "last-client-network"),
        (connected(LAN, FAST), {"use": "cluster"}, ""),
        (connected(LAN, FAST), {"use": "clients"}, "not-a-value"),
        (connected(LAN, FAST), {"name": " fast "}, "network-name-in-use"),
        (connected(LAN, FAST), {"name": "lan"}, ""),
        (connected(LAN, FAST), {"name": " "}, "network-needs-name"),
        (connected(LAN, FAST), {"metric": "0"}, ""),
        (connected(LAN, FAST), {"metric": "-1"}, "metric-out-of-range"),
        (connected(LAN, FAST), {"subnet": "10.0.0.0/8"}, "no-such-property"),
        (connected(FAST), {"use": "none"}, "no-such-object"),
    ],
)
def test_a_network_that_is_still_needed_keeps_its_use(items: list[Item], values: dict[str, str], code: str) -> None:
    assert refusal(cluster(*items), SetNetwork("lan", tuple(values.items()))).code == code


def test_live_migrations_need_at_least_one_existing_network() -> None:
    state = cluster(*connected(LAN))
    codes = [refusal(state, SetMigrationNetworks(chosen)).code for chosen in ((), ("ghost",), ("lan",))]
    assert codes == ["migrations-need-network", "no-such-network", ""]


def test_networks_for_live_migration_are_in_the_chosen_order() -> None:
    assert migration_networks(cluster(LAN, FAST, SLOW, ISCSI)) == (SLOW, FAST)
    assert migration_networks(cluster(LAN, ISCSI)) == (LAN,)


def test_a_live_migration_is_refused_without_a_chosen_network_to_the_target() -> None:
    state = cluster(*connected(LAN, FAST, down=("N2@fast",)))
    assert migration_refusal(state, "N1", "N2").code == "no-migration-network-between"
    assert target_refusal(state, LiveMigrate("web", "N2")).code == "no-migration-network-between"
    assert not target_refusal(state, LiveMigrate("web", "N3"))
    assert without_migration_network(state) == {"N2"}
    assert not action_refusal("live-migrate", state, "role", "web")
    alone = cluster(*connected(LAN, FAST, down=("N1@fast",)))
    assert action_refusal("live-migrate", alone, "role", "web").code == "no-migration-network"


def test_clusters_that_report_no_order_do_not_refuse_live_migrations() -> None:
    state = cluster(*connected(LAN, down=("N1@lan",)))
    assert not migration_refusal(state, "N1", "N2")
    assert not action_refusal("live-migrate", state, "role", "web")


def test_fast_networks_without_clients_have_the_lowest_automatic_metric() -> None:
    networks = (LAN, replace(FAST, speed_mbit=10_000), SLOW, replace(SLOW, id="other"), ISCSI)
    assert automatic_metrics(networks) == {"lan": 70_384, "fast": 30_240, "slow": 30_385, "other": 30_384, "iscsi": 0}


def test_changes_of_networks_can_be_undone() -> None:
    state = cluster(LAN, FAST, SLOW)
    renamed = SetNetwork("lan", (("name", "Office"), ("use", "none"), ("metric", "5")))
    assert undo_command(renamed, state) == SetNetwork(
        "lan", (("name", "LAN"), ("use", "cluster-client"), ("metric", "0"))
    )
    assert undo_command(SetNetwork("fast", (("metric", "0"),)), state) == SetNetwork("fast", (("metric", "900"),))
    assert undo_command(SetMigrationNetworks(("lan",)), state) == SetMigrationNetworks(("slow", "fast"))
