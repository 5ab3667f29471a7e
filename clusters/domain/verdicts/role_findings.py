"""The roles that an outage leaves without a node or in doubt, and the verdict on them."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, field

from clusters.domain.items import Role
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.placement.recovery import by_priority
from clusters.domain.text.name_lists import listed
from clusters.domain.verdicts.outage import Manner
from clusters.domain.verdicts.verdict import Limit, Reason, Verdict

HIGHER_PRIORITY = say("would-fit-if-early")


@dataclass(frozen=True, slots=True)
class RoleFindings:
    """The roles of one outage that need a word, by their cause."""

    lost: defaultdict[tuple[Limit, Message], list[Role]] = field(default_factory=lambda: defaultdict(list))
    doubted: defaultdict[tuple[Limit, Message], list[Role]] = field(default_factory=lambda: defaultdict(list))
    preempted: list[Role] = field(default_factory=list)
    not_started: list[Role] = field(default_factory=list)
    staying: list[Role] = field(default_factory=list)  # offline
    too_late: list[Role] = field(default_factory=list)  # lost ones that would fit in another order
    providers: list[Role] = field(default_factory=list)  # that start before other roles

    def explained(self, limit: Limit, why: Message) -> str:
        """Return the cause as the parameter of a message, with what the order has to do with it."""
        if limit is Limit.MEMORY and self.providers:
            return to_parameter([why, say("providers-start-first", roles=listed(self.providers))])
        return to_parameter([why, HIGHER_PRIORITY] if self.too_late else [why])


def as_verdict(findings: RoleFindings, manner: Manner) -> Verdict:
    reasons = []
    for (limit, why), roles in findings.lost.items():
        names = listed(roles)
        because = findings.explained(limit, why)
        message = (
            say("verdict-roles-cannot-leave", roles=names, why=because)
            if manner is Manner.DRAIN
            else say("verdict-roles-stay-offline", roles=names, why=because)
        )
        reasons.append(Reason(limit, message, _ids(roles)))
    missing = [
        Reason(
            limit, say("verdict-roles-in-doubt", roles=listed(roles), why=findings.explained(limit, why)), _ids(roles)
        )
        for (limit, why), roles in findings.doubted.items()
    ]
    lost = {role for reason in reasons for role in reason.roles}
    return Verdict(tuple(reasons), tuple(missing), tuple(filter(None, _remarks(findings, lost))))


def _remarks(findings: RoleFindings, lost: Collection[str]) -> Iterator[Message]:
    returning = {role.id: role for role in findings.preempted if role.id not in lost}.values()
    yield say("verdict-roles-preempted", roles=listed(returning)) if returning else NOTHING
    yield say("verdict-roles-not-started", roles=listed(findings.not_started)) if findings.not_started else NOTHING
    yield say("verdict-offline-roles-stay", roles=listed(findings.staying)) if findings.staying else NOTHING


def _ids(roles: Iterable[Role]) -> tuple[str, ...]:
    return tuple(role.id for role in by_priority(roles))
