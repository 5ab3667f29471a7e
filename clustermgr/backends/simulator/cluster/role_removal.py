"""Removes roles, and resources of roles. What is online goes offline first. Disks become available storage."""

from dataclasses import replace

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.engine.records import RoleChange, SimulatedJob
from clustermgr.backends.simulator.roles import dependent_facts, placing, role_changes, role_commands, status
from clustermgr.backends.simulator.roles.role_commands import by_user, first_refusal
from clustermgr.backends.simulator.storage import volumes
from clusters.domain.actions import conditions as when
from clusters.domain.affinity import AffinityRule
from clusters.domain.commands import RemoveResource, RemoveRole
from clusters.domain.editing import dependencies, role_removal
from clusters.domain.items import ActiveFault, Disk, GroupSet, Resource
from clusters.domain.keys import Key
from clusters.domain.log import Cause
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.states import DiskUse, ResourceState, RoleState

WORK = "removing"
OF_DISKS_AND_NODES = frozenset({
    *volumes.NOTES, "volume", "paths", "evacuation",
    "join", "joins-only", "isolation", "quarantine", "outsider", "boot", "flap", "drain", "drained",
})  # fmt: skip
"""How the timers and notes of disks and nodes begin, which can have the name of a removed role."""
STOPPED = frozenset({ResourceState.OFFLINE, ResourceState.FAILED})


@handles(RemoveRole, RemoveResource)
def remove(engine: Engine, key: str, command: RemoveRole | RemoveResource) -> None:
    """Take the role or the resource offline, and remove it. The task ends when it is gone."""
    resource = engine.facts.find(Resource, command.resource) if isinstance(command, RemoveResource) else None
    role = resource.role if resource else command.subject.id
    reason = role_removal.refusal(engine.facts, command) or first_refusal(engine, "role", role, when.has_quorum)
    if reason := reason or role_commands.busy(engine, role):
        engine.finish(key, reason)
        return
    engine.jobs[f"role/{role}"] = SimulatedJob(key, WORK, current=resource.id if resource else "")
    if all(part.state in STOPPED for part in ([resource] if resource else engine.facts.resources_of(role))):
        continue_removal(engine, role)
    elif resource:
        engine.wanted[resource.id] = False
        owner = engine.facts.role(role).owner
        role_changes.begin(engine, RoleChange(role, owner, by_user(key)), clears_failures=False)
    else:
        role_commands.take_role_offline(engine, engine.facts.role(role), by_user(key))


def role_ended(engine: Engine, role: str, failure: Message) -> None:
    """Continue when a change of the role has ended; not immediately, because its handlers still use the role."""
    job = engine.jobs.get(f"role/{role}")
    if job is not None and job.work == WORK:
        engine.after(0, f"removal:{role}", "removal", role)


def continue_removal(engine: Engine, role: str) -> None:
    """Timer: remove what has gone offline."""
    job = engine.jobs.get(f"role/{role}")
    if job is None or job.work != WORK or role in engine.role_changes:
        return
    del engine.jobs[f"role/{role}"]
    parts = [resource for resource in engine.facts.resources_of(role) if job.current in ("", resource.id)]
    if not engine.facts.cluster.has_quorum:
        engine.finish(job.task, say("no-quorum"))
    elif any(part.state not in STOPPED for part in parts):
        engine.finish(job.task, say("interrupted-by-operation", by=Cause.USER))
    else:
        with engine.caused_by(by_user(job.task)):
            if job.current:
                remove_resource(engine, parts[0])
            else:
                remove_role(engine, role)
        engine.finish(job.task)
        placing.reconsider(engine)
    engine.role_ended(role, NOTHING)


def remove_role(engine: Engine, role: str) -> None:
    """Remove a role with everything that the cluster knows of it."""
    resources = engine.facts.resources_of(role)
    names = {role, *(resource.id for resource in resources)}
    role_changes.abandon(engine, role, say("no-such-object"))
    for timer in [timer for timer in engine.timeline.timers if _belongs_to(timer, names)]:
        engine.timeline.stop(timer)
    for note in [note for note in engine.memo if _belongs_to(note, {role})]:
        del engine.memo[note]
    for resource in resources:
        _forget_resource(engine, resource)
    engine.waiting.discard(role)
    for records in (engine.reserved, engine.began, engine.online):
        records.pop(role, None)
    _remove_references(engine, role, names)
    left = engine.facts.role(role)
    dependent_facts.update(engine, left, replace(left, state=RoleState.OFFLINE))  # the cluster no longer counts it
    engine.remove(Key("role", role))


def _belongs_to(entry: str, names: set[str]) -> bool:
    """Return whether a timer or note is of a role or resource with one of these names."""
    what, _, name = entry.partition(":")
    return name in names and what not in OF_DISKS_AND_NODES


def remove_resource(engine: Engine, resource: Resource) -> None:
    """Remove a resource without which its role can continue. A disk returns to Available Storage."""
    for other in engine.facts.resources_of(resource.role):
        engine.put(dependencies.without_provider(other, resource.id))
    _forget_resource(engine, resource)
    _end_faults(engine, {resource.id})
    status.refresh(engine, resource.role)
    release_disk(engine, resource.id, resource.role)


def release_disk(engine: Engine, identity: str, role: str) -> None:
    """Return a disk to Available Storage, if there is one with this name and it belongs to the role."""
    disk = engine.facts.find(Disk, identity)
    if disk and disk.use is DiskUse.ROLE and disk.role == role:
        engine.change(disk, use=DiskUse.AVAILABLE, role="")
        volumes.refresh_disk(engine, identity)


def _forget_resource(engine: Engine, resource: Resource) -> None:
    for timer in ("resource", "restart", "retry"):
        engine.timeline.stop(f"{timer}:{resource.id}")
    engine.world.stop(engine.facts.role(resource.role).owner, resource.id)
    engine.wanted.pop(resource.id, None)
    engine.remove(Key(resource.kind, resource.id))


def _remove_references(engine: Engine, role: str, names: set[str]) -> None:
    _end_faults(engine, names)
    for group in engine.facts.all(GroupSet):
        if role in group.members:
            engine.change(group, members=tuple(member for member in group.members if member != role))
    for rule in engine.facts.all(AffinityRule):
        if role in rule.members:
            engine.change(rule, members=tuple(member for member in rule.members if member != role))
    for disk in engine.facts.all(Disk):
        release_disk(engine, disk.id, role)


def _end_faults(engine: Engine, names: set[str]) -> None:
    """End the faults of removed objects. Those of disks stay, because the disks do."""
    for fault in engine.facts.all(ActiveFault):
        if fault.target in names and engine.facts.find(Disk, fault.target) is None:
            engine.remove(Key(fault.kind, fault.id))
