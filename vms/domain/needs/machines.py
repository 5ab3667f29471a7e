"""What a virtual machine needs of a node: switches, processors, firmware, TPM certificates, devices and files."""

from collections.abc import Callable, Iterator, Sequence
from functools import cache

from clusters.domain.addresses import missing_address
from clusters.domain.items import Disk, Role
from clusters.domain.messages import say
from clusters.domain.placement import hypervisors
from clusters.domain.placement.needs import Lack, LacksOf
from clusters.domain.placement.role_needs import accepting_ids
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.recorded import is_recorded
from clusters.domain.versions.windows_versions import is_windows, windows_version
from vms.domain.hardware import Firmware, HostTie, UnmetNeed
from vms.domain.items import HostOffer, VirtualMachine
from vms.domain.needs.paths import PathNeeds
from vms.domain.needs.rule import MIGRATED, as_lack
from vms.domain.volumes import volumes_of

NEEDED_ON_TARGET = frozenset({"switch", "network", "disk", "iso"})
"""Settings that other nodes do not know while they are changed outside the cluster, and not refreshed (F21)."""
CERTIFICATES_OF_A_GUARDIAN = 2  # for signing and for encryption
NOT_ALLOWED = "not-allowed"
"""Stands for the cause of a failed connection if the console's account may not test it."""


def is_real(state: State) -> bool:
    """Return whether a hypervisor is read or was recorded, so that what is not in the state may still exist."""
    return Trait.WINDOWS in state.cluster.traits or Trait.MACHINE_FILES in state.cluster.traits or is_recorded(state)


