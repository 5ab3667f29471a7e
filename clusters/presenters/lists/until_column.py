"""The column "Until" of an earlier moment: when the state of each row ended, which the present cannot know."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from django.urls import reverse

from clusters.domain.times.moments import with_moment
from clusters.ledger.past.later_changes import STATE_FIELDS, ends_of_states
from clusters.models import Cluster
from clusters.presenters.current_state import moment_of
from clusters.presenters.lists.definition import Cell
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.lists.rows import Row
from clusters.presenters.lists.specification import ListSpec
from clusters.presenters.person_zone import shown_zone
from clusters.presenters.words.moments import short_time

UNTIL = "until"


def has_until(cluster: Cluster, kind: str) -> bool:
    """Return whether the list has the column."""
    return kind in STATE_FIELDS and moment_of(cluster) is not None


def with_until(cluster: Cluster, spec: ListSpec, rows: Sequence[Row], items: Mapping[str, Any]) -> tuple[Row, ...]:
    """Return the rows with one more cell. It is empty if the state has lasted until now."""
    moment = moment_of(cluster)
    assert moment
    ends = ends_of_states(cluster.pk, moment.snapshot.seq, spec.kind, (items[row.id] for row in rows))
    page = reverse(KINDS[spec.kind].page, args=[cluster.slug]) + spec.url()
    times = {at: short_time(at, moment.at, shown_zone(cluster)) for at in set(ends.values())}
    cells = {at: Cell(text, UNTIL, href=with_moment(page, at)) for at, text in times.items()}
    return tuple(
        replace(row, cells=(*row.cells, cells[ends[row.id]] if row.id in ends else Cell(css=UNTIL))) for row in rows
    )
