"""What the hosts say about the machines while Pacemaker runs nowhere.

The volumes are no longer mounted then, so only libvirt's events tell which machines were saved.
"""

import re
from collections.abc import Mapping
from dataclasses import replace

from clustermgr.backends.pacemaker.libvirt.machines import Host
from clustermgr.backends.pacemaker.whole_cluster.outage import stopped_role
from clusters.domain.items import Item, Resource, Role, key_of
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import NodeState, ResourceState, RoleState
from clusters.domain.values.role_statuses import CRITICAL, RoleStatus
from vms.domain.items import OfflineAction, Power, VirtualMachine

LIFECYCLE = re.compile(r"'lifecycle' for domain '(.*)': (Started|Stopped) (\w+)\s*$")


class StoppedMachines:
    """Remembers how each machine has last stopped, by its name in libvirt."""

    def __init__(self) -> None:
        self._was_saved: dict[str, bool] = {}

    def read_event(self, line: str) -> None:
        if event := LIFECYCLE.search(line):
            name, what, detail = event.groups()
            if what == "Stopped" and detail != "Migrated":
                self._was_saved[name] = detail == "Saved"
            else:
                self._was_saved.pop(name, None)

    def with_hosts(self, state: State, hosts: Mapping[str, Host], roles: Mapping[str, str]) -> State:
        """Return the state of an outage with what the `hosts` (by id) report. `roles` are by name in libvirt; after a
        restart of the console there are none."""
        machines = state.all(VirtualMachine)
        running, has_strangers = _running(machines, state, hosts, roles)
        names = {role: name for name, role in roles.items()}
        silent = {node.id for node in state.nodes() if node.id not in hosts}
        is_complete = not has_strangers and all(_is_known_as_off(node, state) for node in silent)
        changes: list[Item] = []
        proven = set()
        for machine in machines:
            role = state.find(Role, machine.role)
            if role is None:
                continue
            if role.id in running:
                changes += _outside(role, machine, *running[role.id])
            elif role.state is RoleState.OFFLINE or (is_complete and role.owner in hosts and not role.machines):
                changes += self._stopped(role, machine, names.get(role.id, machine.name))
                proven.add(role.id)
            else:
                changes.append(replace(machine, power=Power.UNKNOWN))
        changes += (replace(one, state=ResourceState.OFFLINE) for one in state.all(Resource) if one.role in proven)
        return state.with_changes((key_of(item), item) for item in changes)

    def _stopped(self, role: Role, machine: VirtualMachine, name: str) -> tuple[Role, VirtualMachine]:
        """A machine that may have been saved unseen is only called offline."""
        role = stopped_role(role)
        if self._was_saved.get(name, machine.power is Power.SAVED):
            role = replace(role, status=RoleStatus.SAVED)
        elif name in self._was_saved or machine.offline_action is not OfflineAction.SAVE:
            role = replace(role, status=RoleStatus.OFF)
        power = Power.SAVED if role.status == RoleStatus.SAVED else Power.OFF
        stopped = replace(machine, power=power, owner="", started_at=None, ip_addresses=())
        return replace(role, ip_addresses=()), stopped


def _is_known_as_off(identity: str, state: State) -> bool:
    """Return whether a node whose libvirt does not answer had left, and does not answer at all."""
    node = next(node for node in state.nodes() if node.id == identity)
    return node.state is NodeState.DOWN and node.information.code != "cluster-service-stopped"


def _running(
    machines: tuple[VirtualMachine, ...], state: State, hosts: Mapping[str, Host], roles: Mapping[str, str]
) -> tuple[dict[str, tuple[str, Power]], bool]:
    """Return the host and power of running machines by role, and whether a running one could not be identified."""
    by_uuid = {machine.uuid: machine.role for machine in machines if machine.uuid}
    by_name = {name: role.id for role in state.all(Role) for name in role.machines}
    by_name |= {machine.name: machine.role for machine in machines} | dict(roles)
    running: dict[str, tuple[str, Power]] = {}
    has_strangers = False
    for node, host in hosts.items():
        for name, stats in host.machines.items():
            if stats.power in (Power.OFF, Power.SAVED):
                continue
            uuid = host.running[name].uuid if name in host.running else ""
            if role := by_uuid.get(uuid) or by_name.get(name):
                running[role] = node, stats.power
            elif not uuid or len(by_uuid) < len(machines):
                has_strangers = True
    return running, has_strangers


def _outside(role: Role, machine: VirtualMachine, node: str, power: Power) -> tuple[Role, VirtualMachine]:
    outside = replace(
        role,
        state=RoleState.UNKNOWN,
        status=RoleStatus.RUNNING_OUTSIDE,
        severity=CRITICAL,
        owner=node,
        information=say("runs-without-pacemaker", role=role.id, node=node),
    )
    return outside, replace(machine, power=power, owner=node)
