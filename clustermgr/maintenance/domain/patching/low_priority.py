"""Finds the machines that can live migrate, but that a drain would quick migrate because of their priority."""

from collections.abc import Collection

from clusters.domain.actions.definition import ActionContext
from clusters.domain.items import Role, key_of
from clusters.domain.placement import choice
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.state import State
from clusters.domain.verdicts.failover import Failover
from clusters.domain.verdicts.outage import drain
from vms.domain.actions.interruptions import RUNS_SOON
from vms.domain.actions.machine_losses import is_drained_live
from vms.domain.actions.moves import target_refusal
from vms.domain.commands import LiveMigrate
from vms.domain.items import VirtualMachine


def low_priority_machines(context: ActionContext, node: str) -> list[Role]:
    """Return those on the node for which another node is fit."""
    state = context.state
    found = []
    for role in state.roles_on(node):
        machine = state.find(VirtualMachine, role.id)
        if machine is None or machine.power not in RUNS_SOON or is_drained_live(state, role):
            continue
        if context.refusals.reason(LiveMigrate, key_of(role)):
            continue
        if any(_can_take(context, role, other.id) for other in context.capacity.accepting_nodes):
            found.append(role)
    return found


def live_targets(state: State, node: str, leaving: Collection[str]) -> dict[str, str]:
    """Return the target of each of them, by role.

    They leave first. So they get the places that a drain would leave for them, and take none of a more important role.
    """
    context = ActionContext(state)
    roles = low_priority_machines(context, node)
    if not roles:
        return {}
    failover = Failover(state)
    failover.apply_outage(drain(node, *leaving))
    targets = {}
    for role in roles:
        target = failover.moved.get(role.id, "")
        if not _can_take(context, role, target):
            unfit = {other.id for other in state.nodes() if not _can_take(context, role, other.id)}
            target = choice.best(role, failover.capacity, unfit, ArrivalMethod.LIVE)
            if not target:
                continue
            failover.capacity.add_role(role, target)
        targets[role.id] = target
    return targets


def _can_take(context: ActionContext, role: Role, target: str) -> bool:
    if target == role.owner or choice.refusal(role, target, context.capacity, ArrivalMethod.LIVE):
        return False
    return not target_refusal(context.state, LiveMigrate(role.id, target))
