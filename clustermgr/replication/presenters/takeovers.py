"""The answer to "Would they start?" for each two clusters that replicate."""

from collections.abc import Sequence
from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clustermgr.replication.domain.pairs import without_replica
from clustermgr.replication.domain.starts import Takeover, verdict_on
from clustermgr.replication.presenters.lines import place_names
from clustermgr.replication.services.survey import Survey
from clusters.domain.text.name_lists import MAX_NAMES
from clusters.domain.verdicts.verdict import MAX_NAMED, VerdictAnswer
from clusters.models import Cluster
from clusters.presenters.current_state import cached_until_change, state_of
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark, mark
from clusters.presenters.words.verdicts import MARKS


@dataclass(frozen=True, slots=True)
class ShownTakeover:
    """`primary` and `replica` are slugs, as in `Takeover`."""

    primary: str
    replica: str
    replica_name: str
    mark: StateMark
    answer: str
    causes: Sequence[str]
    unreplicated: int


def takeovers_about(survey: Survey, slug: str) -> list[Takeover]:
    """Return those with a side in this cluster, or all for "". Lost clusters come first, then the worst answers."""

    def urgency(takeover: Takeover) -> tuple[bool, bool, bool]:
        is_lost = bool(takeover.primary) and takeover.primary not in survey.current
        return not is_lost, not takeover.count(VerdictAnswer.NO), not takeover.count(VerdictAnswer.UNKNOWN)

    return sorted((one for one in survey.takeovers if slug in ("", one.primary, one.replica)), key=urgency)


def present_takeovers(survey: Survey, slug: str) -> list[ShownTakeover]:
    return [present_takeover(survey, takeover) for takeover in takeovers_about(survey, slug)]


@cached_until_change
def count_unreplicated(cluster: Cluster) -> int:
    return len(without_replica(state_of(cluster)))


def answer_on(survey: Survey, takeover: Takeover) -> str:
    total, doubted = len(takeover.starts), takeover.count(VerdictAnswer.UNKNOWN)
    primaries, replicas = zip(*{place_names(survey, start.pair) for start in takeover.starts}, strict=True)
    parts = {
        "primary": _listed(primaries), "replica": _listed(replicas), "count": total,
        "starting": takeover.count(VerdictAnswer.YES),
    }  # fmt: skip
    if doubted == total:
        return _("If %(primary)s is lost, it is unknown whether its replicas would start on %(replica)s.") % parts
    text = ngettext(
        "If %(primary)s is lost, %(starting)s of %(count)s replica would start on %(replica)s.",
        "If %(primary)s is lost, %(starting)s of %(count)s replicas would start on %(replica)s.",
        total,
    )
    doubt = _("Replicas for which this is unknown: %(count)s.") % {"count": doubted} if doubted else ""
    return f"{text % parts} {doubt}".strip()


def present_takeover(survey: Survey, takeover: Takeover) -> ShownTakeover:
    verdict = verdict_on(takeover)
    messages = [*(reason.message for reason in (*verdict.reasons, *verdict.missing)), *verdict.remarks]
    causes = [sentence(message, survey.names.get(takeover.replica)) for message in messages[:MAX_NAMED]]
    if len(messages) > MAX_NAMED:
        causes.append(_("The details of each replica have further causes."))
    primary, replica = survey.clusters.get(takeover.primary), survey.clusters.get(takeover.replica)
    if primary and primary.slug not in survey.current:
        text = _("The data of %(cluster)s is old. Its last known machines and start order are used.")
        causes.insert(0, text % {"cluster": primary.name})
    return ShownTakeover(
        takeover.primary, takeover.replica, replica.name if replica else "", mark(MARKS, verdict.answer),
        answer_on(survey, takeover), causes, count_unreplicated(primary) if primary else 0,
    )  # fmt: skip


def _listed(names: Sequence[str]) -> str:
    different = sorted(set(names))
    return " + ".join([*different[:MAX_NAMES], "…"] if len(different) > MAX_NAMES else different)
