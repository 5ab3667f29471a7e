"""How many machines may stop at the same time when the whole cluster shuts down. Pure.

Pacemaker stops all at once, and the timeout of each begins then. Those that are saved share the speed of the storage,
which the console does not know. It therefore assumes a slow one.
"""

from math import ceil
from typing import NamedTuple

from clustermgr.backends.pacemaker.libvirt.machines import UP
from clustermgr.backends.pacemaker.libvirt.offline import definition_of, has_choice, stop_timeout_s
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.whole_cluster.hold import StopPace
from clusters.domain.messages import say
from clusters.domain.state import State
from vms.domain.items import OfflineAction, VirtualMachine

STORAGE_MB_S = 100  # a network of 1 Gbit/s
MAX_STRETCHED_SECONDS = 1200  # a limit must not stretch the shutdown beyond this, because a UPS may be running down
MAX_NAMES = 8


class Save(NamedTuple):
    """`alone_s` is how long it takes with the whole speed. The console's agent gives up after `allowed_s`, and shuts
    the guest down. VirtualDomain does not: its stop fails, which `fences` the node."""

    name: str
    alone_s: float
    allowed_s: float
    fences: bool


def stop_pace(state: State, view: View) -> StopPace:
    saves = []
    longest_s = 0
    guests_s = 0
    for machine in state.all(VirtualMachine):
        definition = definition_of(machine.role, view) if machine.power in UP else None
        if definition is None:
            continue
        timeout_s = stop_timeout_s(definition, view)
        longest_s += timeout_s
        if machine.offline_action is OfflineAction.SAVE:
            gives_up = has_choice(definition)
            allowed_s = timeout_s / 2 if gives_up else timeout_s
            saves.append(Save(machine.name, machine.known_memory_mb / STORAGE_MB_S, allowed_s, fences=not gives_up))
        elif machine.offline_action is not OfflineAction.TURN_OFF:
            guests_s += timeout_s
    all_s = sum(save.alone_s for save in saves)
    tight = [save for save in saves if all_s > save.allowed_s and save.alone_s * len(saves) > save.allowed_s]
    if not tight:
        return StopPace(longest_s=longest_s)
    fitting = min(int(save.allowed_s / save.alone_s) for save in tight)
    limit = max(fitting, ceil((all_s + guests_s) / MAX_STRETCHED_SECONDS))
    late = [save for save in tight if save.alone_s * limit > save.allowed_s]
    warnings = []
    if names := [save.name for save in late if save.fences]:
        warnings.append(say("saves-may-fence", machines=_some(names), count=len(names), speed=STORAGE_MB_S))
    if names := [save.name for save in late if not save.fences]:
        warnings.append(say("saves-may-time-out", machines=_some(names), count=len(names), speed=STORAGE_MB_S))
    if limit >= len(saves):
        return StopPace(0, longest_s, tuple(warnings))
    return StopPace(limit, longest_s, (*warnings, say("stops-are-limited", limit=limit)))


def _some(names: list[str]) -> str:
    shown = ", ".join(sorted(names)[:MAX_NAMES])
    return f"{shown}, …" if len(names) > MAX_NAMES else shown
