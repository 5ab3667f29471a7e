"""The interface between the console and one managed cluster.

A backend observes a cluster and sends it commands. It knows no users, permissions, languages or databases.
`tests/contract` runs the same tests against every backend.
"""

from collections.abc import Awaitable, Callable, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Protocol

from clusters.domain.commands import Command
from clusters.domain.incidents.node_logs import NodeLog
from clusters.domain.keys import Key
from clusters.domain.log import LogEntry, Transition
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import Task
from clusters.domain.state import State
from clusters.domain.values.replication import LastCopy
from clusters.domain.values.unused_files import UnusedFile

LOGON_SOURCE = "logon"  # exists while nodes refuse the console's account
MAIN_SOURCE = "engine"
STILL_READING = "windows-still-reading"
DATA_MISSING = "data-missing"
"""The error codes of a source that does respond: its first answer takes long, or its answers lack data."""
QUIET_INTERVAL_SECONDS = 5.0
"""For a cluster that reports its changes. It is well below the time after which the quorum is shown as unknown."""
VITAL = ("vital", "yes")
"""A parameter in the error of a further source: the console needs the missing data, so an incident opens."""
PARTLY = ("partly", "yes")
"""A parameter in the error of the main source: some nodes respond, and the state has what each of them says now."""


def stopped_partly(stopped: Iterable[str], silent: Iterable[str]) -> Message:
    """Return the error of a cluster that is stopped wherever it responds. It has no advice: servers may be off."""
    return say("stopped-partly", stopped=", ".join(sorted(stopped)), silent=", ".join(sorted(silent)), **dict([PARTLY]))


@dataclass(frozen=True, slots=True)
class Source:
    """A program that reports facts: the cluster engine, or the hypervisor of one host. `error` says why it did not
    answer. `every_s` is the time between two queries while nothing happens. `pushed`: it also reports changes by
    itself."""

    name: str
    seen_at: datetime | None  # wall time of its last answer
    error: Message = NOTHING
    every_s: float | None = None
    pushed: bool = False


@dataclass(frozen=True, slots=True)
class Reading:
    """Current use of a role or node. None: unknown.

    `cpu` is in percent of its own processors, 0 to 100. Storage (read, written, and requests to disks) and network
    (received, sent) are amounts per second; a megabyte has 1,000,000 bytes. `is_cpu_coarse`: the `cpu` of a role can
    be far too low, so it does not prove that the role is idle.
    """

    cpu: int | None = None
    memory_mb: int | None = None
    read_mb_s: float | None = None
    written_mb_s: float | None = None
    requests_s: float | None = None
    received_mb_s: float | None = None
    sent_mb_s: float | None = None
    is_cpu_coarse: bool = False


@dataclass(frozen=True, slots=True)
class Observation:
    """The whole cluster at one moment.

    `state` always contains every object: those whose source did not answer are kept as they were. It also contains what
    the cluster cannot do, and why (`clusters.domain.limits`). While nothing changes, it should be the same object,
    which the controller need not compare. `origin` names the source of objects that do not come from MAIN_SOURCE. `at`
    is cluster time. `interval_s` is the time to wait before the next observation, in real seconds. `readings` are not
    part of the state because they change all the time. They may be computed on access. An object without a reading is
    not running, or its use is unknown. `explained` are earlier transitions whose cause has become known since.
    `has_own_log`: the cluster logs its changes itself, possibly later, so the console derives no events from them.
    `last_copies` are the readings of replicated machines, by the id of the role.
    """

    at: datetime
    state: State
    tasks: Mapping[str, Task] = field(default_factory=dict)
    transitions: tuple[Transition, ...] = ()
    log: tuple[LogEntry, ...] = ()
    cursor: str = ""
    sources: tuple[Source, ...] = ()
    origin: Mapping[Key, str] = field(default_factory=dict)
    interval_s: float = 1.0
    readings: Mapping[Key, Reading] = field(default_factory=dict)
    explained: tuple[Transition, ...] = ()
    has_own_log: bool = False
    last_copies: Mapping[str, LastCopy] = field(default_factory=dict)
    reported_id: str = ""  # what tells the cluster from all others, if it has that
    # Replaces `interval_s` while no operation is open. The controller then observes again before it starts one.
    quiet_interval_s: float | None = None
    logs_transitions: bool = True  # whether `log` has the events of `transitions`; otherwise the console derives them


