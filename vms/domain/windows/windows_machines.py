"""The generation and Secure Boot of a new machine on Hyper-V, and what it would refuse."""

from collections.abc import Iterator

from clusters.domain.items import ClusterInfo
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.versions.windows_versions import windows_version
from vms.domain.commands import CreateMachine
from vms.domain.hardware import Firmware, GuestSystem, SecureBoot
from vms.domain.items import StoredFile
from vms.domain.windows import windows_paths as paths
from vms.domain.windows.guest_systems import system_named


def firmware_of(command: CreateMachine) -> Firmware:
    """Return the requested firmware; by default that of generation 2, if it can use the disk."""
    return command.firmware or (Firmware.BIOS if paths.is_old_format(command.image) else Firmware.UEFI)


def secure_boot_for(state: State, command: CreateMachine) -> SecureBoot:
    """Return how the machine starts. The name of its template or medium also shows that it is for Windows."""
    if firmware_of(command) is not Firmware.UEFI:
        return SecureBoot.OFF
    profile = windows_version(state.cluster) if state.find(ClusterInfo, "self") else None
    if profile and not profile.generation_2:
        return SecureBoot.OFF
    image = state.find(StoredFile, command.image)
    names = paths.name_of(command.image), paths.name_of(command.dvd), image.guest_os if image else ""
    if GuestSystem.WINDOWS in (command.system, *map(system_named, names)):
        return SecureBoot.WINDOWS
    return SecureBoot.UEFI_AUTHORITY if profile is None or profile.secure_boot_templates else SecureBoot.OFF


def refusals(command: CreateMachine) -> Iterator[Message]:
    yield paths.name_refusal(command.machine)
    if command.firmware is Firmware.UEFI and paths.is_old_format(command.image):
        yield say("generation-2-needs-vhdx")
    if any(size_mb % 2 for size_mb in (command.memory_mb, command.memory_min_mb, command.memory_max_mb)):
        yield say("memory-must-be-even")
