"""Finds the running machines that cannot leave a node, and those of them that a run may shut down."""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace

from clustermgr.maintenance.domain.patching.shutdown import NamedMachine
from clusters.domain.items import Item, Role, key_of
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.observing.identities import identity_of
from clusters.domain.placement import hypervisors
from clusters.domain.placement.data_losses import data_losses
from clusters.domain.placement.dependents import depending_on
from clusters.domain.pools.maintenance_mode import needs_maintenance_step
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.requests.out_of_service import patching_verdict, refusal
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.domain.text.name_lists import listed
from clusters.domain.values.role_statuses import RoleStatus
from clusters.domain.verdicts.failure_plans import without_planned_doubts
from clusters.domain.verdicts.loses import OutageAnalysis
from clusters.domain.verdicts.verdict import Limit
from vms.domain import offline
from vms.domain.items import OfflineAction, Power, VirtualMachine


def tied_machines(
    state: State, node: str, leaving: Collection[str] = (), analysis: OutageAnalysis | None = None
) -> dict[str, Message]:
    """Return why each of them cannot leave, or may be unable to, by role."""
    # A hypervisor that is down elsewhere is a reason to wait, not to shut a machine down.
    healthy = hypervisors.as_if_responding(state)
    verdict = without_planned_doubts(patching_verdict(healthy, node, leaving, analysis if healthy is state else None))
    reasons = [one for one in verdict.reasons if one.message.code == "verdict-roles-cannot-leave"]
    reasons += [one for one in verdict.missing if one.limit in (Limit.OWNERS, Limit.STORAGE)]
    found = {role: one.cause for one in reversed(reasons) if one.limit is not Limit.RECOVERY for role in one.roles}
    machines = filter(None, (state.find(VirtualMachine, role) for role in sorted(found)))
    return {vm.id: found[vm.id] for vm in machines if vm.owner == node and vm.power is Power.RUNNING}


def named_machine(state: State, machine: VirtualMachine) -> NamedMachine:
    return NamedMachine(machine.id, machine.name, identity_of(state, machine.id))


def is_same(state: State, machine: NamedMachine) -> bool:
    return state.find(VirtualMachine, machine.role) is not None and identity_of(state, machine.role) == machine.identity


def plan_for_node(
    state: State,
    node: str,
    allowed: Collection[NamedMachine],
    leaving: Collection[str] = (),
    analysis: OutageAnalysis | None = None,
) -> tuple[tuple[NamedMachine, ...], Message]:
    """Return the machines to shut down before the drain of the node, or why the node cannot be taken out of service."""
    tied = tied_machines(state, node, leaving, analysis) if allowed else {}
    machines = tuple(machine for machine in allowed if machine.role in tied and is_same(state, machine))
    if not machines:
        return (), refusal(state, node, leaving, analysis)
    roles = {machine.role for machine in machines}
    after = state.with_changes((key_of(item), item) for item in _turned_off(state, roles))
    reason = _shutdowns_refusal(state, roles) or refusal(after, node, leaving) or _staying_refusal(after, node)
    return ((), reason) if reason else (machines, NOTHING)


def _shutdowns_refusal(state: State, roles: set[str]) -> Message:
    if others := depending_on(state, roles):
        return say("verdict-dependents-stop", roles=listed(others))
    for machine in filter(None, (state.find(VirtualMachine, role) for role in sorted(roles))):
        if why := offline.refusal(machine, OfflineAction.SHUT_DOWN):
            return not_shut_down(machine.name, why)
        if losses := data_losses(state, machine.id):
            return not_shut_down(machine.name, losses[0].message)
    return NOTHING


def not_shut_down(name: str, why: Message) -> Message:
    return say("patching-machine-keeps-running", name=name, why=to_parameter([why] if why else []))


def _staying_refusal(state: State, node: str) -> Message:
    """From Windows Server 2022 on, only a complete drain prepares the drives of a pool."""
    if not has_direct_storage(state) or needs_maintenance_step(state):
        return NOTHING
    stays = any(one.code == "verdict-offline-roles-stay" for one in patching_verdict(state, node).remarks)
    return say("patching-pool-needs-empty-node", node=node) if stays else NOTHING


def _turned_off(state: State, roles: Iterable[str]) -> Iterator[Item]:
    for identity in roles:
        role, machine = state.find(Role, identity), state.find(VirtualMachine, identity)
        if role and machine:
            yield replace(role, state=RoleState.OFFLINE, status=RoleStatus.OFF, persistent_online=False)
            yield replace(machine, power=Power.OFF)
