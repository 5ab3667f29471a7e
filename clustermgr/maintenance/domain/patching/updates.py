"""The updates that a patch command installs on one node. Its messages carry them beside their sentence."""

import json
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from clusters.domain import codec
from clusters.domain.messages import Message

PARAMETER = "installation"
MAX_ROUNDS = 5


class UpdateStep(StrEnum):
    """What a node does in a round."""

    SEARCHING = "searching"
    DOWNLOADING = "downloading"
    INSTALLING = "installing"
    RESTARTING = "restarting"
    UNKNOWN = "unknown"  # the node cannot be read


class UpdateOutcome(StrEnum):
    OPEN = "open"  # the node has reported no result
    INSTALLED = "installed"
    WITH_ERRORS = "with-errors"
    NOT_DOWNLOADED = "not-downloaded"
    FAILED = "failed"
    ABORTED = "aborted"


INSTALLED = frozenset({UpdateOutcome.INSTALLED, UpdateOutcome.WITH_ERRORS})
FAILED = frozenset({UpdateOutcome.NOT_DOWNLOADED, UpdateOutcome.FAILED, UpdateOutcome.ABORTED})


@dataclass(frozen=True, slots=True)
class WindowsUpdate:
    """An update, and the result of its installation.

    `error` is the code of Windows Update, such as 0x800F0922.
    """

    title: str
    outcome: UpdateOutcome = UpdateOutcome.OPEN
    error: str = ""


@dataclass(frozen=True, slots=True)
class Installation:
    """One patch command. In each round, the node searches for updates, installs them, and restarts if necessary.

    `restarts` are the times at which restarts began. `attempt` tells apart the commands of one node in a run.
    """

    round: int = 1
    step: UpdateStep = UpdateStep.SEARCHING
    updates: tuple[WindowsUpdate, ...] = ()
    restarts: tuple[datetime, ...] = ()
    is_complete: bool = False  # the last round found no updates
    attempt: int = 0


def merged(*rounds: Iterable[WindowsUpdate]) -> tuple[WindowsUpdate, ...]:
    """Return the updates of several rounds. One that was tried again has its latest result."""
    found: list[WindowsUpdate] = []
    for updates in map(tuple, rounds):
        titles = {update.title for update in updates}
        found = [*(update for update in found if update.title not in titles), *updates]
    return tuple(found)


def with_installation(message: Message, installation: Installation) -> Message:
    params = {**dict(message.params), PARAMETER: json.dumps(codec.encode(installation))}
    return Message(message.code, tuple(sorted(params.items())))


def separated(message: Message) -> tuple[Message, Installation | None]:
    """Return the message without its installation, and that installation if it has a readable one."""
    params = dict(message.params)
    try:
        installation: Installation | None = codec.decode_as(Installation, json.loads(params.pop(PARAMETER)))
    except KeyError, TypeError, ValueError:
        installation = None
    return Message(message.code, tuple(params.items())), installation
