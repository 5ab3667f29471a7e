"""Clones a virtual machine that is off. Until the clone is a role, a failure or a cancellation removes it."""

from functools import partial
from uuid import NAMESPACE_OID, uuid5

from clustermgr.backends.pacemaker.libvirt import hosts, offline
from clustermgr.backends.pacemaker.libvirt.acting import actions, adding, clone_files
from clustermgr.backends.pacemaker.libvirt.acting.clone_files import Clone
from clustermgr.backends.pacemaker.libvirt.acting.definition_files import parsed
from clustermgr.backends.pacemaker.libvirt.acting.first_start import start_new
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Cancelled, Job
from clustermgr.backends.pacemaker.libvirt.acting.shared_files import delete_files, exists, text_of
from clustermgr.backends.pacemaker.libvirt.acting.volume_ties import add_ties, files_of
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster, require
from clustermgr.backends.pacemaker.libvirt.xml.hardware import read_hardware
from clusters.contract.backend import Refused, Unreachable
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from vms.domain.cloning import plan, refusals
from vms.domain.commands import CloneMachine, SetOfflineAction
from vms.domain.items import OfflineAction


async def clone_machine(command: CloneMachine, cluster: ManagedCluster, job: Job) -> Message:
    """Make the clone, or continue with it."""
    uuid = str(uuid5(NAMESPACE_OID, job.key))
    clone = await _find_begun(command, uuid, cluster, job)
    if clone is None and await _is_complete(command.machine, uuid, cluster):
        return NOTHING
    clone = clone or await _begin(command, uuid, cluster, job)
    try:
        if not _is_role(clone, cluster):
            await _add_or_remove(clone, cluster, job)
        return await _finish(clone, cluster, job)
    finally:
        cluster.offers.expire()


async def _find_begun(command: CloneMachine, uuid: str, cluster: ManagedCluster, job: Job) -> Clone | None:
    """A volume that may have the clone can stay offline for long. Users can end that wait, to free the original."""
    try:
        return await clone_files.find_begun(command, uuid, cluster)
    except Unreachable:
        if unread := [volume for volume in cluster.unmounted_volumes if command.volume in ("", volume)]:
            if job.is_cancelled.is_set():
                raise Cancelled(say("clone-volume-unread", disk=min(unread))) from None
            _allow_cancelling(job)
        raise


async def _is_complete(name: str, uuid: str, cluster: ManagedCluster) -> bool:
    """Return whether this operation has made the role already. Raises Refused if the name is that of another one."""
    role = cluster.view().cib.definitions.get(name)
    if role and uuid not in (await text_of(role.params.get("config", ""), cluster) or ""):
        raise Refused(say("name-used-in-cluster", name=name))
    return role is not None


async def _begin(command: CloneMachine, uuid: str, cluster: ManagedCluster, job: Job) -> Clone:
    _allow_cancelling(job)
    if command.role not in cluster.view().cib.definitions:
        require(refusals.original_refusal(cluster.state(), command.role))
    if refusals.refusal(cluster.state(), command):  # a console that has just started has not read the volumes yet
        await cluster.offers.finish()
        await _fresh_observation(job)
        require(refusals.refusal(cluster.state(), command))
    volume = plan.volume_for(cluster.state(), command)
    assert volume is not None
    return await clone_files.begin(command, uuid, volume.id, cluster)


async def _add_or_remove(clone: Clone, cluster: ManagedCluster, job: Job) -> None:
    """Make the clone a role. Otherwise remove it, and raise Refused or Cancelled."""
    try:
        _allow_cancelling(job)
        await clone_files.complete(clone, cluster, job)
        # A new role needs an answer from every node. The wait for one that is down is here, where users can cancel.
        await hosts.nodes_defining(cluster.transports, clone.command.machine)
        _allow_cancelling(job)
        await _add(clone, cluster, job)
    except (Refused, Cancelled) as ended:
        if await exists(clone.folder.definition, cluster):  # the role may exist although its answer was lost
            await _fresh_observation(job)
        if not _is_role(clone, cluster):
            raise type(ended)(await _remove(clone, ended.message, cluster, job)) from None


async def _remove(clone: Clone, why: Message, cluster: ManagedCluster, job: Job) -> Message:
    """Remove the clone, and return the result for users."""
    job.report(say("deleting-files"))
    reasons = [why or say("cancelled-by-user")]
    try:
        await clone_files.remove(clone, cluster)
    except Refused as refused:
        return say("clone-left", machine=clone.command.machine, reason=to_parameter([*reasons, refused.message]))
    return say("clone-removed", machine=clone.command.machine, reason=to_parameter(reasons))


async def _add(clone: Clone, cluster: ManagedCluster, job: Job) -> None:
    job.report(say("adding-role"))
    await adding.add(clone.folder.definition, cluster, job)


async def _finish(clone: Clone, cluster: ManagedCluster, job: Job) -> Message:
    """Give the role its settings, and start it."""
    name = clone.command.machine
    path = clone.folder.definition
    job.report(say("adding-role"))
    try:
        hardware = read_hardware(top := parsed(await text_of(path, cluster) or "", path))
        await add_ties(name, files_of(path, top, None, cluster), True, cluster, job)  # after an interruption
        await _set_offline_action(SetOfflineAction(name, OfflineAction(clone.mark.offline_action)), cluster, job)
    except Refused as refused:
        raise Refused(say("clone-left", machine=name, reason=to_parameter((refused.message,)))) from None
    lacks_settings = bool(hardware.nvram) and not await exists(hardware.nvram, cluster)
    failure = await _start(clone.command, cluster, job) if clone.command.start else NOTHING
    await delete_files([clone.folder.mark], cluster)
    if failure:
        raise Refused(say("created-not-started", machine=name, reason=to_parameter((failure,))))
    return say("clone-default-firmware", machine=name) if lacks_settings else NOTHING


async def _set_offline_action(command: SetOfflineAction, cluster: ManagedCluster, job: Job) -> None:
    role = offline.definition_of(command.role, cluster.view())
    if offline.has_choice(role) and offline.offline_action(role) is not command.action:
        await job.in_cluster("action", partial(actions.submit, command=command, cluster=cluster.pacemaker))


async def _start(command: CloneMachine, cluster: ManagedCluster, job: Job) -> Message:
    """Start the clone. Return why it has not started, or NOTHING."""
    try:
        await start_new(command.machine, cluster, job, node=command.node)
    except Refused as refused:
        return refused.message
    return NOTHING


def _is_role(clone: Clone, cluster: ManagedCluster) -> bool:
    role = cluster.view().cib.definitions.get(clone.command.machine)
    return role is not None and role.params.get("config") == clone.folder.definition


def _allow_cancelling(job: Job) -> None:
    """Raise Cancelled if a user has cancelled the job."""
    if job.is_cancelled.is_set():
        raise Cancelled
    job.report(job.task.message, job.task.progress, cancellable=True)


async def _fresh_observation(job: Job) -> None:
    """Wait for two observations, because the next one may have begun already."""
    await job.next_observation()
    await job.next_observation()
