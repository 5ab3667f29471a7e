"""Users add a simulated cluster with a pool, and find its faults in the break panel."""

import asyncio

import pytest

from clustermgr.backends.simulator.machines import samples
from clustermgr.server.backend_table import simulated_clusters
from clusters.domain.actions import registry
from clusters.domain.actions.definition import Tier
from clusters.domain.commands import CLUSTER, PauseNode
from clusters.domain.keys import parse_key
from clusters.domain.pools.items import PoolVirtualDisk, StoragePool
from clusters.domain.pools.layouts import LAYOUTS, layout_name
from clusters.domain.pools.settling import settling
from clusters.models import Cluster
from clusters.operations import connections
from clusters.presenters.pages.break_panel import targets
from tests.backends.simulator.setups.comparing import AT
from tests.connections.wizard_client import WizardClient


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_the_wizard_adds_a_cluster_with_a_pool(admin_client):
    wizard = WizardClient(admin_client)
    wizard.answer("", backend="simulator")
    wizard.answer("name", name="Training")
    size = {"profile": "2019", "machines": "1", "pool": "dual-parity"}
    assert "This storage needs 4 to 16 nodes." in wizard.answer("size", **size, nodes="3").content.decode()
    wizard.answer("size", **size, nodes="4")
    state = asyncio.run(connections.connect(Cluster.objects.get()).observe("")).state
    assert {layout_name(volume) for volume in state.all(PoolVirtualDisk)} == {"dual-parity"}


def test_an_unknown_layout_in_the_options_names_the_known_ones():
    with pytest.raises(ValueError, match="must be one of two-way-mirror, "):
        simulated_clusters.size({"profile": "2025", "nodes": 4, "machines": 1, "pool": "yes"}, "lab")


@pytest.mark.parametrize("layout", LAYOUTS)
def test_a_new_pool_is_healthy_and_large_enough(layout):
    state = samples.sized(AT, "LAB", "2025", LAYOUTS[layout].min_nodes, 0, pool=layout).state()
    (pool,) = state.all(StoragePool)
    assert settling(state).is_settled
    assert pool.allocated_mb < pool.size_mb


def test_one_of_five_virtual_disks_stays_healthy_while_a_node_is_paused():
    engine = samples.rotterdam(AT)
    engine.submit("drain", PauseNode("RTD-HV02", drain=True))
    engine.run_until(300_000)
    assert [one.name for one in engine.facts.all(PoolVirtualDisk) if one.is_healthy] == ["ClusterPerformanceHistory"]


def test_the_break_panel_has_faults_of_pools_only_with_a_pool():
    def offered(state, key):
        return {entry.action.name for entry in registry.break_panel(state, [key], Tier.OPERATOR) if entry.accepts}

    state = samples.rotterdam(AT).state()
    drives = next(group for group in targets(state, "RTD-HV01") if group.label == "Physical disks")
    assert offered(state, parse_key(drives.options[0][0])) == {"break-drive"}
    assert "break-endless-repair" in offered(state, CLUSTER) - offered(samples.utrecht(AT).state(), CLUSTER)
