"""One command on its way from a page or a program, through approval, to its operation."""

from dataclasses import dataclass

from clusters.domain.actions.definition import Risk
from clusters.domain.commands import Command
from clusters.domain.messages import NOTHING, Message
from clusters.domain.values.impact import Impact
from clusters.domain.verdicts.verdict import Limit


@dataclass(frozen=True, slots=True)
class CommandRequest:
    token: str  # the same when the request is repeated
    command: Command
    refusal: Message = NOTHING  # a reason that is known before
    only_if_safe: bool = False  # it fails at its start unless the verdict is yes
    impact: Impact | None = None  # what was confirmed, for this command or for its whole request
    accepted: Risk = Risk.HARMLESS  # the risk of its run as a whole
    accept: frozenset[Limit] | None = None  # it fails at its start if it has other limits. None: it is not judged
