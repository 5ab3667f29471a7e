"""The commands for virtual machines that are carried out in several steps (`jobs`)."""

from collections.abc import Awaitable, Callable, Mapping
from typing import Any

from clustermgr.backends.pacemaker.libvirt.acting import (
    answer_media,
    checkpoints,
    cloning,
    configuring,
    creating,
    deleting,
    membership,
    moving_storage,
    repairing,
)
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Job
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster
from clustermgr.backends.pacemaker.libvirt.offline import definition_of
from clusters.domain.messages import NOTHING, Message, say
from vms.domain import commands
from vms.domain.items import VirtualMachine

WORK: Mapping[type, Callable[[Any, ManagedCluster, Job], Awaitable[Message]]] = {
    commands.CreateMachine: creating.create,
    commands.CloneMachine: cloning.clone_machine,
    commands.DiscardMachine: creating.discard_machine,
    commands.DeleteMachine: deleting.delete,
    commands.RemoveAnswerFile: answer_media.remove,
    commands.SetMachine: configuring.configure,
    commands.RepairMachine: repairing.repair,
    commands.CreateCheckpoint: checkpoints.create,
    commands.ApplyCheckpoint: checkpoints.apply,
    commands.DeleteCheckpoint: checkpoints.delete,
    commands.RenameCheckpoint: checkpoints.rename,
    commands.MoveStorage: moving_storage.move,
    commands.EvacuateVolume: moving_storage.evacuate,
}


def refusal(command: type, role: str, cluster: ManagedCluster) -> Message:
    """Return why the command is not possible for that machine, or NOTHING."""
    if reason := cluster.pacemaker.why_untrusted():
        return reason
    if command is commands.DeleteMachine:
        return membership.removal_refusal(role, cluster.pacemaker)
    if command is commands.CreateCheckpoint and (definition := definition_of(role, cluster.view())):
        domain = cluster.storage.configuration(definition.params.get("config", ""))
        if domain and (reason := checkpoints.disks_refusal(domain.hardware)):
            return reason
    needs_machine = command not in (commands.CreateMachine, commands.DiscardMachine, commands.EvacuateVolume)
    is_unknown = needs_machine and cluster.state().find(VirtualMachine, role) is None
    return say("role-unknown", role=role) if is_unknown else NOTHING
