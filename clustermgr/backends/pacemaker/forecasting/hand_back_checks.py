"""Asks the nodes themselves before Pacemaker manages roles again. Its scheduler knows only what it has last seen."""

import asyncio
from collections.abc import Mapping, Sequence

from clustermgr.backends.pacemaker.hypervisor import Hypervisor
from clustermgr.backends.pacemaker.observing.queries import NOT_CONNECTED, STAMP, run_or_error
from clustermgr.backends.pacemaker.parsing.monitor import ReportedNode, Unit
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import fencing, overrides
from clustermgr.backends.pacemaker.state.nodes import is_reliable
from clustermgr.backends.pacemaker.state.probes import is_unprobed_on
from clustermgr.backends.pacemaker.state.roles import is_wanted
from clustermgr.backends.pacemaker.supervision import left_roles
from clusters.contract.ssh.transport import Finished, Transport
from clusters.domain.commands import Command, MaintainCluster, MaintainNode
from clusters.domain.messages import NOTHING, Message, say

ANSWER_SECONDS = 3.0  # a node that is silent for longer is left to the other checks


async def crashed_nodes(command: Command, view: View, transports: Mapping[str, Transport]) -> frozenset[str]:
    """Return the members on which Pacemaker has just ended, if their fencing would wait for this command.

    The others notice that only after some seconds.
    """
    if not isinstance(command, MaintainCluster) or not fencing.is_enabled(view):
        return frozenset()
    members = [node.name for node in view.monitor.nodes if node.name in transports and is_reliable(node, view)]
    answers = await asyncio.gather(*(run_or_error(transports[node], STAMP, ANSWER_SECONDS) for node in members))
    stopped = (isinstance(answer, Finished) and answer.code == NOT_CONNECTED for answer in answers)
    return frozenset(node for node, is_stopped in zip(members, stopped, strict=True) if is_stopped)


async def second_start_refusal(
    command: Command, view: View, transports: Mapping[str, Transport], hypervisor: Hypervisor
) -> Message:
    """Return that a machine to be handed back runs on a host where Pacemaker does not have it, or NOTHING."""
    released = [unit for unit in view.monitor.units if _is_released(unit, command, view)]
    return await _second_start_refusal(released, view, transports, hypervisor)


async def must_stay(label: str, view: View, transports: Mapping[str, Transport], hypervisor: Hypervisor) -> bool:
    """Return whether deleting the setting of an ended operation would get a node fenced, or a machine started twice."""
    if left_roles.would_fence(label, view):
        return True
    if not overrides.is_maintenance(label, view.cib):
        return False
    paused = left_roles.paused_roles(view)
    return bool(await _second_start_refusal(paused, view, transports, hypervisor))


async def _second_start_refusal(
    released: Sequence[Unit], view: View, transports: Mapping[str, Transport], hypervisor: Hypervisor
) -> Message:
    hosts = [node for node in view.monitor.nodes if node.name in transports]
    answers = await asyncio.gather(*(_running(hypervisor, transports[host.name]) for host in hosts))
    for host, running in zip(hosts, answers, strict=True):
        for unit in released:
            if unit.id in running and not _is_found(unit, host, view):
                return say("would-start-twice", role=unit.id, node=host.name)
    return NOTHING


def _is_found(unit: Unit, host: ReportedNode, view: View) -> bool:
    """After a node has joined, Pacemaker probes it before it starts anything."""
    is_being_probed = is_reliable(host, view) and any(is_unprobed_on(one, host.name, view) for one in unit.members)
    return host.id in unit.nodes or is_being_probed


def _is_released(unit: Unit, command: Command, view: View) -> bool:
    if isinstance(command, MaintainNode):
        is_named = command.node in unit.nodes
    else:
        is_named = isinstance(command, MaintainCluster) or unit.id == command.subject.id
    return is_named and any(is_wanted(unit, view.cib, member) for member in unit.members)


async def _running(hypervisor: Hypervisor, host: Transport) -> frozenset[str]:
    """The verdict is unknown while a host that has left does not answer."""
    try:
        async with asyncio.timeout(ANSWER_SECONDS):
            return await hypervisor.running(host) or frozenset()
    except TimeoutError:
        return frozenset()
