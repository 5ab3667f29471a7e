"""What a version of Windows Server cannot do with virtual machines. `clusters.domain.versions` has the rest."""

from collections.abc import Iterator, Mapping

from clusters.domain.commands import Command
from clusters.domain.commands.setting_values import GB, ON
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.versions.features import Rule, priority_refusal, role_priority_refusal
from clusters.domain.versions.profiles import Profile
from clusters.domain.versions.windows_versions import windows_version
from vms.domain.commands import CreateMachine, MoveStorage, SetMachine
from vms.domain.hardware import Firmware, SecureBoot
from vms.domain.items import Power, VirtualMachine
from vms.domain.setting_specs import MACHINE_SETTINGS, MAX_CPUS, MAX_MEMORY_GB

GENERATION_1 = 64, 1024
LARGEST = {
    "2008R2": (4, 64), "2012": GENERATION_1, "2012R2": GENERATION_1, "2016": (240, MAX_MEMORY_GB),
    "2019": (240, MAX_MEMORY_GB), "2022": (1024, MAX_MEMORY_GB),
}  # fmt: skip
LARGEST_NOW = MAX_CPUS, MAX_MEMORY_GB
"""The processors and the memory in GB of the largest machine, from Microsoft's "Hyper-V maximum scale limits"."""


def _new_machine_rule(state: State, command: Command, profile: Profile) -> Message:
    assert isinstance(command, CreateMachine)
    if command.firmware is Firmware.UEFI and not profile.generation_2:
        return say("generation-2-not-in-version", version=profile.label)
    return priority_refusal(profile, command.priority)


def _settings_rule(state: State, command: Command, profile: Profile) -> Message:
    assert isinstance(command, SetMachine)
    machine = state.find(VirtualMachine, command.role)
    return next(filter(None, _settings_refusals(state, command, profile, machine)), NOTHING)


def _settings_refusals(
    state: State, command: SetMachine, profile: Profile, machine: VirtualMachine | None
) -> Iterator[Message]:
    """Yield why the version refuses the settings. Those that the machine has already are never refused."""
    wanted = dict(command.values)
    yield role_priority_refusal(state, profile, command.role, wanted)
    yield from _size_refusals(profile, machine, wanted)
    if not profile.application_monitoring and _enables_monitoring(machine, wanted):
        yield say("application-monitoring-not-in-version", version=profile.label)
    network = wanted.get("protected_network", "")
    if not profile.protected_network and network and not (machine and machine.protected_network == network):
        yield say("protected-network-not-in-version", version=profile.label)
    if wanted.get("firmware", "").lower() == Firmware.UEFI and not profile.generation_2:
        yield say("generation-2-not-in-version", version=profile.label)
    secure_boot = wanted.get("secure_boot", "").lower()
    if secure_boot not in ("", SecureBoot.OFF, machine.secure_boot if machine else ""):
        yield _secure_boot_refusal(profile, secure_boot)
    if machine is not None and machine.power is not Power.OFF:
        yield from _hardware_refusals(command, profile, machine)


def _size_refusals(profile: Profile, machine: VirtualMachine | None, wanted: Mapping[str, str]) -> Iterator[Message]:
    """Values beyond the limits of their spec get the reason of that spec instead."""
    texts = {name: wanted[name] for name in ("memory_mb", "cpus") if name in wanted}
    numbers = {name: int(text) for name, text in texts.items() if not MACHINE_SETTINGS[name].kind.refusal(text)}
    changed = {name: number for name, number in numbers.items() if number != getattr(machine, name, None)}
    most_cpus, most_gb = LARGEST.get(profile.name, LARGEST_NOW)
    if machine and machine.firmware is Firmware.BIOS:
        most_cpus, most_gb = min(most_cpus, GENERATION_1[0]), min(most_gb, GENERATION_1[1])
    if changed.pop("cpus", 0) > most_cpus:
        yield say("processors-not-in-version", version=profile.label, most=most_cpus)
    if changed.get("memory_mb", 0) > most_gb * GB:
        yield say("memory-not-in-version", version=profile.label, most=most_gb)


def _secure_boot_refusal(profile: Profile, template: str) -> Message:
    if not profile.generation_2:
        return say("secure-boot-not-in-version", version=profile.label)
    has_template = profile.secure_boot_templates or template == SecureBoot.WINDOWS
    return NOTHING if has_template else say("secure-boot-template-not-in-version", version=profile.label)


def secure_boot_of(profile: Profile, machine: VirtualMachine) -> SecureBoot:
    """Return how a sample machine starts: with Secure Boot if the version can start its operating system so."""
    if machine.firmware is not Firmware.UEFI:
        return SecureBoot.OFF
    if "windows" in machine.guest_os.lower():
        return SecureBoot.WINDOWS
    return SecureBoot.UEFI_AUTHORITY if profile.secure_boot_templates else SecureBoot.OFF


def secure_boot_choices(state: State, machine: VirtualMachine) -> tuple[SecureBoot, ...]:
    """Return how the machine can start in this version. Its present setting stays possible."""
    profile = windows_version(state.cluster)
    with_templates = profile is None or profile.secure_boot_templates
    offered = {SecureBoot.OFF, SecureBoot.WINDOWS, machine.secure_boot}
    offered |= {SecureBoot.UEFI_AUTHORITY, SecureBoot.SHIELDED} if with_templates else set()
    return tuple(kind for kind in SecureBoot if kind in offered)


def _enables_monitoring(machine: VirtualMachine | None, wanted: Mapping[str, str]) -> bool:
    is_new = wanted.get("monitor_applications", "").lower() in ON and not (machine and machine.monitor_applications)
    return is_new or bool(wanted.get("monitored_services"))


def _hardware_refusals(command: SetMachine, profile: Profile, machine: VirtualMachine) -> Iterator[Message]:
    """Yield why the hardware of a running machine cannot change like that. Disks can be added since 2008 R2."""
    changes_adapters = bool(command.new_adapters or command.removed_adapters)
    if not profile.live_disk_size and (command.sizes_mb or changes_adapters):
        yield say("hardware-needs-off", version=profile.label)
    if changes_adapters:
        if not profile.live_hardware:
            yield say("adapters-need-off", version=profile.label)
        elif machine.firmware is Firmware.BIOS:
            yield say("adapters-of-generation-1-need-off")


def _storage_rule(state: State, command: Command, profile: Profile) -> Message:
    assert isinstance(command, MoveStorage)
    machine = state.find(VirtualMachine, command.role)
    if profile.live_storage or machine is None or machine.power not in (Power.RUNNING, Power.PAUSED):
        return NOTHING
    return say("storage-move-not-in-version", version=profile.label)


RULES: Mapping[type, Rule] = {CreateMachine: _new_machine_rule, SetMachine: _settings_rule, MoveStorage: _storage_rule}
