"""Corrects roles by what the hosts report, while Pacemaker itself does not look at their machines. Pure.

After a clean-up, Pacemaker does not know where a machine is until it has probed all nodes. After a failed live
migration, it no longer monitors the machine, and would never notice its end.
"""

from collections.abc import Mapping
from dataclasses import replace

from clustermgr.backends.pacemaker.libvirt.machines import UP, Host, Subject
from clusters.domain.incidents.conditions.unknowns import NOT_PROBED
from clusters.domain.incidents.paused_machines import PAUSED_BY_STORAGE
from clusters.domain.items import key_of
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.domain.values.role_statuses import CRITICAL, NORMAL, RoleStatus
from vms.domain.items import Power


def with_findings(subjects: list[Subject], hosts: Mapping[str, Host], state: State) -> tuple[list[Subject], State]:
    """Return the machines and the state with corrected roles. `hosts` are those that responded, by node id."""
    corrected = [_corrected(subject, hosts) for subject in subjects]
    roles = (new.role for old, new in zip(subjects, corrected, strict=True) if new is not old)
    return corrected, state.with_changes((key_of(role), role) for role in roles)


def _corrected(subject: Subject, hosts: Mapping[str, Host]) -> Subject:
    role = subject.role
    name = subject.domain_name
    stats = hosts[role.owner].machines.get(name) if role.owner in hosts else None
    if stats and stats.has_storage_error and role.state is RoleState.ONLINE:  # the agent takes it for running
        return replace(subject, role=replace(role, information=PAUSED_BY_STORAGE))
    if subject.domain is None or not (role.status == RoleStatus.MOVE_BLOCKED or role.information.code == NOT_PROBED):
        return subject  # until the definition was read, the machine may have another name
    powers = {node: host.machines[name].power for node, host in hosts.items() if name in host.machines}
    present = [node for node, power in powers.items() if power is not Power.OFF]
    if role.status == RoleStatus.MOVE_BLOCKED and role.owner in hosts and not present:
        ended = replace(role, status=RoleStatus.FAILED, severity=CRITICAL, information=say("blocked-guest-ended"))
        return replace(subject, role=ended)
    if role.status != RoleStatus.MOVE_BLOCKED and len(present) == 1 and powers[present[0]] in UP:
        found = replace(role, state=RoleState.ONLINE, status=RoleStatus.RUNNING, severity=NORMAL, owner=present[0])
        return replace(subject, role=found)
    return subject
