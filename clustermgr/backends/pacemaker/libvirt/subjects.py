"""Collects what the cluster and its storage know of the machines."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from clustermgr.backends.pacemaker.libvirt import offered_items
from clustermgr.backends.pacemaker.libvirt.machines import Subject, memory_file, start_time
from clustermgr.backends.pacemaker.libvirt.offers import Offers
from clustermgr.backends.pacemaker.libvirt.offline import definitions_of, save_refusal
from clustermgr.backends.pacemaker.libvirt.storage import Storage
from clustermgr.backends.pacemaker.parsing.cib import Definition
from clustermgr.backends.pacemaker.parsing.node_views import View
from clusters.domain.items import Role
from clusters.domain.state import State
from clusters.domain.states import RoleType
from vms.domain.items import VirtualMachine


async def read_subjects(state: State, view: View | None, storage: Storage, readers: Sequence[str]) -> list[Subject]:
    """Return the roles of virtual machines, with their configuration and whether their memory is saved."""
    roles = [role for role in state.all(Role) if role.type is RoleType.VIRTUAL_MACHINE]
    if view is None:
        return [Subject(role, None, None) for role in roles]
    definitions = {role.id: definitions_of(role.id, view) for role in roles}
    storage.owners = {
        path: view.cib.node_names.get(role.owner, role.owner)
        for role in roles
        for definition in definitions[role.id]
        if (path := definition.params.get("config"))
    }

    def subjects() -> list[Subject]:
        return [_subject(role, definitions[role.id], view, storage) for role in roles]

    def files() -> list[str]:
        return [file for subject in subjects() if (file := memory_file(subject))]

    await storage.read(storage.owners, files, readers, offered_items.mounts_of(state))
    return subjects()


def _subject(role: Role, definitions: Sequence[Definition], view: View, storage: Storage) -> Subject:
    if not definitions:
        return Subject(role, None, None)
    first, *further = definitions
    others = tuple(Subject(role, one, storage.configuration(one.params.get("config", ""))) for one in further)
    domain = storage.configuration(first.params.get("config", ""))
    reason = save_refusal(first, storage.is_local)
    for other in further:
        reason = reason or save_refusal(other, storage.is_local)
    subject = Subject(role, first, domain, False, start_time(first, role.owner, view), reason, others)
    file = memory_file(subject)
    return replace(subject, saved=storage.is_saved(file)) if file else subject


def with_others(vm: VirtualMachine, subject: Subject, offers: Offers, volumes: Mapping[str, str]) -> VirtualMachine:
    """Return the first machine of a group with the files and devices of the others, which move with it."""
    for member in subject.others:
        other = offered_items.with_hardware(vm, member.domain, offers, volumes)
        files = (*vm.files, *other.files, *(disk.path for disk in other.disks if disk.path))
        vm = replace(
            vm,
            is_hardware_known=vm.is_hardware_known and other.is_hardware_known,
            files=tuple(dict.fromkeys(files)),
            host_parts=tuple(dict.fromkeys((*(vm.host_parts or ()), *(other.host_parts or ())))),
        )
    return vm
