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


class Step(StrEnum):
    """What a node does in a round."""

    SEARCHING = "searching"
    DOWNLOADING = "downloading"
    INSTALLING = "installing"
    RESTARTING = "restarting"
    UNKNOWN = "unknown"  # the node cannot be read


class Outcome(StrEnum):
    OPEN = "open"  # the node has reported no result
    INSTALLED = "installed"
    WITH_ERRORS = "with-errors"
    NOT_DOWNLOADED = "not-downloaded"
    FAILED = "failed"
    ABORTED = "aborted"


INSTALLED = frozenset({Outcome.INSTALLED, Outcome.WITH_ERRORS})
FAILED = frozenset({Outcome.NOT_DOWNLOADED, Outcome.FAILED, Outcome.ABORTED})


@dataclass(frozen=True, slots=True)
class Update:
    """`error` is the code of Windows Update, such as 0x800F0922."""

    title: str
    outcome: Outcome = Outcome.OPEN
    error: str = ""


@dataclass(frozen=True, slots=True)
class Installation:
    """One patch command. In each round, the node searches for updates, installs them, and restarts if necessary.

    `restarts` are the times at which restarts began. `attempt` tells apart the commands of one node in a run.
    """

    round: int = 1
    step: Step = Step.SEARCHING
    updates: tuple[Update, ...] = ()
    restarts: tuple[datetime, ...] = ()
    is_complete: bool = False  # the last round found no updates
    attempt: int = 0


def merged(*rounds: Iterable[Update]) -> tuple[Update, ...]:
    """Return the updates of several rounds. One that was tried again has its latest result."""
    found: list[Update] = []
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
    except (KeyError, TypeError, ValueError):
        installation = None
    return Message(message.code, tuple(params.items())), installation
