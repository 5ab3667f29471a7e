"""Reads from the simulator which harm really happens. It knows nothing of how the console predicts that."""

from collections import defaultdict
from contextlib import contextmanager

import pytest

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines.lookup import last_offline_action
from clusters.domain.items import Disk, Resource, Role
from clusters.domain.states import INTERNAL_ROLES, ResourceState, RoleState, RoleType
from vms.domain.items import OfflineAction, Power, VirtualMachine

PAUSED, SHUT_DOWN, FORCED, POWER_CUT = 1, 2, 3, 4
STOPS = {OfflineAction.SHUT_DOWN: SHUT_DOWN, OfflineAction.SHUT_DOWN_FORCED: FORCED, OfflineAction.TURN_OFF: POWER_CUT}
IN_MEMORY = (Power.RUNNING, Power.PAUSED)


@contextmanager
def witnessed(engine):
    """Yield the grades of the harms, by role and kind. They are complete when the block has ended."""
    harms = defaultdict(int)
    put = Engine.put

    def watched_put(self, item):
        if self is engine and (before := engine.facts.find(type(item), item.id)):
            for role, kind, grade in _harms(engine, before, item):
                harms[role, kind] = max(harms[role, kind], grade)
        put(self, item)

    running = _running(engine)
    frozen = [machine.id for machine in engine.facts.all(VirtualMachine) if machine.power is Power.PAUSED_CRITICAL]
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Engine, "put", watched_put)
        yield harms
    for role in filter(None, (engine.facts.find(Role, machine) for machine in frozen)):
        # Unless it was told to stop, it has ended only because its storage stayed away.
        if role.status == "off" and not role.persistent_online:
            harms[role.id, "down"] = POWER_CUT
    for role, _part in running - _running(engine):
        if (role, "down") in harms:
            harms[role, "lost"] = 1


def _harms(engine, before, after):
    if isinstance(before, VirtualMachine) and before.power in IN_MEMORY:
        if grade := _grade(engine, before, after):
            yield before.id, "down", grade
        if after.power in IN_MEMORY and after.memory_mb < before.memory_mb:
            yield before.id, "running-machine-loses-memory", 1
    if isinstance(before, Disk) and before.role != after.role:
        role = engine.facts.find(Role, before.role)
        if role and role.type not in INTERNAL_ROLES and role.state in (RoleState.ONLINE, RoleState.PARTIAL):
            yield role.id, "down", PAUSED  # at least: it loses the files on that disk
    if isinstance(before, Resource) and before.state is ResourceState.ONLINE is not after.state:
        role = engine.facts.find(Role, before.role)
        if role and role.type not in (*INTERNAL_ROLES, RoleType.VIRTUAL_MACHINE):
            yield role.id, "down", SHUT_DOWN


def _grade(engine, before, after):
    if after.power is Power.STOPPING:
        return STOPS[last_offline_action(engine, before)] if before.power is Power.RUNNING else POWER_CUT
    if after.power in (before.power, Power.RUNNING):
        return 0
    return PAUSED if after.power in (Power.SAVING, Power.PAUSED) else POWER_CUT


def _running(engine):
    machines = engine.facts.all(VirtualMachine)
    return {
        *((machine.id, "guest") for machine in machines if machine.power is Power.RUNNING),
        *((role.id, "role") for role in engine.facts.all(Role) if role.state is RoleState.ONLINE),
    }
