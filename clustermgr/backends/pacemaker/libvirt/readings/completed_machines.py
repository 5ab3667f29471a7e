"""Adds to each machine its hardware, files, needs and repairs. The result is kept until one of its inputs changes."""

from collections.abc import Mapping, Sequence
from dataclasses import replace

from clustermgr.backends.pacemaker.libvirt import offered_items
from clustermgr.backends.pacemaker.libvirt.acting.repairing import with_repairs
from clustermgr.backends.pacemaker.libvirt.machines import Host, Subject, machine
from clustermgr.backends.pacemaker.libvirt.needs.cluster_needs import ClusterNeeds
from clustermgr.backends.pacemaker.libvirt.offers import Offers
from clustermgr.backends.pacemaker.libvirt.own_changes import OwnChanges
from clustermgr.backends.pacemaker.libvirt.storage import Storage
from clustermgr.backends.pacemaker.libvirt.subjects import with_others
from clustermgr.backends.pacemaker.libvirt.volume_constraints import Ties
from clustermgr.backends.pacemaker.observing.reuse import Kept
from clustermgr.backends.pacemaker.parsing.node_views import View
from vms.domain.items import VirtualMachine


class CompletedMachines:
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
