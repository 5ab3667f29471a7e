"""The lines below the verdict of a cluster: each cause with the roles that it keeps down, then other incidents."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import datetime

from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.models import Cluster
from clusters.presenters.addresses import page_address
from clusters.presenters.current_state import cached_until_change, state_of
from clusters.presenters.lists.causes import Cause
from clusters.presenters.lists.down import MAX_NAMES
from clusters.presenters.lists.issues import Issue
from clusters.presenters.lists.summary import summarize
from clusters.presenters.pages.issue_times import issue_times
from clusters.presenters.pages.start import present_line
from clusters.presenters.words.incident_texts import restarted_count
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark, role_mark


@dataclass(frozen=True, slots=True)
class AttentionLine:
    """Something that needs a person. An effect belongs to the last line above it that is none."""

    mark: StateMark
    name: str
    href: str
    text: str
    since: datetime | None = None  # cluster time
    seen_by: str = ""
    is_effect: bool = False
    cause: int | None = None  # the number of its first incident


@cached_until_change
def attention_lines(cluster: Cluster) -> tuple[AttentionLine, ...]:
    """Return what needs attention, the worst first."""
    return tuple(line for issue in present_line(cluster).issues for line in _lines_of(cluster, issue))


def _lines_of(cluster: Cluster, issue: Issue) -> Iterator[AttentionLine]:
    name = "" if issue.name == issue.mark.word else issue.name
    since = issue.since or issue_times(cluster).get((issue.kind, issue.id))
    mark, cause = _shown(cluster, issue, issue.mark), issue.cause
    line = AttentionLine(
        mark, name, issue.href, issue.text, since, issue.seen_by, cause=cause.number if cause else None
    )
    if cause is None or not cause.affected or cause.rows[0].kind == "role":
        yield line
        return
    text = restarted_count(cause.restarted, cause.affected) if cause.restarted else issue.text
    yield replace(line, href=reverse("incident", args=[cluster.slug, cause.number]), text=text, since=cause.began_at)
    yield from _effects(cluster, issue, cause)


def _effects(cluster: Cluster, issue: Issue, cause: Cause) -> Iterator[AttentionLine]:
    names = names_of(state_of(cluster))
    mark = _shown(cluster, issue, StateMark("crit", "crit", _("Down")))
    for role in cause.down[:MAX_NAMES]:
        href = page_address("role", cluster.slug, role.id)
        text = sentence(role.information, names) or role_mark(role).word
        yield AttentionLine(mark, role.name, href, text, is_effect=True)


def _shown(cluster: Cluster, issue: Issue, mark: StateMark) -> StateMark:
    """Return the mark without colour if it is acknowledged, and in brackets if the cluster does not respond."""
    return replace(mark, tone="calm" if issue.seen_by else mark.tone, word=summarize(cluster).mark_if_old(mark.word))
