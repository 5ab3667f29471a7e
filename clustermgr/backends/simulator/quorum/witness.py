"""The witness: whether it responds, how its loss changes the votes, and how it is replaced (Q07-Q09, Q15)."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.quorum import votes
from clustermgr.backends.simulator.quorum.services import members
from clusters.domain.commands import SetWitness
from clusters.domain.editing import quorum_settings
from clusters.domain.items import Disk, Witness
from clusters.domain.keys import Key
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.pools.items import PhysicalDisk
from clusters.domain.states import DiskUse, WitnessKind, WitnessState

HEALTH_CHECK_MS = 5_000
EVENTS = {WitnessKind.DISK: 1558, WitnessKind.SHARE: 1562, WitnessKind.CLOUD: 1568}
NAMES = {WitnessKind.DISK: "Disk witness", WitnessKind.SHARE: "File share witness", WitnessKind.CLOUD: "Cloud witness"}


def check_soon(engine: Engine) -> None:
    """Check the witness at the cluster's next health check, because its state may have changed."""
    witness = engine.facts.find(Witness, "witness")
    has_changed = witness is not None and _real_state(engine, witness) is not witness.state
    if has_changed and not engine.timeline.is_running("witness"):
        engine.after(HEALTH_CHECK_MS, "witness", "witness-noticed")


def health_checked(engine: Engine) -> None:
    """Timer: the health check has checked the witness; adjust the votes (Q09)."""
    witness = engine.facts.find(Witness, "witness")
    if witness is None or not engine.facts.cluster.has_quorum:
        return
    if engine.silent:  # first the members that send no heartbeats are removed, then the votes are adjusted
        engine.after(HEALTH_CHECK_MS, "witness", "witness-noticed")
        return
    state = _real_state(engine, witness)
    if state is witness.state:
        return
    with engine.caused_by(ChangeReason(Cause.CLUSTER, say("witness-state"))):
        engine.change(witness, state=state, checked_at=engine.moment())
        if state is WitnessState.FAILED:
            engine.log(EVENTS[witness.type], Key("witness", "witness"), engine.facts.cluster.current_host)
        votes.membership_changed(engine)
    engine.after(0, "sense", "sense")
    _check_pools(engine)


def _check_pools(engine: Engine) -> None:
    """Count the votes of pools again, because the witness breaks their ties."""
    if engine.facts.all(PhysicalDisk):
        engine.after(0, "pools", "pools-checked")


def cluster_stopped(engine: Engine) -> None:
    """Show the witness as stopped together with the cluster."""
    if witness := engine.facts.find(Witness, "witness"):
        engine.change(witness, state=WitnessState.OFFLINE)


@handles(SetWitness)
def set_witness(engine: Engine, key: str, command: SetWitness) -> None:
    """Change the quorum settings; roles stay online."""
    if refused := _refusal(engine, command):
        engine.finish(key, refused)
        return
    with engine.caused_by(ChangeReason(Cause.USER, NOTHING, key)):
        _set_votes(engine, command)
        install(engine, WitnessKind(command.type), command.disk, command.share or command.account, command.disk_only)
        votes.adjust(engine)
    engine.finish(key)
    check_soon(engine)
    _check_pools(engine)


def _refusal(engine: Engine, command: SetWitness) -> Message:
    """Return why the settings cannot be changed now: the cluster must have quorum, and keep it."""
    if refused := quorum_settings.invalid(engine.facts, command):
        return refused
    if not engine.facts.cluster.has_quorum:
        return say("no-quorum")
    return votes.refusal(engine, quorum_settings.votes_after(votes.present_votes(engine), command), command.disk)


def _set_votes(engine: Engine, command: SetWitness) -> None:
    """Store which nodes may vote, and whether the cluster adjusts the votes."""
    for node in engine.facts.nodes() if command.voters is not None else ():
        engine.change(node, assigned_vote=int(node.id in (command.voters or ())))
    cluster = engine.facts.cluster
    if command.dynamic is not None and command.dynamic is not cluster.dynamic_quorum:
        properties = dict(cluster.properties) | {"DynamicQuorum": str(int(command.dynamic))}
        engine.change(cluster, dynamic_quorum=command.dynamic, properties=tuple(properties.items()))


def install(engine: Engine, kind: WitnessKind, disk: str = "", place: str = "", disk_only: bool = False) -> None:
    """Replace the witness. `place` is the path of its file share, or its storage account."""
    old = engine.facts.find(Witness, "witness")
    # Released first, because the new witness may use the same disk.
    if old is not None and (old_disk := engine.facts.find(Disk, old.disk)):
        engine.change(old_disk, use=DiskUse.AVAILABLE)
    if old is not None and kind is WitnessKind.NONE:
        engine.remove(Key("witness", "witness"))
    if kind is not WitnessKind.NONE:
        engine.put(Witness("witness", place or NAMES[kind], kind, WitnessState.ONLINE, 0, disk, engine.moment()))
    if new_disk := engine.facts.find(Disk, disk):
        # It becomes one of the core resources, which stay together.
        host = engine.facts.cluster.current_host
        owner = host if host and engine.world.reaches(host, disk) else new_disk.owner
        engine.change(new_disk, use=DiskUse.WITNESS, owner=owner)
    model = quorum_settings.model_for(engine.facts.cluster.dynamic_quorum, kind, disk_only)
    engine.change(engine.facts.cluster, quorum_model=model)


def _real_state(engine: Engine, witness: Witness) -> WitnessState:
    reached = engine.world.witness_reachable
    if reached and witness.disk:
        reached = any(engine.world.reaches(node, witness.disk) for node in members(engine))
    return WitnessState.ONLINE if reached else WitnessState.FAILED
