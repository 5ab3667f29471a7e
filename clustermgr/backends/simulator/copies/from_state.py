"""Creates a simulated cluster from the observed state of any cluster."""

from collections.abc import Iterator
from datetime import UTC, datetime, tzinfo
from random import Random

from clustermgr.backends.simulator.cluster.older_clusters import COMPLETE
from clustermgr.backends.simulator.copies import changes, faults, networks, nodes, pools, roles, storage
from clustermgr.backends.simulator.engine.engine import Engine, Tables
from clustermgr.backends.simulator.engine.facts import Facts
from clustermgr.backends.simulator.quorum.witness import NAMES
from clustermgr.backends.simulator.storage import volumes
from clusters.domain.items import ClusterInfo, Item, Limits, Witness, key_of
from clusters.domain.state import State
from clusters.domain.states import WitnessKind
from clusters.domain.values.item_copies import updated
from clusters.domain.values.traits import Trait
from clusters.domain.versions.profiles import PROFILES
from clusters.domain.versions.windows_versions import windows_version

NEWEST = list(PROFILES.values())[-1]
NOT_COPIED = frozenset({ClusterInfo.kind, Limits.kind})


def engine_from_state(state: State, at: datetime, tables: Tables, zone: tzinfo = UTC) -> Engine:
    """Return a simulated cluster that continues from a state that was observed at that time. Objects keep their ids.

    Power, links and paths are derived from the states of the objects, and changes in progress continue. Unknown memory
    stays unknown, and refuses no role. Raises ValueError for a state without nodes.
    """
    engine = Engine(tables, at, Facts(_items(simulated_state(state))), Random(0), memo={COMPLETE: True}, zone=zone)
    nodes.adopt(engine)
    networks.adopt(engine)
    storage.adopt(engine)
    pools.adopt(engine)
    roles.adopt(engine)
    for adopt in tables.on_copy:
        adopt(engine)
    nodes.complete(engine)
    volumes.refresh(engine)
    changes.resume(engine)
    faults.adopt(engine)
    engine.facts.dirty.clear()
    engine.journal.forget(engine.journal.count)
    return engine


def simulated_state(state: State) -> State:
    """Return the state with a version and a witness that the simulator has. Raises ValueError without nodes."""
    if not state.nodes():
        raise ValueError("a cluster has at least one node")
    devices = (witness for witness in state.all(Witness) if witness.type is WitnessKind.DEVICE)
    items: list[Item] = [_simulated(state.cluster), *(updated(device, type=WitnessKind.SHARE) for device in devices)]
    if needs_one_of_two_nodes(state):
        info = _simulated(state.cluster)
        items[0] = updated(info, votes=3, votes_needed=2, votes_present=info.votes_present + 1)
        items.append(Witness("witness", NAMES[WitnessKind.SHARE], WitnessKind.SHARE, vote=1))
    return state.with_changes((key_of(item), item) for item in items)


def needs_one_of_two_nodes(state: State) -> bool:
    """Return whether either of two nodes has quorum alone, as with `two_node` of corosync. Windows needs a witness."""
    info = state.cluster
    has_witness = any(witness.type is not WitnessKind.NONE for witness in state.all(Witness))
    return (info.votes, info.votes_needed) == (2, 1) and not has_witness and windows_version(info) is None


def _items(state: State) -> Iterator[Item]:
    yield state.cluster
    for kind, items in state.kinds.items():
        if kind not in NOT_COPIED:
            yield from items.values()


def _simulated(info: ClusterInfo) -> ClusterInfo:
    """Return the cluster with the version whose rules it follows. Other clusters than Windows get the newest one."""
    version = windows_version(info)
    properties = info.properties if version else _nearest_properties(info)
    return updated(
        info, profile=(version or NEWEST).name, properties=properties, traits=(Trait.SIMULATED,), alive=False,
        read_only_properties=(),
    )  # fmt: skip


def _nearest_properties(info: ClusterInfo) -> tuple[tuple[str, str], ...]:
    """Return the properties for a cluster that is not Windows: it neither isolates nodes nor balances by itself."""
    usual = dict(NEWEST.properties)
    nearest = {"ResiliencyLevel": "0", "AutoBalancerMode": "0", "DynamicQuorum": str(int(info.dynamic_quorum))}
    return tuple((usual | nearest | {name: text for name, text in info.properties if name in usual}).items())
