"""Notifications: the open incidents of a cluster, one for each cause.

They are the same for all users. Each browser stores which of them it has shown already. When an incident is over or
acknowledged, its notification disappears; the incident stays in the list of incidents.
"""

from dataclasses import dataclass
from datetime import datetime

from django.urls import reverse

from clusters.domain.incidents.causes import by_cause
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.keys import Key
from clusters.incidents.acknowledging import unseen
from clusters.incidents.records import cause_of_row
from clusters.models import Cluster, Incident
from clusters.models.lookups import Prepared
from clusters.presenters.current_state import cached_until_change
from clusters.presenters.incidents.listing import present_cause
from clusters.presenters.words.copies import marked_name
from clusters.presenters.words.states import StateMark

MAX_ENTRIES = 6  # of one cluster

_unseen = Prepared(unseen)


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
    acknowledge_href: str  # address to post to
    rule: str
    subject: Key


@dataclass(frozen=True, slots=True)
class Notices:
    """The content of `clusters/frame/_notices.html`. `count` also counts those that are not listed."""

    slug: str
    name: str
    found: tuple[Notice, ...]
    count: int


@cached_until_change
def notices(cluster: Cluster) -> Notices:
    """Return the notifications of a cluster, newest first."""
    causes = by_cause(_unseen(cluster.pk), cause_of_row)
    return Notices(
        cluster.slug, marked_name(cluster), tuple(_notice(cluster, rows) for rows in causes[:MAX_ENTRIES]), len(causes)
    )


def _notice(cluster: Cluster, rows: list[Incident]) -> Notice:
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
        rule=rows[0].rule,
        subject=Key(rows[0].kind, rows[0].key),
    )
