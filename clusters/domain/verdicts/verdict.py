"""The answer to "is this safe?": yes, no with reasons, or unknown with what is missing."""

from collections.abc import Iterable
from dataclasses import dataclass
from enum import StrEnum

from clusters.domain.messages import NOTHING, Message, from_parameter, say, to_parameter

MAX_NAMED = 4  # reasons in one sentence
REFUSALS = frozenset({"not-safe", "safety-unknown"})
"""The codes of `Verdict.refusal`."""


class VerdictAnswer(StrEnum):
    YES = "yes"
    NO = "no"
    UNKNOWN = "unknown"


class Limit(StrEnum):
    """The subject of a loss, or of a missing fact."""

    QUORUM = "quorum"
    RECOVERY = "recovery"  # the cluster does not restart roles: fencing, maintenance mode, unmanaged roles
    STORAGE = "storage"
    OWNERS = "owners"  # no other node may run the role, or has what it needs
    MEMORY = "memory"
    OTHER_MACHINES = "other-machines"  # that are no roles
    DATA = "data"  # the console's own is old
    REQUEST = "request"  # it is refused, whatever it would cost


@dataclass(frozen=True, slots=True)
class Reason:
    """One loss, or one missing fact. `roles` are the ids of all roles that it concerns, the most important first."""

    limit: Limit
    message: Message
    roles: tuple[str, ...] = ()

    @property
    def cause(self) -> Message:
        """The message without the names of the roles, if it has such a part."""
        why = dict(self.message.params).get("why") if self.message.code.startswith("verdict-roles-") else None
        return from_parameter(why)[0] if why else self.message


@dataclass(frozen=True, slots=True)
class Verdict:
    """Whether something is safe: no with `reasons`, unknown with `missing` facts, and otherwise yes.

    `missing` are facts that were not read and could change the answer. `remarks` are worth saying, but no loss.
    """

    reasons: tuple[Reason, ...] = ()
    missing: tuple[Reason, ...] = ()
    remarks: tuple[Message, ...] = ()

    @property
    def answer(self) -> VerdictAnswer:
        if self.reasons:
            return VerdictAnswer.NO
        if self.missing:
            return VerdictAnswer.UNKNOWN
        return VerdictAnswer.YES

    @property
    def is_yes(self) -> bool:
        return not (self.reasons or self.missing)

    @property
    def lost_roles(self) -> tuple[str, ...]:
        return tuple(dict.fromkeys(role for reason in self.reasons for role in reason.roles))

    @property
    def refusal(self) -> Message:
        """The answer to a request that may only be carried out if it is safe; NOTHING for a yes."""
        why = to_parameter([reason.message for reason in (self.reasons or self.missing)[:MAX_NAMED]])
        if self.reasons:
            return say("not-safe", why=why)
        if self.missing:
            return say("safety-unknown", why=why)
        return NOTHING


YES = Verdict()


def no(limit: Limit, message: Message, roles: Iterable[str] = ()) -> Verdict:
    return Verdict(reasons=(Reason(limit, message, tuple(roles)),))


def unknown(limit: Limit, message: Message, roles: Iterable[str] = ()) -> Verdict:
    return Verdict(missing=(Reason(limit, message, tuple(roles)),))


def remark(message: Message) -> Verdict:
    return Verdict(remarks=(message,))


def join(verdicts: Iterable[Verdict]) -> Verdict:
    """Return all that these verdicts say, so that the worst answer wins."""
    parts = tuple(verdicts)
    return Verdict(
        tuple(dict.fromkeys(reason for part in parts for reason in part.reasons)),
        tuple(dict.fromkeys(reason for part in parts for reason in part.missing)),
        tuple(dict.fromkeys(message for part in parts for message in part.remarks)),
    )
