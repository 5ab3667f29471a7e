"""Remove-ClusterNode leaves the drives of the node in the pool, where they stay missing."""

from clusters.domain.actions.node_effects import evict_effects
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.pools.items import PhysicalDisk
from tests.clusters.domain.pools.pool_cluster import changed, pool_cluster, without

DEGRADES = say("evict-degrades-pool")
EMPTY_NODE = Key("node", "N4")


def test_evicting_a_node_without_roles_warns_of_the_pool():
    assert evict_effects(pool_cluster(), EMPTY_NODE)[0] == DEGRADES


def test_it_also_warns_while_the_disks_are_unread():
    assert DEGRADES in evict_effects(without(pool_cluster(), PhysicalDisk), EMPTY_NODE)


def test_a_pool_on_shared_enclosures_loses_no_disks():
    shared = changed(pool_cluster(), "self", properties=(("S2DEnabled", "0"),))
    assert DEGRADES not in evict_effects(shared, EMPTY_NODE)
