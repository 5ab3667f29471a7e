"""Drains a node between backups: it waits for those that run, and drains again if a new one has kept a machine."""

from collections.abc import Awaitable, Callable, Iterable
from functools import partial

from clustermgr.backends.windows.acting.checks import existing
from clustermgr.backends.windows.acting.endings import Cancelled, Declined, Failed
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.backup_waits import read_node, wait_for_backups, without_proof
from clustermgr.backends.windows.procedures.goals import refuse
from clusters.domain.commands import PauseNode
from clusters.domain.items import Node, Role
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.placement import backups
from clusters.domain.state import State
from clusters.domain.verdicts.delayed_drains import delayed_drain_refusal, risks_of_drain

MAX_DRAINS = 5
RISKS = "risks before the wait"
UNREAD = "unread backups"
STEPS = ("refusal", "drain", "resume", "resume ended", "drain again", "has begun")
"""Those of a drain that has failed."""


async def drain_between_backups(run: Run, command: PauseNode, drain: Callable[[], Awaitable[None]]) -> Message:
    """Return a remark if backups were unknown. A person may drain then: a node whose Hyper-V hangs needs that."""
    node = command.node
    for number in range(1, MAX_DRAINS + 1):
        if not run.has_sent("drain"):
            await _wait(run, command)
        try:
            await drain()
        except Failed as failed:
            if number == MAX_DRAINS or not _has_kept_roles(failed):
                raise
            await read_node(run, node)
            if not any(role.backup or run.remembers(f"backup of {role.id}") for role in run.state.roles_on(node)):
                raise
            run.forget(*STEPS, f"{Node.kind} {node}", *(f"backup of {role.id}" for role in run.state.roles_on(node)))
        else:
            break
    return run.remember(UNREAD, lambda: NOTHING)


async def _wait(run: Run, command: PauseNode) -> None:
    awaited = partial(_awaited, run, command, existing(run.state, Node, command.node).paused)
    unread = await wait_for_backups(run, partial(read_node, run, command.node), awaited)
    if command.needs_proof:
        refuse(without_proof(unread))
    elif unread:
        run.remember(UNREAD, lambda: say("drained-with-unread-backups", why=to_parameter([unread])))


def note_backups(run: Run, staying: Iterable[Role]) -> None:
    """Remember them, because a short backup can be over when the drain ends."""
    for role in staying:
        if role.backup:
            run.remember(f"backup of {role.id}", lambda: True)


def new_risks(run: Run, command: PauseNode, state: State) -> Message:
    """Return why a drain that has waited must not begin, or NOTHING."""
    return delayed_drain_refusal(state, command, _accepted(run, command, state)) if run.remembers(RISKS) else NOTHING


def _accepted(run: Run, command: PauseNode, state: State) -> tuple[str, ...]:
    return run.remember(RISKS, partial(risks_of_drain, state, command))


def _awaited(run: Run, command: PauseNode, was_paused: bool, state: State) -> list[backups.BackedUp]:
    node = command.node
    roles = backups.holding_node(state, node)
    if roles and was_paused and not existing(state, Node, node).paused:
        raise Cancelled(say("windows-drain-resumed"))
    if roles:
        _accepted(run, command, state)
    return roles


def _has_kept_roles(failed: Failed) -> bool:
    """It is not documented whether Windows refuses the drain of a locked machine, or with which error."""
    return isinstance(failed, Declined) or failed.message.code == "windows-drain-stopped"
