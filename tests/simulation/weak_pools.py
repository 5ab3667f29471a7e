"""Small simulated clusters with Storage Spaces Direct, whose drives and nodes have had their troubles."""

from random import Random

from clusters.domain.commands import ClearFault, InjectFault, PauseNode, SetStorageMaintenance
from clusters.domain.faults import Fault, FaultType
from clusters.domain.pools.items import PhysicalDisk
from tests.simulation.weak_clusters import lost_witness, node_down, node_paused, nodes_in_service, settle, weakened

OF_TWO_NODES = ("two-way-mirror", "nested-mirror", "nested-mirror-accelerated-parity")
OF_THREE_NODES = ("two-way-mirror", "three-way-mirror", "three-way-mirror", "single-parity")
OF_MORE_NODES = (*OF_THREE_NODES, "three-way-mirror", "dual-parity", "mirror-accelerated-parity")


def weak_pool(seed):
    """Return the engine of a running cluster with up to two weaknesses."""
    chance = Random(seed)
    count = chance.randint(2, 5)
    layouts = {2: OF_TWO_NODES, 3: OF_THREE_NODES}.get(count, OF_MORE_NODES)
    profile, witness = chance.choice(["2019", "2025"]), chance.choice(["none", "share", "share", "share"])
    lines = [
        f"cluster profile={profile} nodes={count} memory=64g witness={witness} AutoBalancerMode=0",
        f"pool S2D drives={','.join(chance.choice('44448') for _ in range(count))} cache={chance.choice('02')}",
        *(f"csv vol{number} layout={chance.choice(layouts)}" for number in (1, 2)),
        *(f"vm m{node} on=N{node} csv=vol{chance.randint(1, 2)} memory=4g" for node in range(1, count + 1)),
    ]
    return weakened("\n".join(lines), chance.choices(WEAKNESSES, k=chance.randint(0, 2)), chance)


def pulled_drive(engine, chance):
    drive = chance.choice(sorted(drive.id for drive in engine.facts.all(PhysicalDisk)))
    engine.submit(f"pull-{drive}", InjectFault(Fault(FaultType.DRIVE, drive)))
    if chance.random() < 0.7:  # otherwise its data is soon on other drives
        engine.submit("endless", InjectFault(Fault(FaultType.ENDLESS_REPAIR)))
    engine.run_until(engine.now + 3_600_000)


def unfinished_repair(engine, chance):
    node = chance.choice(nodes_in_service(engine))
    engine.submit("endless", InjectFault(Fault(FaultType.ENDLESS_REPAIR)))
    engine.submit(f"off-{node}", InjectFault(Fault(FaultType.POWER, node)))
    settle(engine)
    engine.submit(f"on-{node}", ClearFault(FaultType.POWER, node))


def maintenance_mode(engine, chance):
    node = chance.choice(nodes_in_service(engine))
    if chance.random() < 0.5:
        engine.submit("halfway", InjectFault(Fault(FaultType.STORAGE_MAINTENANCE_FAILS, node)))
    engine.submit("before-mode", PauseNode(node))
    settle(engine)
    engine.submit("mode", SetStorageMaintenance(node, on=True))


WEAKNESSES = (pulled_drive, pulled_drive, unfinished_repair, maintenance_mode, lost_witness, node_down, node_paused)
