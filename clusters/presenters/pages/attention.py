"""One line for each issue of a cluster and for its planned work, on its overview and on the start page."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from zlib import crc32

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.incidents.harm import SEVERITIES
from clusters.domain.incidents.rules import OF_CONTACT
from clusters.models import Cluster
from clusters.presenters.current_state import cached_until_change
from clusters.presenters.lists.causes import open_causes
from clusters.presenters.lists.issues import MAX_ISSUES, Issue
from clusters.presenters.lists.present_work import Work
from clusters.presenters.lists.summary import ClusterSummary, summarize
from clusters.presenters.power.phase import is_of_phase, is_phase
from clusters.presenters.words import states
from clusters.presenters.words.states import StateMark


@dataclass(frozen=True, slots=True)
class AttentionLine:
    """A problem, or planned work. The word of the `mark` is its title, and `href` leads to its object."""

    mark: StateMark
    href: str
    text: str
    since: datetime | None
    clock: str  # of `since`, for the template tag `moment`
    seen_by: str
    cause: int | None  # the number of its first incident
    incident_href: str
    until: datetime | None = None  # the end of a plan, by the same clock


@cached_until_change
def attention_lines(cluster: Cluster) -> tuple[AttentionLine, ...]:
    """Return what needs attention, the worst first, and then the planned work."""
    summary = summarize(cluster)
    return _lines(summary, summary.issues, summary.work)


def lines_besides_phase(summary: ClusterSummary) -> tuple[tuple[AttentionLine, ...], int]:
    """Return the lines without those of a shutdown or a start, and how many others have no line."""
    issues, work = summary.issues, summary.work
    if summary.power:
        issues = tuple(issue for issue in issues if not is_of_phase(issue))
        work = tuple(one for one in work if not is_phase(one))
    unlisted = summary.issue_count - len(summary.issues) + summary.work_count - len(summary.work)
    return _lines(summary, issues, work), unlisted + len(work[MAX_ISSUES:])


def _lines(summary: ClusterSummary, issues: Sequence[Issue], work: Sequence[Work]) -> tuple[AttentionLine, ...]:
    return (*(_line(summary, issue) for issue in issues), *(_work_line(summary, one) for one in work[:MAX_ISSUES]))


@cached_until_change
def situation_stamp(cluster: Cluster) -> int:
    """Return a number that changes with the open causes, the states of the nodes and the phase. Pages then load what
    depends on those without waiting for their next request."""
    causes = [(cause.number, cause.rank.harm, cause.is_acknowledged) for cause in open_causes(cluster)]
    summary = summarize(cluster)
    nodes = [states.node_word(node) for node in summary.nodes]
    return crc32(repr((causes, nodes, summary.power and summary.power.stage)).encode())


def _line(summary: ClusterSummary, issue: Issue) -> AttentionLine:
    cause = issue.cause
    look = states.mark(states.CLUSTER, SEVERITIES[issue.rank.harm])
    title, text = issue.title, _text(summary, issue)
    is_about_contact = issue.problem.rule in OF_CONTACT and summary.contact.failing_since is not None
    if not is_about_contact and not (issue.kind == "cluster" and summary.contact.without_quorum):
        title, text = summary.mark_if_old(title), summary.mark_if_old(text)
    return AttentionLine(
        mark=StateMark(look.shape, "calm" if issue.seen_by else look.tone, title),
        href=issue.href,
        text=text,
        since=summary.contact.failing_since if is_about_contact else issue.since,
        clock="wall" if is_about_contact else "both",
        seen_by=issue.seen_by,
        cause=cause.number if cause else None,
        incident_href=reverse("incident", args=[summary.slug, cause.number]) if cause else "",
    )


def _work_line(summary: ClusterSummary, work: Work) -> AttentionLine:
    if not work.who:
        text = _("Not requested in the console") if work.is_from_outside else ""
    elif work.reason:
        text = _("By %(name)s: %(reason)s") % {"name": work.who, "reason": work.reason}
    else:
        text = _("By %(name)s") % {"name": work.who}
    title = work.title if summary.is_shut_down else summary.mark_if_old(work.title)
    return AttentionLine(
        StateMark("maint", "work", title), work.href, text, work.since, "both", "", None, "", work.until
    )


def silence_title(summary: ClusterSummary, name: str) -> str:
    """Return that the cluster with this name has not been read yet, or does not respond; "" if it does."""
    contact = summary.contact
    if summary.never_responded and (contact.is_reading or not contact.failing_since):
        return _("%(name)s has not been read yet") % {"name": name}
    if contact.is_reading:
        return _("%(name)s is still being read") % {"name": name}
    is_silent = contact.old and not contact.without_quorum and not summary.is_shut_down
    return _("%(name)s does not respond") % {"name": name} if is_silent else ""


def _text(summary: ClusterSummary, issue: Issue) -> str:
    cause = issue.cause
    if cause and cause.running and not summary.contact.old:
        text = ngettext(
            "%(running)s of %(count)s affected role runs again.",
            "%(running)s of %(count)s affected roles run again.",
            cause.affected,
        )
        return text % {"running": cause.running, "count": cause.affected}
    return issue.text
