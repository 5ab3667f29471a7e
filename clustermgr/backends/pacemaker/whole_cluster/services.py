"""Starts and stops the services of several nodes at the same time, and asks systemd for their state."""

import asyncio
import re
from collections.abc import Collection, Iterable, Mapping
from typing import NamedTuple

from clustermgr.backends.pacemaker.acting.maintenance import QUORUM_DEVICE
from clustermgr.backends.pacemaker.observing.queries import OK, QUORUM, output_or_empty, run_or_error
from clustermgr.backends.pacemaker.parsing.votes import Votes, read_device, read_votes
from clustermgr.backends.pacemaker.state.overrides import Argv
from clusters.contract.ssh.errors import ProgramFailed, TransportError
from clusters.contract.ssh.transport import Finished, Transport, query
from clusters.domain.messages import NOTHING, Message, say

SYSTEMCTL = ("systemctl", "--no-ask-password")
START_COROSYNC = (*SYSTEMCTL, "start", "corosync")
START_PACEMAKER = (*SYSTEMCTL, "--no-block", "start", "pacemaker")
STOP_PACEMAKER = (*SYSTEMCTL, "--no-block", "stop", "pacemaker")
STOP_COROSYNC = (*SYSTEMCTL, "--no-block", "stop", "corosync")  # systemd also stops the quorum device, which needs it
STATES = query("systemctl", "is-active", "pacemaker", "corosync")
SBD_STATE = query("systemctl", "is-active", "sbd")
STATES_DEADLINE_SECONDS = 5.0
DENIED = re.compile("authentication required|access denied|permission denied", re.IGNORECASE)
RIGHT = "org.freedesktop.systemd1.manage-units"
MAX_STARTS_AT_ONCE = 5
START_GAP_SECONDS = 0.25
ENDED = ("inactive", "failed")


class ServiceStates(NamedTuple):
    """As `systemctl is-active` prints them; "" if unknown."""

    pacemaker: str = ""
    corosync: str = ""

    @property
    def is_orderly(self) -> bool:
        """Whether Pacemaker has stopped its resources and ended, or has not run since the boot."""
        return self.pacemaker in ("inactive", "deactivating")


async def read_states(transports: Mapping[str, Transport], nodes: Collection[str]) -> dict[str, ServiceStates]:
    """Return the states by the name of the node."""
    queries = (run_or_error(transports[node], STATES, STATES_DEADLINE_SECONDS) for node in nodes)
    states = {}
    for node, finished in zip(nodes, await asyncio.gather(*queries), strict=True):
        words = output_or_empty(finished).split()
        states[node] = ServiceStates(*words) if len(words) == len(ServiceStates._fields) else ServiceStates()
    return states


async def read_corosync_votes(transports: Mapping[str, Transport], states: Mapping[str, ServiceStates]) -> Votes | None:
    """Return the votes of the largest partition of Corosync, or None if no node reports any."""
    queries = (run_or_error(transports[node], QUORUM, STATES_DEADLINE_SECONDS) for node in with_corosync(states))
    reported = (read_votes(output_or_empty(answer)) for answer in await asyncio.gather(*queries))
    return max(filter(None, reported), key=lambda votes: votes.present, default=None)


def with_corosync(states: Mapping[str, ServiceStates]) -> list[str]:
    return sorted(node for node, services in states.items() if services.corosync == "active")


async def waits_for_sbd(nodes: Iterable[Transport]) -> bool:
    """Return whether SBD is still starting on a node. Pacemaker starts only after its delay, which can be minutes."""
    answers = await asyncio.gather(*(run_or_error(node, SBD_STATE, STATES_DEADLINE_SECONDS) for node in nodes))
    return any(output_or_empty(answer).strip() == "activating" for answer in answers)


def corosync_start(configuration: str) -> Argv:
    """Return the program that starts Corosync, with the quorum device, which systemd does not start by itself."""
    return (*START_COROSYNC, QUORUM_DEVICE) if read_device(configuration) else START_COROSYNC


def start_gap_s(nodes: int) -> float:
    """Return the time between the starts of Corosync. Like `crm cluster start`, this avoids a flood of joins."""
    return START_GAP_SECONDS if nodes > MAX_STARTS_AT_ONCE else 0.0


async def run_together(
    transports: Mapping[str, Transport], programs: Mapping[str, Argv], by_hand: str, gap_s: float = 0.0
) -> Message:
    """Run each node's program, `gap_s` after the one before has begun. Return why one has failed, or NOTHING.
    `by_hand` does the same without the console."""

    async def run(position: int, node: str) -> Finished | TransportError:
        await asyncio.sleep(position * gap_s)
        return await run_or_error(transports[node], programs[node])

    results = await asyncio.gather(*(run(position, node) for position, node in enumerate(programs)))
    failures = {
        node: result
        for node, result in sorted(zip(programs, results, strict=True))
        if not isinstance(result, Finished) or result.code != OK
    }
    if denied := [node for node, result in failures.items() if _is_denied(result)]:
        return say("service-right-missing", nodes=", ".join(denied), right=RIGHT, command=by_hand)
    return next((_reason(node, result) for node, result in failures.items()), NOTHING)


def _is_denied(result: Finished | TransportError) -> bool:
    return isinstance(result, Finished) and DENIED.search(result.err) is not None


def _reason(node: str, result: Finished | TransportError) -> Message:
    if isinstance(result, TransportError):
        return result.message
    reason = result.err.strip().partition("\n")[0][:300]
    return ProgramFailed(node, program=SYSTEMCTL[0], exit=result.code, reason=reason).message