@dataclass(frozen=True, slots=True)
class Question:
    """A question to the cluster: "forecast" (what would this command do), "reach" (which nodes respond), "details"
    (read more about `subject`, for later observations), "updating" (likewise, about Cluster-Aware Updating),
    "settings" (read those of the `roles` now, and answer with the state or an error),
    "node-log" (what has the node `subject` logged `since` that cluster time; a failed read raises BackendError), or
    "unused-files" (which of the `files` would the harm gate let the console delete)."""

    kind: str
    command: Command | None = None
    also: tuple[Command, ...] = ()  # further commands of the same action
    subject: Key | None = None
    files: tuple[str, ...] = ()
    roles: tuple[str, ...] = ()
    asks_guest: bool = False  # for "details": also those for which the node logs on to the guest
    since: datetime | None = None


@dataclass(frozen=True, slots=True)
class Answer:
    """The answer to a question.

    `state` is the state after the commands, or None if there is no forecast; the first message then says why.
    `messages` are sorted by severity. `transitions` are the statuses that roles would pass through, if known.
    `baseline` is the state without the commands, if operations are already in progress. `next_loss` calculates what the
    loss of one more node would mean afterwards, or returns NOTHING if that is unknown. This takes longer than the rest;
    None if the commands do not take one node out of service. `unused` are the files that are proven to be unused;
    `messages` then say why there may be more. `failures` say why commands would fail, and `terminated` are the machines
    that would be turned off because they do not stop in time.
    """

    messages: tuple[Message, ...] = ()
    state: State | None = None
    transitions: tuple[Transition, ...] = ()
    baseline: State | None = None
    next_loss: Callable[[], Awaitable[Message]] | None = None
    unused: tuple[UnusedFile, ...] = ()
    node_log: NodeLog | None = None
    failures: tuple[Message, ...] = ()
    terminated: tuple[str, ...] = ()


class BackendError(Exception):
    """A failure of a backend, with a message for users."""

    def __init__(self, message: Message) -> None:
        super().__init__(message.code)
        self.message = message


class Unreachable(BackendError):
    """The cluster did not respond. Try again later."""


class Refused(BackendError):
    """The cluster refused a command. The operation fails with this message."""


class Stream(Protocol):
    """An open connection that transfers bytes. After a loss it returns no more bytes, and ignores what is written."""

    async def read(self) -> bytes:
        """Return the next bytes, or none at the end. May raise BackendError instead, with the reason of the end."""
        ...

    async def write(self, data: bytes) -> None:
        """Send the bytes. Waits while the other side does not read."""
        ...

    def close(self) -> None: ...


@dataclass(frozen=True, slots=True)
class Pixels:
    """A picture of a screen, row by row. A pixel has four bytes: red, green, blue, and one without meaning."""

    width: int
    height: int
    data: bytes = field(repr=False)


class Backend(Protocol):
    """One managed cluster. Every method ends within a time limit and raises only BackendError. Concurrent calls are
    allowed."""

    async def observe(self, cursor: str) -> Observation: ...

    async def submit(self, key: str, command: Command) -> None:
        """Send a command without waiting for its result. A repeated key follows the command's replay rule.

        A backend that adds the optional argument `confirmed` also gets the impact that a person has confirmed.
        """
        ...

    async def cancel(self, key: str) -> None:
        """Ask the cluster to cancel an operation. A later observation shows whether it did."""
        ...

    async def ask(self, question: Question) -> Answer: ...

    async def open_screen(self, role: str, state: State) -> Stream:
        """Connect to the screen of a role with the VNC protocol. `state` is the stored one, because this backend may
        not have observed the cluster. Raises Refused where this is not possible."""
        ...

    async def read_screen(self, role: str, state: State) -> Pixels:
        """Return one picture of that screen, without any input. It may be scaled down. The caller limits the time."""
        ...

    def watch(self, wake: Callable[[], None]) -> None:
        """Call `wake` whenever the cluster reports a change. Backends without notifications do nothing."""
        ...

    async def close(self) -> None: ...
