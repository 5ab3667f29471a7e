"""Which settings a running virtual machine gets immediately, and which at its next start.

Hyper-V can change more with each version: memory, network adapters and disks differ. libvirt has rules of its own.
"""

from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.domain.versions.profiles import Profile
from clusters.domain.versions.windows_versions import windows_version
from vms.domain.items import Power, VirtualMachine
from vms.domain.setting_specs import Applied, applied


def waits_for_start(state: State, machine: VirtualMachine, name: str, text: str = "") -> bool:
    """Return whether the new value `text` of the setting, a field of the machine, is stored for the next start."""
    if machine.power is Power.OFF:
        return False
    if applied(name) is not Applied.BY_VERSION:
        return applied(name) is Applied.AT_NEXT_START
    if machine.power is Power.SAVED:  # its saved state has the former size
        return name == "memory_mb" or Trait.MACHINE_FILES not in state.cluster.traits
    if Trait.MACHINE_FILES in state.cluster.traits:
        # libvirt changes the memory of a running machine only up to the maximum that it was started with.
        return name == "memory_mb" and not machine.memory_max_mb
    version = windows_version(state.cluster)
    return version is not None and _memory_waits(version, machine, name, text)


def _memory_waits(version: Profile, machine: VirtualMachine, name: str, text: str) -> bool:
    is_dynamic = bool(machine.memory_max_mb)
    wanted_mb = int(text or 0)
    if name == "memory_mb":
        return is_dynamic or not version.live_hardware
    # The range can become wider. Dynamic memory cannot be turned on or off.
    is_wider = wanted_mb <= machine.memory_min_mb if name == "memory_min_mb" else wanted_mb >= machine.memory_max_mb
    return not (version.live_memory_limits and is_dynamic and wanted_mb and is_wider)
