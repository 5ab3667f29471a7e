"""Forecasts by Pacemaker's scheduler, which runs on a node with a copy of the configuration. Nothing is changed."""

import asyncio
from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from functools import partial

from clustermgr.backends.pacemaker.forecasting import down_hypervisors, drafts, scheduler
from clustermgr.backends.pacemaker.forecasting.side_effects import DRAINS
from clustermgr.backends.pacemaker.observing.queries import CIB, DEADLINE_SECONDS, OK, program_error
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput, parse_bool
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View
from clusters.contract.backend import Answer, Refused, Unreachable
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Transport
from clusters.domain.commands import Command, InjectFault, PauseNode
from clusters.domain.faults import Fault, FaultType
from clusters.domain.messages import NOTHING, Message
from clusters.domain.requests.next_loss import remaining_nodes, worst_next_loss
from clusters.domain.state import State

MOVE_CHECK_SECONDS = 8.0  # short, because commands that need a forecast must still be sent in time
NO_PLAN = (TimeoutError, TransportError, Refused, drafts.NotPredictable, UnreadableOutput)
MAX_NODES_TRIED = 8
NEXT_LOSS_SECONDS = 8.0
"""Limits for the forecast of a further node failure: number of nodes, and seconds of work on a node of the cluster."""


async def forecast(
    commands: Sequence[Command],
    transport: Transport,
    chosen: ChosenView,
    answers: Mapping[str, View],
    before: State,
    at: datetime,
    targets: Mapping[str, str] = frozendict(),
    down: frozenset[str] = frozenset(),
) -> Answer:
    """Return the effect of the commands together. Raises Unreachable or Refused.

    `targets` are the nodes that a drain gives its roles. No machine goes to the nodes whose hypervisor is `down`.
    """
    view = chosen.view
    try:
        cib = (await transport.run(CIB, DEADLINE_SECONDS)).out
        cib = await asyncio.to_thread(down_hypervisors.with_bans, cib, down, view)
        draft, plan = await plan_commands(cib, [*commands, *drafts.steered(targets, view)], transport, view, at)
    except TransportError as error:
        raise Unreachable(error.message) from error
    except (drafts.NotPredictable, UnreadableOutput) as error:
        return Answer((error.message,))
    after = scheduler.predicted_state(plan, draft, chosen, answers, before)

    async def state_without(node: str) -> State:
        with_failure = [*commands, *drafts.steered(targets, view), InjectFault(Fault(FaultType.POWER, node))]
        next_draft, next_plan = await plan_commands(cib, with_failure, transport, view, at)
        return scheduler.predicted_state(next_plan, next_draft, chosen, answers, before)

    nodes = [node.id for node in remaining_nodes(after, commands)]
    next_loss = partial(_next_loss, after, nodes, state_without) if 0 < len(nodes) <= MAX_NODES_TRIED else None
    findings = tuple(scheduler.findings(plan, draft))
    return Answer(findings, after, tuple(scheduler.predicted_transitions(plan, view, at)), next_loss=next_loss)


async def plan_commands(
    cib: str, commands: Sequence[Command], transport: Transport, view: View, at: datetime
) -> tuple[drafts.Draft, scheduler.Plan]:
    """Return the changed configuration and the scheduler's plan."""
    draft = await asyncio.to_thread(drafts.draft_commands, cib, commands, view, at)
    plan = await run_scheduler(draft, transport, view, scheduler.DEADLINE_SECONDS)
    restarted = {resource for resource, task in plan.operations if task == "start"}
    migratable = {resource for resource in restarted if parse_bool(view.cib.meta(resource, "allow-migrate"))}
    if not migratable or not any(isinstance(command, DRAINS) for command in commands):
        return draft, plan
    # A drain stops the storage of its node only after the roles have left, so they may migrate after all.
    pauses = [PauseNode(command.node) if isinstance(command, DRAINS) else command for command in commands]
    first_step = await asyncio.to_thread(drafts.draft_commands, cib, pauses, view, at, only_bans=True)
    first = await run_scheduler(first_step, transport, view, scheduler.DEADLINE_SECONDS)
    migrations = [
        (resource, task) for resource, task in first.operations if resource in migratable and "migrate" in task
    ]
    migrating = {resource for resource, _task in migrations}
    others = [(resource, task) for resource, task in plan.operations if resource not in migrating or task != "start"]
    return draft, replace(plan, operations=(*migrations, *others))


async def run_scheduler(draft: drafts.Draft, transport: Transport, view: View, within_s: float) -> scheduler.Plan:
    """Return the plan for a changed configuration. Raises one of NO_PLAN."""
    finished = await transport.run(drafts.PROGRAM, within_s, draft.text)
    if finished.code != OK:
        raise Refused(program_error(view.node, drafts.PROGRAM, finished).message)
    return await asyncio.to_thread(scheduler.read_plan, finished.out)


async def _next_loss(after: State, nodes: Sequence[str], state_without: Callable[[str], Awaitable[State]]) -> Message:
    """Return the effect of the worst loss of one of these nodes; NOTHING if not all could be predicted."""
    try:
        async with asyncio.timeout(NEXT_LOSS_SECONDS):
            return worst_next_loss(after, {node: await state_without(node) for node in nodes})
    except NO_PLAN:
        return NOTHING
