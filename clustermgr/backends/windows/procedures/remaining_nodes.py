"""Asks the nodes that must remain, just before another one leaves (see `clusters.domain.requests.remaining_nodes`)."""

import asyncio

from clustermgr.backends.windows.acting.calls import Call
from clustermgr.backends.windows.acting.endings import Failed, Unread
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.history.records import OPERATIONAL
from clustermgr.backends.windows.procedures.goals import refuse
from clustermgr.backends.windows.reads import Part, Read
from clusters.domain.commands import Command
from clusters.domain.items import Node
from clusters.domain.requests.remaining_nodes import nodes_to_ask, silence_refusal

ANSWER_SECONDS = 20.0
TRIES = 2  # the first may use a session from before a restart of the node
LOGON_REFUSALS = ("windows-logon-refused", "windows-password-refused")


async def require_remaining_nodes(run: Run, command: Command) -> None:
    """Raise Failed if the command relies on a member that does not answer."""
    state = run.state  # a later one may show a crash that the verdict has not counted
    nodes = nodes_to_ask(state, command)
    are_silent = await asyncio.gather(*(_is_silent(run, node) for node in nodes))
    silent = [node for node, is_silent in zip(nodes, are_silent, strict=True) if is_silent]
    refuse(silence_refusal(state, command, silent))


async def _is_silent(run: Run, node: Node) -> bool:
    call = Call((Read(Part.LOG, log=OPERATIONAL).step,), node=node.id, limit_s=ANSWER_SECONDS)
    for _ in range(TRIES):
        try:
            await run.query(call)
        except Unread as unread:
            if unread.message.code in LOGON_REFUSALS:
                return False
        except Failed:  # it has declined the call, or has no address
            return False
        else:
            return False
    return True
