"""Whether virtual machines could start again after the shutdown of a restart, and what then changes."""

import json
from collections.abc import Iterator, Sequence
from dataclasses import replace

from clusters.domain.actions import start_order_effects
from clusters.domain.actions.definition import ActionContext, CommandEffect, FurtherRights, Risk
from clusters.domain.commands import Command, StartRole
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.placement import choice
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.recovery import starts_by_itself
from clusters.domain.requests.rights.reach import Need
from clusters.domain.state import State, for_last_state
from clusters.domain.states import RoleState
from clusters.domain.values.role_statuses import RoleStatus
from clusters.domain.values.traits import Trait
from vms.domain.actions.effects import losses
from vms.domain.commands import RestartMachine
from vms.domain.items import OfflineAction, VirtualMachine
from vms.domain.needs.machines import next_start_mb

OF_BOTH_PARTS = FurtherRights(("shut-down", "start-role"), say("restart-needs-rights"))


def can_start_again(context: ActionContext, key: Key) -> Message:
    """Return why the start would be refused, or NOTHING."""
    role = context.state.find(Role, key.id)
    why = context.guard(StartRole, key)
    if role and not why:
        why = _place(role, context.capacity)[1]
    return _refusal(why)


def have_room_together(state: State, keys: Sequence[Key]) -> Message:
    """Return that the machines can only restart one at a time, or NOTHING."""
    roles = list(filter(None, (state.find(Role, key.id) for key in keys)))
    if not _waiting(state):
        roles = [role for role in roles if _grows(role, state)]
    if len(roles) < 2:
        return NOTHING
    capacity = Capacity(state)
    for role in [role for role in roles if _place(role, capacity)[0]]:  # the others have their own refusal
        node, why = _place(role, capacity)
        if why and (rival := _rival(role.owner, capacity)):
            return say("restarts-free-memory-together", name=rival.name)
        if why:
            return say("restarts-lack-room-together")
        # Memory that one of them frees does not count, because the others may start before it is off.
        if node != role.owner:
            capacity.add_role(_at_next_start(role, state), node)
        elif _grows(role, state):
            capacity.remove_role(role, node)
            capacity.add_role(_at_next_start(role, state), node)
    return NOTHING


def effects(state: State, key: Key) -> tuple[Message, ...]:
    return *losses(OfflineAction.SHUT_DOWN), say("restart-never-turns-off")


def applied_settings(command: RestartMachine, state: State) -> Iterator[CommandEffect]:
    """They are part of the impact, so a restart that was confirmed without one of them asks again."""
    machine = state.find(VirtualMachine, command.role)
    if machine and machine.pending:
        message = say("restart-applies-settings", name=machine.name, changes=json.dumps(machine.pending))
        yield CommandEffect(Risk.REVERSIBLE, message, parts=tuple(map(json.dumps, machine.pending)))


def joint_effects(state: State, keys: Sequence[Key]) -> tuple[Message, ...]:
    return *start_order_effects.dependents_left(state, keys), *start_order_effects.providers_starting(state, keys)


def needed_rights(command: Command, state: State) -> Iterator[Need]:
    if isinstance(command, RestartMachine):
        yield from (Need(command.subject, OF_BOTH_PARTS.refusal, action) for action in OF_BOTH_PARTS.actions)


def _place(role: Role, capacity: Capacity) -> tuple[str, Message]:
    """Return the node on which the running role could start again, or why there is none."""
    later = _at_next_start(role, capacity.state)
    grows = _grows(role, capacity.state)
    owner = capacity.by_id.get(role.owner)
    is_simulated = Trait.SIMULATED in capacity.state.cluster.traits
    why = choice.refusal(role, role.owner, capacity)
    if why.code == "not-enough-memory" and not grows and not is_simulated:
        why = NOTHING  # it runs there, whatever the console has added up
    if grows and owner and not owner.is_memory_unknown and capacity.free_for(role, owner) < later.known_memory_mb:
        why = say("pending-memory-does-not-fit", node=owner.name)
        if is_simulated:  # its first start would fail there
            return "", why
    if not why and (rival := _rival(role.owner, capacity)):
        why = say("waiting-role-takes-memory", name=rival.name)
    if not why:
        return role.owner, NOTHING
    if other := choice.best(later, capacity, {role.owner}):
        return other, NOTHING
    return "", why


def _rival(node: str, capacity: Capacity) -> Role | None:
    """Return a role that waits for memory, and could start on the node with enough of it.

    How much it lacks does not matter, because other machines may stop during the restart.
    """
    for role in _waiting(capacity.state):
        if choice.refusal(role, node, capacity).code != "not-enough-memory":
            continue
        if role.known_memory_mb <= capacity.by_id[node].memory_for_machines_mb:
            return role
    return None


@for_last_state
def _waiting(state: State) -> Sequence[Role]:
    """Return the offline roles that no node can take, and that the cluster starts as soon as one can."""
    offline = (role for role in state.all(Role) if role.state is RoleState.OFFLINE and role.memory_mb)
    wanted = [role for role in offline if role.status == RoleStatus.WAITING or starts_by_itself(role)]
    if not wanted:
        return ()
    capacity = Capacity(state)
    return [role for role in wanted if not choice.fits(role, capacity)]


def _grows(role: Role, state: State) -> bool:
    return _at_next_start(role, state).known_memory_mb > role.known_memory_mb


def _at_next_start(role: Role, state: State) -> Role:
    machine = state.find(VirtualMachine, role.id)
    memory_mb = next_start_mb(machine) if machine else 0
    return replace(role, memory_mb=memory_mb) if memory_mb else role


def _refusal(why: Message) -> Message:
    return say("restart-could-not-start", why=to_parameter([why])) if why else NOTHING
