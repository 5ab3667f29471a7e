"""The changes that are tried against each obstacle, the smallest first. Each is made on a copy."""

from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass, replace
from functools import partial

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.rehearsals.machines import Machines
from clustermgr.rehearsals.domain.cases import serving_nodes, witness_kind
from clustermgr.rehearsals.domain.results import Obstacle, Subject, SuggestedChange
from clusters.domain.affinity import AffinityRule, Strength
from clusters.domain.commands import AddNode, SetWitness
from clusters.domain.commands.quorum import present_settings
from clusters.domain.items import Disk
from clusters.domain.state import State
from clusters.domain.states import DiskState, DiskUse, Priority, WitnessKind

KEY = "rehearsal-change"
MEMORY_STEP_MB = 16 * 1024
MAX_VOLUMES_TRIED = 3


@dataclass(frozen=True, slots=True)
class Candidate:
    """A change, how it is made, and the details that a `Cure` names."""

    change: SuggestedChange
    make: Callable[[Engine], None]
    memory_mb: int = 0
    role: Subject | None = None
    volume: Subject | None = None
    nodes: int = 0


def candidates(obstacle: Obstacle, state: State, roles: Collection[str], missing_mb: int) -> Iterator[Candidate]:
    """Yield the changes for these roles. `missing_mb` is the memory that they need on each remaining node."""
    match obstacle:
        case Obstacle.QUORUM:
            yield from _for_quorum(state)
        case Obstacle.OWNERS:
            yield Candidate(SuggestedChange.ALLOW_OWNERS, partial(_allow_owners, roles))
        case Obstacle.RULES:
            yield Candidate(SuggestedChange.RELAX_RULES, partial(_relax_rules, roles))
        case Obstacle.NO_AUTO_START:
            yield Candidate(SuggestedChange.AUTO_START, partial(_start_automatically, roles))
        case Obstacle.MEMORY:
            least = max(-(-missing_mb // MEMORY_STEP_MB), 1) * MEMORY_STEP_MB
            for memory_mb in (least, 2 * least, 4 * least):
                yield Candidate(SuggestedChange.ADD_MEMORY, partial(_add_memory, memory_mb), memory_mb)


def moves(state: State, machines: Machines, role: Subject, volume: str) -> Iterator[Candidate]:
    """Yield the moves of a machine's disks to the other volumes with the most free space."""
    shared = (disk for disk in state.all(Disk) if disk.use is DiskUse.SHARED_VOLUME and disk.state is DiskState.ONLINE)
    others = sorted(
        (disk for disk in shared if disk.id != volume),
        key=lambda disk: ((disk.used_mb or 0) - (disk.capacity_mb or 0), disk.name),
    )
    for disk in others[:MAX_VOLUMES_TRIED]:
        make = partial(Engine.submit, key=KEY, command=machines.move_storage(role.id, disk.id))
        yield Candidate(SuggestedChange.MOVE_STORAGE, make, role=role, volume=Subject(disk.id, disk.name))


def set_property(engine: Engine, name: str, value: str) -> None:
    """Change a property of the cluster, if its version has it."""
    properties = tuple((key, value if key == name else old) for key, old in engine.facts.cluster.properties)
    engine.change(engine.facts.cluster, properties=properties)


def _for_quorum(state: State) -> Iterator[Candidate]:
    if witness_kind(state) in (WitnessKind.NONE, WitnessKind.DISK):
        yield Candidate(SuggestedChange.WITNESS, _use_remote_witness)
    if not all(node.assigned_vote for node in state.nodes()):
        yield Candidate(SuggestedChange.VOTES, _give_votes)
    for count in (1, 2):
        yield Candidate(SuggestedChange.ADD_NODE, partial(_add_nodes, count), nodes=count)


def _use_remote_witness(engine: Engine) -> None:
    # Every version has a file share witness, and a cloud witness votes in the same way.
    engine.submit(KEY, SetWitness(WitnessKind.SHARE, share=r"\\third-site\witness"))


def _give_votes(engine: Engine) -> None:
    voters = tuple(node.id for node in engine.facts.nodes())
    engine.submit(KEY, replace(present_settings(engine.facts), voters=voters))


def _add_nodes(count: int, engine: Engine) -> None:
    """Add nodes like the largest one. They are at no site, so that they fail with none of them."""
    memory_mb = max(node.memory_mb or 0 for node in engine.facts.nodes())
    for number in range(count):
        engine.submit(f"{KEY}-{number}", AddNode(f"DRILL-NODE-{number}", memory_mb=memory_mb))


def _allow_owners(roles: Collection[str], engine: Engine) -> None:
    for role in roles:
        for resource in engine.facts.resources_of(role):
            engine.change(resource, possible_owners=None)


def _relax_rules(roles: Collection[str], engine: Engine) -> None:
    for rule in engine.facts.all(AffinityRule):
        if any(member in roles for member in rule.members):
            engine.change(rule, strength=Strength.PREFERRED)
    for role in map(engine.facts.role, roles):
        engine.change(role, apart_always=(), anti_affinity=(*role.anti_affinity, *role.apart_always))
    set_property(engine, "ClusterEnforcedAntiAffinity", "0")


def _start_automatically(roles: Collection[str], engine: Engine) -> None:
    for role in map(engine.facts.role, roles):
        engine.change(role, priority=Priority.LOW)


def _add_memory(memory_mb: int, engine: Engine) -> None:
    for node in serving_nodes(engine.facts):
        engine.change(node, memory_mb=node.memory_mb and node.memory_mb + memory_mb)
