"""Asks the nodes that must remain, just before another one leaves (see `clusters.domain.requests.remaining_nodes`)."""

import asyncio
from collections.abc import Mapping

from clustermgr.backends.pacemaker.observing.queries import NOT_CONNECTED, STAMP, run_or_error
from clustermgr.backends.pacemaker.parsing.node_views import View
from clusters.contract.ssh.errors import NotReached, ProgramCutOff, TimedOut
from clusters.contract.ssh.transport import Finished, Transport
from clusters.domain.commands import Command
from clusters.domain.messages import Message
from clusters.domain.requests.remaining_nodes import nodes_to_ask, silence_refusal
from clusters.domain.state import State


async def refusal(command: Command, state: State, view: View, transports: Mapping[str, Transport]) -> Message:
    """Return that the command relies on a member on which Pacemaker does not answer, or NOTHING."""
    members = {node.id: node.name for node in view.monitor.nodes if node.type != "remote"}
    nodes = [node for node in nodes_to_ask(state, command) if node.id in members]
    are_silent = await asyncio.gather(*(_is_silent(transports.get(members[node.id])) for node in nodes))
    silent = [node for node, is_silent in zip(nodes, are_silent, strict=True) if is_silent]
    return silence_refusal(state, command, silent)


async def _is_silent(transport: Transport | None) -> bool:
    """A node that refuses the account or the program has answered. One without an address has not."""
    if transport is None:
        return True
    answer = await run_or_error(transport, STAMP)
    if isinstance(answer, Finished):
        return answer.code == NOT_CONNECTED
    return isinstance(answer, NotReached | TimedOut | ProgramCutOff)
