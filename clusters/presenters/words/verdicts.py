"""The texts of a verdict. Pages take their colour from here, and never decide it."""

from collections.abc import Mapping
from dataclasses import dataclass

from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import pgettext_lazy

from clusters.domain.verdicts.verdict import Limit, Verdict, VerdictAnswer
from clusters.presenters.words.sentences import sentence, with_remedy
from clusters.presenters.words.states import StateMark

MARKS = {
    VerdictAnswer.YES: ("good", "good", lazy("Yes")),
    VerdictAnswer.NO: ("crit", "crit", lazy("No")),
    VerdictAnswer.UNKNOWN: ("unknown", "unk", lazy("Unknown")),
}
LIMITS = {
    Limit.QUORUM: pgettext_lazy("limit", "quorum"),
    Limit.RECOVERY: pgettext_lazy("limit", "recovery"),
    Limit.STORAGE: pgettext_lazy("limit", "storage"),
    Limit.OWNERS: pgettext_lazy("limit", "owners"),
    Limit.MEMORY: pgettext_lazy("limit", "memory"),
    Limit.OTHER_MACHINES: pgettext_lazy("limit", "machines outside the cluster"),
    Limit.DATA: pgettext_lazy("limit", "current data"),
    Limit.REQUEST: pgettext_lazy("limit", "request"),
}


@dataclass(frozen=True, slots=True)
class VerdictText:
    mark: StateMark
    reasons: tuple[str, ...]
    missing: tuple[str, ...]
    remarks: tuple[str, ...]


def verdict_text(verdict: Verdict, names: Mapping[str, str]) -> VerdictText:
    shape, tone, word = MARKS[verdict.answer]
    return VerdictText(
        StateMark(shape, tone, str(word)),
        tuple(sentence(reason.message, names) for reason in verdict.reasons),
        tuple(with_remedy(reason.message, names) for reason in verdict.missing),
        tuple(sentence(remark, names) for remark in verdict.remarks),
    )
