"""Asks the nodes that must remain, just before another one leaves (see `clusters.domain.requests.remaining_nodes`)."""

import asyncio

from clustermgr.backends.windows.acting.calls import Call
from clustermgr.backends.windows.acting.endings import Failed, Unread
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.history.records import OPERATIONAL
from clustermgr.backends.windows.procedures.goals import refuse
from clustermgr.backends.windows.reads import Part, Read
from clusters.domain.addresses import with_differences
from clusters.domain.commands import Command
from clusters.domain.items import Node
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.requests.remaining_nodes import nodes_to_ask, silence_refusal

ANSWER_SECONDS = 20.0
TRIES = 2  # the first may use a session from before a restart of the node
LOGON_REFUSALS = ("windows-logon-refused", "windows-password-refused")
WITHOUT_ADDRESS = "windows-node-without-address"


async def require_remaining_nodes(run: Run, command: Command) -> None:
    """Raise Failed if the command relies on a member that does not answer."""
    state = run.state  # a later one may show a crash that the verdict has not counted
    nodes = nodes_to_ask(state, command)
    reasons = await asyncio.gather(*(_why_silent(run, node) for node in nodes))
    silent = {node: reason for node, reason in zip(nodes, reasons, strict=True) if reason}
    addressed = [node.name for node in state.nodes() if silent.get(node, NOTHING).code != WITHOUT_ADDRESS]
    refuse(silence_refusal(with_differences(state, addressed), command, silent))


async def _why_silent(run: Run, node: Node) -> Message:
    """A node that refuses the account or the call has answered. One without an address has not."""
    call = Call((Read(Part.LOG, log=OPERATIONAL).step,), node=node.id, limit_s=ANSWER_SECONDS)
    for _ in range(TRIES):
        try:
            await run.query(call)
        except Unread as unread:
            if unread.message.code in LOGON_REFUSALS:
                return NOTHING
        except Failed as failed:
            return failed.message if failed.message.code == WITHOUT_ADDRESS else NOTHING
        else:
            return NOTHING
    return say("node-silent-just-now", node=node.name)
