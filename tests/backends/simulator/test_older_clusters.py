"""Simulated clusters that an earlier version stored open with what is new, and only once."""

from clustermgr.backends.simulator.backend import Saved, recover
from clustermgr.backends.simulator.cluster.older_clusters import COMPLETE
from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clusters.domain.keys import Key
from clusters.domain.unclustered_disks import UnclusteredDisk
from tests.backends.simulator.random_commands import cluster


def opened(engine: Engine) -> Engine:
    return recover(Saved(checkpoint.save(engine)), cluster, VIRTUAL_MACHINES, engine.zone)


def test_an_older_cluster_gets_an_address_and_disks_to_add() -> None:
    older = cluster()
    for disk in older.facts.all(UnclusteredDisk):
        older.remove(Key(disk.kind, disk.id))
    older.change(older.facts.cluster, address="")
    del older.memo[COMPLETE]
    engine = opened(older)
    assert engine.facts.cluster.address == "10.1.0.200"
    assert engine.state().all(UnclusteredDisk)
    assert engine.journal.count == older.journal.count  # the numbers of later events stay the same


def test_removed_disks_do_not_return_at_the_next_start() -> None:
    engine = cluster()
    for disk in engine.facts.all(UnclusteredDisk):
        engine.remove(Key(disk.kind, disk.id))
    assert not opened(engine).state().all(UnclusteredDisk)
