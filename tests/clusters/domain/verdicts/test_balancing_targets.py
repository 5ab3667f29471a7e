"""Load balancing recommends only live migrations that the judge accepts."""

from dataclasses import replace

from clusters.domain.actions.definition import ActionContext
from clusters.domain.items import Interface, Network
from clusters.domain.placement.balancing import ProcessorUse, recommend
from clusters.domain.states import NetworkState
from tests.clusters.domain.verdicts.small_cluster import GB, MACHINE, NODES, WEB, cluster, outside
from vms.domain.balancing import movable

NAMES = [f"vm{number}" for number in range(7)]
FULL_NODE = [
    *(replace(WEB, id=name, name=name, status="running") for name in NAMES),
    *(replace(MACHINE, id=name, name=name, role=name) for name in NAMES),
]


def targets(*items):
    state = cluster(*FULL_NODE, *items)
    return {move.target for move in recommend(state, ProcessorUse({}, {}), movable(ActionContext(state)))}


def test_a_node_without_a_network_for_live_migrations_is_no_target():
    adapters = [Interface(f"fast@{name}", name, network="fast", node=name) for name in NODES]
    network = [Network("fast", "fast", migration_rank=1), *adapters]
    assert "N2" in targets(*network)
    assert targets(*network, replace(adapters[1], state=NetworkState.FAILED)) == {"N3"}


def test_a_node_that_is_full_of_machines_which_are_no_roles_is_no_target():
    assert targets(outside("first", "N2", memory_mb=55 * GB), outside("second", "N3", memory_mb=55 * GB)) == set()
