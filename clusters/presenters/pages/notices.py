"""Notifications: the open incidents of a cluster, one for each cause.

They are the same for all users. Each browser stores which of them it has shown already. When an incident is over or
acknowledged, its notification disappears; the incident stays in the list of incidents.
"""

from dataclasses import dataclass
from datetime import datetime

from django.urls import reverse

from clusters.domain.incidents.rules import RuleCode
from clusters.models import Cluster
from clusters.presenters.current_state import cached_until_change
from clusters.presenters.incidents.listing import present_cause
from clusters.presenters.lists.causes import CommonCause, open_causes
from clusters.presenters.words.copies import marked_name
from clusters.presenters.words.states import StateMark

MAX_ENTRIES = 6  # of one cluster


@dataclass(frozen=True, slots=True)
class Notice:
    """One notification.

    Browsers remember `kind` and the highest `number`, which is higher if a failure has returned.
    """

    kind: str
    number: int
    mark: StateMark
    title: str
    text: str
    at: datetime  # cluster time
    href: str
    acknowledge_href: str  # URL to post to
    cause: int  # the number of its first incident


@dataclass(frozen=True, slots=True)
class Notices:
    """The content of `clusters/frame/_notices.html`. `count` also counts those that are not listed."""

    slug: str
    name: str
    found: tuple[Notice, ...]
    count: int


@cached_until_change
def notices(cluster: Cluster) -> Notices:
    """Return the notifications of a cluster, the most harmful first. Changed settings are no failure."""
    unseen = (cause for cause in open_causes(cluster) if not cause.is_acknowledged)
    causes = [cause for cause in unseen if cause.rows[0].rule != RuleCode.DRIFT]
    return Notices(
        cluster.slug, marked_name(cluster), tuple(_notice(cluster, one) for one in _listed(causes)), len(causes)
    )


def _listed(causes: list[CommonCause]) -> list[CommonCause]:
    """The newest cause is always listed, so that browsers announce it."""
    newest = max(causes, key=lambda cause: max(row.recorded_at for row in cause.rows), default=None)
    if newest is None or newest in causes[:MAX_ENTRIES]:
        return causes[:MAX_ENTRIES]
    return [*causes[: MAX_ENTRIES - 1], newest]


def _notice(cluster: Cluster, cause: CommonCause) -> Notice:
    rows = [row for row in cause.rows if not row.acknowledged_at]
    first = present_cause(cluster, rows)
    return Notice(
        kind="operation" if rows[0].rule == RuleCode.OPERATION_FAILED else "incident",
        number=int(rows[0].recorded_at.timestamp() * 1000),
        mark=first.level,
        title=first.title,
        text=first.text,
        at=first.at,
        href=first.href,
        acknowledge_href=reverse("acknowledge", args=[cluster.slug, first.number]),
        cause=cause.number,
    )
