"""Moves the disks of all virtual machines away from a volume of a simulated cluster, one machine after the other."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.engine.records import SimulatedJob
from clustermgr.backends.simulator.machines import storage_migration
from clustermgr.backends.simulator.machines.backup_guard import CHECK_MS, MAX_WAIT_MS
from clustermgr.backends.simulator.roles import role_commands
from clusters.domain.actions import conditions as when
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import Phase
from clusters.domain.placement import backups
from vms.domain import sizing
from vms.domain.commands import EvacuateVolume
from vms.domain.items import VirtualMachine
from vms.domain.storage_plans import evacuation_plan
from vms.domain.volume_users import staying_outside
from vms.domain.volumes import machines_on, unread_machines

WORK = "evacuating"


@handles(EvacuateVolume)
def evacuate(engine: Engine, key: str, command: EvacuateVolume) -> None:
    """Begin with the first machine. A volume without machines needs no work."""
    reason = role_commands.first_refusal(engine, "disk", command.disk, when.has_quorum, when.disk_shared)
    if command.target == command.disk or (command.target and not _is_usable(engine, command.target)):
        reason = reason or say("volume-not-online", disk=command.target)
    if f"disk/{command.disk}" in engine.jobs:
        reason = reason or say("busy-evacuating")
    if reason:
        engine.finish(key, reason)
        return
    roles = [machine.role for machine in machines_on(engine.facts, command.disk)]
    unread = [machine.role for machine in unread_machines(engine.facts) if machine.role not in roles]  # in a copy
    job = SimulatedJob(key, WORK, volume=command.target, parts=roles, failed=unread, total=len(roles) + len(unread))
    job.began = engine.now
    engine.jobs[f"disk/{command.disk}"] = job
    advance(engine, command.disk)


def advance(engine: Engine, volume: str) -> None:
    """Timer: move the next machine that is not busy; the others are tried when their change has ended."""
    job = engine.jobs.get(f"disk/{volume}")
    if job is None or job.current:
        return
    is_late = engine.now - job.began >= MAX_WAIT_MS
    for role in list(job.parts):
        if backups.of_role(engine.facts, role) and not is_late:
            continue
        if engine.facts.find(VirtualMachine, role) and role_commands.busy(engine, role):
            continue
        if failure := _begin(engine, job, volume, role):
            job.failed.append(role)
            engine.report(job.task, Phase.RUNNING, failure)
        if f"role/{role}" in engine.jobs:
            job.current = role
            break
        job.parts.remove(role)
    done = job.total - len(job.parts) - len(job.failed)
    engine.report(job.task, Phase.RUNNING, say("evacuating", done=done, total=job.total), done / max(job.total, 1))
    if not job.current and (awaited := [role for part in job.parts for role in backups.of_role(engine.facts, part)]):
        engine.report(job.task, Phase.WAITING, backups.waiting_for(awaited), done / job.total)
        engine.after(CHECK_MS, f"evacuation:{volume}", "evacuation", volume)
    if not job.parts:
        del engine.jobs[f"disk/{volume}"]
        if job.failed:
            engine.finish(job.task, say("evacuation-incomplete", roles=",".join(job.failed)))
        else:
            engine.report(job.task, Phase.SUCCEEDED, staying_outside(engine.facts, volume))


def role_ended(engine: Engine, role: str, failure: Message) -> None:
    """Continue after the move of a machine, or after another change for which an evacuation waits."""
    for subject, job in engine.jobs.items():
        if job.work != WORK or role not in job.parts:
            continue
        if job.current == role:
            job.current = ""
            job.began = engine.now  # of the wait for backups
            job.parts.remove(role)
            job.failed += [role] if failure else []
        volume = subject.partition("/")[2]
        engine.after(0, f"evacuation:{volume}", "evacuation", volume)


def cancel(engine: Engine, key: str) -> None:
    """Cancel an evacuation. Machines that have moved stay on their new volume."""
    for subject, job in list(engine.jobs.items()):
        if job.task == key and job.work == WORK:
            del engine.jobs[subject]
            if job.current:
                storage_migration.end(engine, job.current, say("cancelled-by-user"), Phase.CANCELLED)
            engine.report(key, Phase.CANCELLED, say("cancelled-by-user"))


def _begin(engine: Engine, job: SimulatedJob, volume: str, role: str) -> Message:
    plan = evacuation_plan(engine.facts, volume, job.volume)
    move = next((move for move in plan if move.machine.role == role), None)
    if move is None:
        return NOTHING  # removed, or moved by a user meanwhile
    if roles := backups.of_role(engine.facts, role):
        return backups.waited_in_vain(roles)
    return move.refusal or storage_migration.begin(engine, "", role, move.target, move.disks)


def _is_usable(engine: Engine, volume: str) -> bool:
    return volume in {disk.id for disk in sizing.shared_volumes(engine.facts)}