class MachineNeeds:
    """Answers for the machines of one state. Most machines ask the same, so each answer is kept."""

    def __init__(self, state: State) -> None:
        self._state = state
        self._find_machine = state.finder(VirtualMachine)
        self._nodes = accepting_ids(state)
        self._cpus = {node.id: node.cpus for node in state.nodes()}
        self._offers = state.all(HostOffer)
        self._volumes = frozenset(disk.id for disk in state.all(Disk))
        self._without_hypervisor = hypervisors.lacks(state)
        self._is_real = is_real(state)
        self._paths = PathNeeds(state)
        self._without_switch: Callable[[str], frozenset[str]] = cache(
            lambda name: frozenset(offer.id for offer in self._offers if name not in offer.switches)
        )
        self.of_switch: Callable[[str], Sequence[Lack]] = cache(lambda name: tuple(self._switch(name)))
        self._of_certificates: Callable[[tuple[str, ...] | None, str], Sequence[Lack]] = cache(
            lambda needed, owner: tuple(lack for lack in self._certificates(needed, owner) if lack.nodes)
        )
        self.of_host: Callable[[int | None, Firmware, str], Sequence[Lack]] = cache(
            lambda cpus, firmware, owner: (*self._processors(cpus, owner), *self._offer(firmware, owner))
        )
        self._of_part: Callable[[str, str, str], Sequence[Lack]] = cache(self._part)

    def to_migrate(self, role: Role) -> Sequence[Lack]:
        machine = self._find_machine(role.id)
        return self.of_machine(machine) if machine else ()

    def to_start(self, role: Role) -> Sequence[Lack]:
        machine = self._find_machine(role.id)
        if machine and (machine.pending or machine.unmet_needs or machine.host_parts):
            return *self.of_machine(machine), *self._of_next_boot(machine)
        return self.of_machine(machine) if machine else ()

    def of_machine(self, machine: VirtualMachine) -> Sequence[Lack]:
        lacks = [*self._without_hypervisor, *self.of_host(machine.cpus, machine.firmware, machine.owner)]
        for adapter in machine.adapters:
            if of_switch := self.of_switch(adapter.switch):
                lacks += (lack for lack in of_switch if lack.is_certain or not machine.are_nodes_asked)
        for need in self.unmet(machine):
            if not need.is_live_only and need.type not in MIGRATED:
                lacks.append(as_lack(need))
        for volume in sorted(volumes_of(machine) - self._volumes):
            doubt = say("volume-access-unknown", disk=volume)
            lacks.append(Lack(self._nodes - {machine.owner}, doubt, is_certain=False))
        lacks += self.of_tpm(machine)
        if machine.host_parts != ():
            lacks += self._parts(machine)
        if machine.pending and self._is_real:
            lacks += self._memory_of_next_start(machine)
        if not machine.is_hardware_known:
            lacks.append(Lack(self._nodes - {machine.owner}, say("machine-hardware-unread"), is_certain=False))
        return lacks

    def unmet(self, machine: VirtualMachine) -> Sequence[UnmetNeed]:
        """Return the files, devices, secrets and networks that some nodes lack."""
        if machine.are_nodes_asked or self._paths.is_plainly_shared(machine):
            return machine.unmet_needs
        return *machine.unmet_needs, *self._paths.of(machine)

    def _of_next_boot(self, machine: VirtualMachine) -> Sequence[Lack]:
        """Return what nodes lack for a start, although a live migration would work."""
        lacks = [as_lack(need) for need in machine.unmet_needs if need.type in MIGRATED and need.nodes]
        if not machine.are_nodes_asked and HostTie.TPM in dict(machine.host_parts or ()).values():
            others = self._nodes - {machine.owner, *(offer.id for offer in self._offers if offer.has_tpm)}
            lacks.append(Lack(others, say("tpm-keys-not-shared"), is_certain=False))
        cpus = dict(machine.pending).get("cpus", "")
        return [*lacks, *self._processors(int(cpus), machine.owner)] if cpus.isdecimal() else lacks

    def without_switch(self, name: str) -> frozenset[str]:
        """Return the nodes that have listed their switches, and not this one."""
        return self._without_switch(name)

    def of_tpm(self, machine: VirtualMachine) -> Sequence[Lack]:
        """Return the other nodes that cannot open the machine's TPM, or may not. Paused ones count too."""
        if machine.tpm_certificates == () or machine.has_tpm is False:
            return ()
        return self._of_certificates(machine.tpm_certificates, machine.owner)

    def _parts(self, machine: VirtualMachine) -> Iterator[Lack]:
        if machine.host_parts is None and machine.is_hardware_known:
            yield Lack(self._nodes - {machine.owner}, say("host-parts-unread"), is_certain=False)
        for name, tie in machine.host_parts or ():
            yield from self._of_part(name, tie, machine.owner)

    def _part(self, name: str, tie: str, owner: str) -> Sequence[Lack]:
        """The console does not read the devices of nodes, so it never knows that another node has this one."""
        others = self._nodes - {owner}
        message = say("host-part-may-be-missing", part=name)
        if tie in (HostTie.PROCESSOR, HostTie.ONLY_STARTS, HostTie.TPM):
            return ()
        if tie == HostTie.LAYOUT:
            layouts = {node.id: (node.hardware, node.cpus) for node in self._state.nodes() if node.cpus}
            own = {layouts[owner]} if owner in layouts else set(layouts.values())
            others = frozenset(node for node in others if own != {layouts.get(node)})
        return (Lack(others, message, is_certain=False),) if others else ()

    def _certificates(self, needed: tuple[str, ...] | None, owner: str) -> Iterator[Lack]:
        others = frozenset(self._cpus) - {owner}
        if needed is None:
            version = windows_version(self._state.cluster)
            if version and version.secure_boot_templates:  # TPMs came with the same version
                yield Lack(others, say("tpm-unread"), is_certain=False)
            return
        read = {offer.id: offer.tpm_certificates for offer in self._offers if offer.tpm_certificates is not None}
        having = {node for node, present in read.items() if set(needed).issubset(present)}
        # With further guardians, or with one that no node has, a Host Guardian Service may release the key.
        is_local = bool(having) and len(needed) <= CERTIFICATES_OF_A_GUARDIAN
        message = say("tpm-certificates-missing-there" if is_local else "tpm-guardian-unknown")
        yield Lack(others.intersection(read) - having, message, is_certain=is_local)
        yield Lack(others.difference(read), say("tpm-certificates-unread"), is_certain=False)

    def _switch(self, name: str) -> Iterator[Lack]:
        having = {offer.id for offer in self._offers if name in offer.switches}
        if name and not having and self._is_real and self._offers:
            # For example the adapter of a host, which libvirt uses directly.
            yield Lack(self._nodes, say("switch-unknown", switch=name), is_certain=False)
        if having and (without := self._nodes & self.without_switch(name)):
            yield Lack(without, say("switch-missing-there", switch=name))
        local = frozenset(offer.id for offer in self._offers if name in offer.local_switches)
        if local and having - local:
            yield Lack(local, say("switch-not-external-there", switch=name), is_certain=False)

    def _processors(self, cpus: int | None, owner: str) -> Iterator[Lack]:
        """Hyper-V does not start a machine with more processors than the node has. libvirt does."""
        if not is_windows(self._state.cluster):
            return
        counts = self._cpus
        if cpus and (small := frozenset(node for node in self._nodes if 0 < (counts[node] or 0) < cpus)):
            yield Lack(small, say("too-few-processors-there", cpus=cpus))
        # A machine has at most as many as its present node.
        most = cpus or counts.get(owner)
        unknown = (node for node in self._nodes - {owner} if (count := counts[node]) is None or 0 < count < (most or 0))
        if nodes := frozenset(unknown):
            yield Lack(nodes, say("processors-unread"), is_certain=False)

    def _offer(self, firmware: Firmware, owner: str) -> Iterator[Lack]:
        without = frozenset(offer.id for offer in self._offers if offer.firmware and firmware not in offer.firmware)
        if without and any(firmware in offer.firmware for offer in self._offers) and owner not in without:
            yield Lack(without, say("firmware-missing-there", firmware=firmware.upper()))
        if not self._is_real:
            return
        unread = self._nodes - {owner, *(offer.id for offer in self._offers)}
        for node in self._state.nodes():
            if node.id in unread and (cause := missing_address(self._state, node)):
                unread -= {node.id}
                yield Lack(frozenset({node.id}), cause, is_certain=False)
        if unread:
            yield Lack(unread, say("host-unread"), is_certain=False)

    def _memory_of_next_start(self, machine: VirtualMachine) -> Iterator[Lack]:
        needed_mb = next_start_mb(machine)
        others = (node for node in self._state.nodes() if node.id in self._nodes and node.id != machine.owner)
        tight = frozenset(node.id for node in others if node.memory and node.memory.free_mb < needed_mb)
        if tight and needed_mb > machine.known_memory_mb:
            yield Lack(tight, say("memory-may-not-suffice"), is_certain=False)


def of_starts(state: State) -> LacksOf | None:
    return MachineNeeds(state).to_start if state.kinds.get(VirtualMachine.kind) else None


def of_migrations(state: State) -> LacksOf | None:
    return MachineNeeds(state).to_migrate if state.kinds.get(VirtualMachine.kind) else None


def startup_memory(state: State) -> dict[str, int]:
    """After a failure, a machine boots with its startup memory. Hyper-V uses no Smart Paging for a failover."""
    machines = state.all(VirtualMachine) if is_real(state) else ()
    sizes = ((machine, next_start_mb(machine)) for machine in machines if machine.startup_mb or machine.pending)
    return {machine.id: size for machine, size in sizes if size > machine.known_memory_mb}


def next_start_mb(machine: VirtualMachine) -> int:
    text = dict(machine.pending).get("memory_mb", "")
    return int(text) if text.isdecimal() else machine.startup_mb
