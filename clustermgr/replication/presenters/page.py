"""The page Replication: the answer, the verdicts, and a part of the replicas or of the machines without one."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import timedelta

from django.core.paginator import Paginator
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clustermgr.replication.domain.pairs import is_read
from clustermgr.replication.presenters.filters import CONDITIONS, LABELS, UNREPLICATED, ReplicaFilter
from clustermgr.replication.presenters.lines import HEALTH, ReplicaLine, present_line
from clustermgr.replication.presenters.takeovers import ShownTakeover, count_unreplicated, present_takeovers
from clustermgr.replication.services.survey import Replicated, Survey
from clusters.domain.items import Role
from clusters.domain.values.replication import ReplicationHealth
from clusters.domain.verdicts.verdict import VerdictAnswer
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.page_urls import page_url
from clusters.presenters.words.durations import duration
from clusters.presenters.words.states import StateMark, mark, role_mark

PER_PAGE = 50


@dataclass(frozen=True, slots=True)
class UnreplicatedLine:
    name: str
    href: str
    cluster: str
    mark: StateMark


@dataclass(frozen=True, slots=True)
class ReplicationPage:
    """`views` have label, count, URL, and whether they are chosen. `outdated` names clusters without response."""

    chosen: ReplicaFilter
    cluster: Cluster | None
    answer: StateMark
    outdated: str
    takeovers: Sequence[ShownTakeover]
    views: Sequence[tuple[str, int, str, bool]]
    lines: Sequence[ReplicaLine]
    unreplicated: Sequence[UnreplicatedLine]
    extent: str
    links: Sequence[tuple[str, str]]


def present_replication(survey: Survey, chosen: ReplicaFilter) -> ReplicationPage:
    clusters = [cluster for slug, cluster in survey.clusters.items() if chosen.cluster in ("", slug)]
    matching = survey.matching(chosen.q, chosen.cluster)
    by_view = {view: list(filter(condition, matching)) for view, condition in CONDITIONS.items()}
    lists_others = chosen.show == UNREPLICATED
    others = survey.unreplicated(chosen.q, chosen.cluster) if lists_others or chosen.q else []
    counts = {view: len(lines) for view, lines in by_view.items()}
    counts[UNREPLICATED] = len(others) if chosen.q else sum(map(count_unreplicated, clusters))
    page = Paginator(range(counts[chosen.show]), PER_PAGE).get_page(chosen.page)
    pages = page.paginator.num_pages
    return ReplicationPage(
        chosen=chosen,
        cluster=survey.clusters.get(chosen.cluster),
        answer=_answer(survey.matching("", chosen.cluster)),
        outdated=", ".join(cluster.name for cluster in clusters if cluster.slug not in survey.current),
        takeovers=present_takeovers(survey, chosen.cluster),
        views=[
            (str(LABELS[view]), count, chosen.query(show=view, page=""), view == chosen.show)
            for view, count in counts.items()
        ],
        lines=[] if lists_others else [present_line(survey, by_view[chosen.show][index]) for index in page],
        unreplicated=[present_unreplicated(survey, *others[index]) for index in page] if lists_others else [],
        extent=_("Page %(number)s of %(total)s.") % {"number": page.number, "total": pages} if pages > 1 else "",
        links=list(_links(chosen, page.number, pages)),
    )


def present_unreplicated(survey: Survey, cluster: Cluster, role: Role) -> UnreplicatedLine:
    state = role_mark(role) if cluster.slug in survey.current else mark(HEALTH, ReplicationHealth.UNKNOWN)
    if not is_read(state_of(cluster), role):
        state = StateMark("unknown", "unk", _("Replication not read"))
    return UnreplicatedLine(role.name, page_url("role", cluster.slug, role.id), cluster.name, state)


def _links(chosen: ReplicaFilter, number: int, pages: int) -> Iterator[tuple[str, str]]:
    if number > 1:
        yield _("Previous page"), chosen.query(page=str(number - 1))
    if number < pages:
        yield _("Next page"), chosen.query(page=str(number + 1))


def _answer(lines: Sequence[Replicated]) -> StateMark:
    """Return the worst fact about these lines, of which the first is the least healthy."""
    if not lines:
        return StateMark("off", "calm", _("No machine is known to have a replica."))
    level = lines[0].freshness.level
    failing = sum(line.start.verdict.answer is VerdictAnswer.NO for line in lines)
    if failing and level is not ReplicationHealth.CRITICAL:
        text = ngettext("%(count)s replica would not start.", "%(count)s replicas would not start.", failing)
        return StateMark("crit", "crit", text % {"count": failing})
    failed_tests = sum(line.has_failed_test for line in lines)
    if failed_tests and level is ReplicationHealth.NORMAL:
        text = ngettext(
            "The last test of %(count)s replica did not work.",
            "The last tests of %(count)s replicas did not work.",
            failed_tests,
        )
        return StateMark("warn", "warn", text % {"count": failed_tests})
    shape, tone, _word = HEALTH[level]
    counted = (level, ReplicationHealth.WARNING) if level is ReplicationHealth.CRITICAL else (level,)
    return StateMark(shape, tone, _about_health([line for line in lines if line.freshness.level in counted], level))


def _about_health(lines: Sequence[Replicated], level: ReplicationHealth) -> str:
    count = len(lines)
    if level is ReplicationHealth.NORMAL:
        return _("All replicas are up to date.")
    if level is ReplicationHealth.UNKNOWN:
        text = ngettext(
            "It is unknown whether %(count)s replica is up to date.",
            "It is unknown whether %(count)s replicas are up to date.",
            count,
        )
        return text % {"count": count}
    oldest = max(lines, key=lambda line: line.freshness.age or timedelta())
    name, freshness = oldest.pair.name, oldest.freshness
    text = ngettext("%(count)s replication is not healthy.", "%(count)s replications are not healthy.", count)
    total = text % {"count": count}
    if freshness.is_too_old and freshness.is_read and freshness.age:
        age = _("The replica of %(name)s is %(age)s old.") % {"name": name, "age": duration(freshness.age)}
        return age if count == 1 else f"{total} {age}"
    return total
