"""Reads the output of failed resource agents from the log of the node. Each failure is looked up once."""

from collections.abc import Mapping
from dataclasses import replace

from clustermgr.backends.pacemaker.parsing.monitor import Failure
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.failure_causes import OUTPUT, find_output
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Transport

LOG = ("tail", "-c", "400000", "--", "/var/log/pacemaker/pacemaker.log")
DEADLINE_SECONDS = 2.0  # the output helps, but must not delay an observation

FailureId = tuple[str, str, str, str, str]


class FailureOutput:
    """Remembers the output of each failure that Pacemaker still reports."""

    def __init__(self) -> None:
        self._outputs: dict[FailureId, str] = {}

    async def with_output(self, view: View, transports: Mapping[str, Transport]) -> View:
        """Return the view with the output of each failed program."""
        failures = view.monitor.failures
        # Keep these, because otherwise the log would be read again for each observation.
        present = set(map(_failure_id, failures))
        self._outputs = {identity: output for identity, output in self._outputs.items() if identity in present}
        if not failures:
            return view
        new = [failure for failure in failures if _failure_id(failure) not in self._outputs]
        for node in sorted({failure.node for failure in new}):
            log = await _log(transports.get(node))
            here = (failure for failure in new if failure.node == node)
            self._outputs |= {_failure_id(failure): find_output(log, failure) for failure in here}
        completed = tuple(replace(failure, output=self._outputs.get(_failure_id(failure), "")) for failure in failures)
        return replace(view, monitor=replace(view.monitor, failures=completed))


def _failure_id(failure: Failure) -> FailureId:
    return failure.resource, failure.node, failure.task, failure.call, str(failure.at)


async def _log(transport: Transport | None) -> str:
    if transport is None:
        return ""
    try:
        finished = await transport.run(LOG, DEADLINE_SECONDS)
    except TransportError:
        return ""
    # Keep only lines with output, because the text is searched once for each failure.
    return "\n".join(line for line in finished.out.splitlines() if OUTPUT.search(line)) if finished.code == 0 else ""
