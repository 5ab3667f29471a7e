"""Runs the patch command of the cluster on drained nodes, and finds out how it ended.

The command may restart its node. Then the connection ends without a result, and the node leaves the cluster.
"""

import asyncio
from collections.abc import Mapping
from datetime import UTC, datetime
from functools import partial

from clustermgr.backends.pacemaker.acting.background import TaskSet
from clustermgr.backends.pacemaker.acting.operation_tracker import Goal
from clustermgr.backends.pacemaker.parsing.node_views import View, find_node
from clustermgr.backends.pacemaker.state.nodes import drain_state
from clustermgr.backends.pacemaker.state.overrides import Argv
from clusters.contract.backend import Refused
from clusters.contract.ssh.errors import (
    NotReached,
    ProgramCutOff,
    ProgramForbidden,
    ProgramMissing,
    TimedOut,
    TransportError,
)
from clusters.contract.ssh.transport import Finished, Local, Transport
from clusters.domain.commands import PatchNode
from clusters.domain.commands.latest_start import late_start_refusal
from clusters.domain.editing.patch_command import window_refusal, with_deadline
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import RUNNING, SUCCEEDED, Phase, Task
from clusters.domain.states import DrainState
from clusters.domain.values.legible import legible

TIME_LIMIT_SECONDS = 3600.0  # then the run is told, and the command continues
KILLED_AFTER_SECONDS = 7 * 86400.0  # transports need a limit, but a killed package manager can break its node
RESTART_SKIPPED = 75  # the exit code of a command whose deadline has passed
LEAVES_WITHIN_SECONDS = 180.0  # after the connection has ended; the shutdown of a server can take minutes
MAX_LINES = 5
MAX_OUTPUT_LENGTH = 500
# Local programs end with the console. This one must not, so it gets a session of its own, and files for its output.
DETACHED = """
folder=$(mktemp -d) || exit
exec 3>"$folder/out" 4<"$folder/out" 5>"$folder/err" 6<"$folder/err"
rm -r "$folder"
setsid "$@" </dev/null >&3 2>&5
code=$?
cat <&4
cat <&6 >&2
exit $code
"""


class PatchCommands:
    """The patch command of a cluster; `argv` is empty if none is set."""

    def __init__(self, argv: Argv, transports: Mapping[str, Transport]) -> None:
        self._argv = argv
        self._transports = transports
        self._tasks = TaskSet()

    def refusal(self) -> Message:
        """Return that no command is set, or NOTHING."""
        return NOTHING if self._argv else say("patch-command-not-set")

    def begin(self, command: PatchNode, view: View, restart_refusal: Message) -> Goal:
        """Start the command on a node, and return the function that reports its result. Raises Refused."""
        node = find_node(command.node, view)
        if node is None:
            raise Refused(say("no-such-node", node=command.node))
        if not node.standby or drain_state(node, view)[0] is not DrainState.DRAINED:
            raise Refused(say("patch-command-needs-drain", node=node.name))
        if node.name not in self._transports:
            raise Refused(say("node-address-missing", node=node.name))
        if restart_refusal:
            raise Refused(restart_refusal)
        if command.not_after and (
            reason := late_start_refusal(command, datetime.now(UTC)) or window_refusal(" ".join(self._argv))
        ):
            raise Refused(reason)
        started = StartedCommand(command, self._transports[node.name])
        self._tasks.begin(partial(started.run, with_deadline(self._argv, command.not_after)), started.refuse)
        return started.task

    async def close(self) -> None:
        """Stop waiting for the commands. Their results stay unknown."""
        await self._tasks.close()


class StartedCommand:
    """The patch command on one node."""

    def __init__(self, command: PatchNode, transport: Transport) -> None:
        self._command = command
        self._node_id = command.node
        self._transport = transport
        self._result: Task | None = None
        self._lost_at: float | None = None  # when the connection ended without a result

    async def run(self, argv: Argv) -> None:
        """Run the command and record its result. Raises Refused if it has certainly failed."""
        node = self._transport.node
        too_long = say("patch-command-too-long", node=node, minutes=int(TIME_LIMIT_SECONDS / 60))
        timer = asyncio.get_running_loop().call_later(TIME_LIMIT_SECONDS, self.refuse, too_long)
        starter = ("sh", "-c", DETACHED, "sh") if isinstance(self._transport, Local) else ()
        try:
            finished = await self._transport.run((*starter, *argv), KILLED_AFTER_SECONDS)
        except NotReached, ProgramCutOff:
            self._lost_at = asyncio.get_running_loop().time()
        except TimedOut as error:
            raise Refused(too_long) from error
        except (ProgramMissing, ProgramForbidden) as error:
            raise Refused(say("patch-command-not-found", node=node, program=argv[0])) from error
        except TransportError as error:
            raise Refused(error.message) from error
        else:
            if finished.code == RESTART_SKIPPED and (late := late_start_refusal(self._command, datetime.now(UTC))):
                raise Refused(late)
            if finished.code:
                raise Refused(_failure(node, finished))
            self._result = self._result or SUCCEEDED
        finally:
            timer.cancel()

    def refuse(self, reason: Message) -> None:
        """Record that the command has failed."""
        self._result = self._result or Task(Phase.FAILED, message=reason)

    def task(self, view: View) -> Task:
        """Return the result, if there is one. A node that leaves the cluster after the connection ended, restarts."""
        if self._result or self._lost_at is None:
            return self._result or RUNNING
        node = find_node(self._node_id, view)
        if node is None or node.online is not True:
            return Task(Phase.SUCCEEDED, progress=1.0, message=say("patch-command-restarted", node=self._node_id))
        if asyncio.get_running_loop().time() - self._lost_at >= LEAVES_WITHIN_SECONDS:
            return Task(Phase.FAILED, message=say("patch-command-unknown", node=self._node_id))
        return Task(Phase.RUNNING, message=say("patch-command-cut-off", node=self._node_id))


def _failure(node: str, finished: Finished) -> Message:
    """Return the exit code with the end of the output. Errors count more than other output."""
    if output := last_lines(finished.err) or last_lines(finished.out):
        return say("patch-command-failed", node=node, exit=finished.code, output=output)
    return say("patch-command-failed-without-output", node=node, exit=finished.code)


def last_lines(output: str) -> str:
    """Return the last lines of an output as one short line without invisible characters."""
    lines = [legible(" ".join(line.split())) for line in output[-MAX_OUTPUT_LENGTH * MAX_LINES :].splitlines()]
    return " / ".join([line for line in lines if line][-MAX_LINES:])[-MAX_OUTPUT_LENGTH:]
