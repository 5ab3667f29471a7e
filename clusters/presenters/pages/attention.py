"""One line for each issue of a cluster, on its overview and on the start page."""

from dataclasses import dataclass
from datetime import datetime
from zlib import crc32

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.incidents.harm import SEVERITIES
from clusters.incidents.records import without_roles
from clusters.models import Cluster
from clusters.presenters.current_state import cached_until_change, state_of
from clusters.presenters.lists.causes import open_causes
from clusters.presenters.lists.doubts import DOUBT
from clusters.presenters.lists.down import failure_title
from clusters.presenters.lists.issues import Issue
from clusters.presenters.lists.summary import ClusterSummary, summarize
from clusters.presenters.page_urls import page_url
from clusters.presenters.pages.issue_times import issue_times
from clusters.presenters.words import states
from clusters.presenters.words.names import Names, names_of
from clusters.presenters.words.states import StateMark


@dataclass(frozen=True, slots=True)
class AttentionLine:
    """Something that needs a person. The word of the `mark` is its title, and `href` leads to its object."""

    mark: StateMark
    href: str
    text: str
    since: datetime | None
    clock: str  # of `since`, for the template tag `moment`
    seen_by: str
    cause: int | None  # the number of its first incident
    incident_href: str


@cached_until_change
def attention_lines(cluster: Cluster) -> tuple[AttentionLine, ...]:
    """Return what needs attention, the worst first."""
    return tuple(_line(cluster, issue) for issue in summarize(cluster).issues)


@cached_until_change
def situation_stamp(cluster: Cluster) -> int:
    """Return a number that changes with the open causes and the states of the nodes. Pages then load what depends on
    those without waiting for their next request."""
    causes = [(cause.number, cause.rank.harm, cause.is_acknowledged) for cause in open_causes(cluster)]
    nodes = [states.node_word(node) for node in summarize(cluster).nodes]
    return crc32(repr((causes, nodes)).encode())


def _line(cluster: Cluster, issue: Issue) -> AttentionLine:
    summary, cause = summarize(cluster), issue.cause
    look = states.mark(states.CLUSTER, SEVERITIES[issue.rank.harm])
    title, text = _title(summary, issue, names_of(state_of(cluster))), _text(summary, issue)
    is_about_contact = issue.kind == DOUBT or (issue.kind == "cluster" and summary.contact.old)
    if is_about_contact:
        since = summary.contact.failing_since
    else:
        since = cause.began_at if cause else issue.since or issue_times(cluster).get((issue.kind, issue.id))
        title, text = summary.mark_if_old(title), summary.mark_if_old(text)
    is_verdict = issue.kind == "cluster" and summary.quorum.margin is not None
    return AttentionLine(
        mark=StateMark(look.shape, "calm" if issue.seen_by else look.tone, title),
        href=page_url("capacity", cluster.slug) if is_verdict else issue.href,
        text=text,
        since=since,
        clock="wall" if is_about_contact else "both",
        seen_by=issue.seen_by,
        cause=cause.number if cause else None,
        incident_href=reverse("incident", args=[cluster.slug, cause.number]) if cause else "",
    )


def _title(summary: ClusterSummary, issue: Issue, names: Names) -> str:
    if issue.cause and not issue.cause.nodes:
        return failure_title(without_roles(issue.cause.rows[0]), names)
    if issue.kind in (DOUBT, "witness"):
        return issue.name
    if issue.kind != "cluster":
        return f"{issue.name}: {issue.mark.word}"
    margin = summary.quorum.margin
    return silence_title(summary, summary.name) or (margin.short if margin else summary.quorum.sentence)


def silence_title(summary: ClusterSummary, name: str) -> str:
    """Return that the cluster with this name has not been read yet, or does not respond; "" if it does."""
    contact = summary.contact
    if summary.never_responded and (contact.is_reading or not contact.failing_since):
        return _("%(name)s has not been read yet") % {"name": name}
    if contact.is_reading:
        return _("%(name)s is still being read") % {"name": name}
    return _("%(name)s does not respond") % {"name": name} if contact.old and not contact.without_quorum else ""


def _text(summary: ClusterSummary, issue: Issue) -> str:
    cause = issue.cause
    if cause and cause.running and not summary.contact.old:
        text = ngettext(
            "%(running)s of %(count)s affected role runs again.",
            "%(running)s of %(count)s affected roles run again.",
            cause.affected,
        )
        return text % {"running": cause.running, "count": cause.affected}
    return issue.text.removeprefix(f"{summary.quorum.sentence}.").strip()
