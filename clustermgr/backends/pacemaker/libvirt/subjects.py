"""Collects what the cluster and its storage know of the machines."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from clustermgr.backends.pacemaker.libvirt import offered_items
from clustermgr.backends.pacemaker.libvirt.acting.repairing import with_repairs
from clustermgr.backends.pacemaker.libvirt.machines import Host, Subject, machine, memory_file, start_time
from clustermgr.backends.pacemaker.libvirt.needs.cluster_needs import ClusterNeeds
from clustermgr.backends.pacemaker.libvirt.offers import Offers
from clustermgr.backends.pacemaker.libvirt.offline import definitions_of, save_refusal
from clustermgr.backends.pacemaker.libvirt.own_changes import OwnChanges
from clustermgr.backends.pacemaker.libvirt.storage import Storage
from clustermgr.backends.pacemaker.libvirt.volume_constraints import Ties
from clustermgr.backends.pacemaker.observing.reuse import Kept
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


class CompletedMachines:
    """Adds to each machine its hardware, files, needs and repairs, and keeps it until one of its inputs changes."""

    def __init__(self, offers: Offers, storage: Storage, needs: ClusterNeeds, own_changes: OwnChanges) -> None:
        self._offers = offers
        self._storage = storage
        self._needs = needs
        self._own_changes = own_changes
        self._kept = Kept[dict[str, Kept[VirtualMachine]]]()
        self._last: dict[str, VirtualMachine] = {}

    def of(
        self, subjects: Sequence[Subject], hosts: Mapping[str, Host], volumes: Mapping[str, str], view: View | None
    ) -> dict[str, VirtualMachine]:
        """Return the machines by role."""
        shared_inputs = self._shared_inputs(volumes, view) if view else None
        known = self._kept.get(shared_inputs) or {}
        kept = {subject.role.id: known.get(subject.role.id) or Kept() for subject in subjects}
        self._kept.keep(shared_inputs, kept)
        ties = Ties(view.cib) if view else None
        self._last = {
            subject.role.id: self._machine(subject, hosts, volumes, ties, view, kept[subject.role.id])
            for subject in subjects
        }
        return self._last

    def _shared_inputs(self, volumes: Mapping[str, str], view: View) -> object:
        configuration = view.cib.config_version(), view.cib.definitions, view.cib.constraints, view.cib.defaults
        # These two change in place.
        return configuration, volumes, self._offers.pools, dict(self._offers.images), dict(self._offers.used_mb)

    def _machine(
        self,
        subject: Subject,
        hosts: Mapping[str, Host],
        volumes: Mapping[str, str],
        ties: Ties | None,
        view: View | None,
        kept: Kept[VirtualMachine],
    ) -> VirtualMachine:
        before = self._last.get(subject.role.id)
        vm = machine(subject, hosts, before)
        running = hosts[vm.owner].running.get(subject.domain_name) if vm.owner in hosts else None
        config = subject.definition.params.get("config", "") if subject.definition else ""
        remarks = self._storage.remarks(config)
        unmet_needs = self._needs.unmet.get(vm.id, ())
        inputs = None if self._own_changes.is_changing(vm.id) else (vm, subject, running, remarks, unmet_needs)
        if found := kept.get(inputs):
            return found
        vm = offered_items.with_hardware(vm, subject.domain, self._offers, volumes, running)
        vm = offered_items.with_definition_file(vm, config, volumes)
        vm = replace(vm, remarks=(*vm.remarks, *remarks), unmet_needs=unmet_needs, are_nodes_asked=True)
        vm = self._own_changes.with_former_drift(vm, before)
        vm = with_others(vm, subject, self._offers, volumes)
        return kept.keep(inputs, with_repairs(vm, subject, running, ties, self._offers, view))
