"""Processor and memory use of a role or node: the latest reading, and a curve of the last hour.

Missing readings are gaps in the curve, and old readings show their age.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.contract.backend import Reading
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.states import RoleState
from clusters.domain.times import pauses
from clusters.domain.values.role_statuses import RoleStatus
from clusters.ledger.readings.stored import recent
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.details import curves
from clusters.presenters.details.sizes import lacks_memory, memory_text, processors_text
from clusters.presenters.lists.ranked_objects import CURRENT_FOR
from clusters.presenters.words import values

RESTS = frozenset({RoleState.OFFLINE, RoleState.FAILED})
AXIS_STEP = 10  # minutes


@dataclass(frozen=True, slots=True)
class Curve:
    """One measure of an object of this `size`. `verb` stands before the value.

    `line` and `area` are paths of an image 34 high. `description` is for screen readers.
    """

    value: str
    is_known: bool
    line: str
    area: str
    description: str
    size: str = ""
    verb: str = ""
    is_short: bool = False


@dataclass(frozen=True, slots=True)
class Readings:
    """The content of `clusters/details/_readings.html`. `old_since` is the time of the last reading, if it is old."""

    curves: tuple[Curve, ...]
    width: int
    period: str
    old_since: datetime | None
    page: str  # with all measures, and longer periods


def readings_url(slug: str, key: Key, item: Role | Node | None = None) -> str:
    """Return the URL of the readings of an object. It changes when a role stops, so that pages load them again."""
    url = reverse("readings", args=[slug, key.kind, key.id])
    return f"{url}?stopped" if is_stopped(item) else url


def is_stopped(item: Role | Node | None) -> bool:
    """Return whether this is a role that is not running."""
    return isinstance(item, Role) and item.state in RESTS and item.status != RoleStatus.MOVE_BLOCKED


def is_old(at: datetime, now: datetime) -> bool:
    """Return whether a reading of that time is too old to show as current."""
    return pauses.is_over(CURRENT_FOR, at, now)


def measured_item(cluster: Cluster, key: Key) -> Role | Node | None:
    """Return the node or role; None if the cluster does not have it."""
    state = state_of(cluster)
    if key.kind == "node":
        return state.find(Node, key.id)
    if key.kind == "role":
        return state.find(Role, key.id)
    return None


def readings(cluster: Cluster, key: Key, now: datetime) -> Readings | None:
    """Return the readings of an object; None if the cluster does not have it."""
    item = measured_item(cluster, key)
    if item is None:
        return None
    last_hour = recent(cluster.pk, key, now)
    without_value = _("not running") if is_stopped(item) else _("unknown")
    latest = Reading() if is_stopped(item) else last_hour.latest  # the last one is from before the stop
    minutes = _since_first_reading(last_hour.means)
    is_whole = len(minutes) == len(last_hour.means)
    period = _("last hour") if is_whole else _("last %(count)s min") % {"count": len(minutes)}
    cpu = [minute.cpu for minute in minutes]
    used = [minute.memory_mb for minute in minutes]
    label = _("CPU Usage")
    processor = _curve(f"{label}, {period}", latest.cpu, cpu, 100, values.percentage, without_value)
    label, verb = (_("Memory Demand"), _("needs")) if isinstance(item, Role) else (_("Memory in use"), _("uses"))
    all_mb = item.memory_mb or max(filter(None, used), default=0)
    memory = _curve(f"{label}, {period}", latest.memory_mb, used, all_mb, values.memory, without_value)
    return Readings(
        curves=(
            replace(processor, size=processors_text(state_of(cluster), item) or _("Processor")),
            replace(memory, size=memory_text(item) or _("Memory"), verb=verb, is_short=lacks_memory(item, latest)),
        ),
        width=curves.WIDTH * (len(minutes) - 1),
        period=period,
        old_since=last_hour.at if last_hour.at and is_old(last_hour.at, now) else None,
        page=reverse(key.kind, args=[cluster.slug, key.id]),
    )


def _since_first_reading(minutes: Sequence[Reading]) -> Sequence[Reading]:
    """Return the minutes from the first reading on, in whole steps, so that a few readings are no dots at the edge."""
    known = (place for place, one in enumerate(minutes) if one.cpu is not None or one.memory_mb is not None)
    first = next(known, 0)
    return minutes[first - first % AXIS_STEP :]


def _curve(
    label: str, latest: int | None, minutes: Sequence[int | None], full: int, word: Callable[[int], str], missing: str
) -> Curve:
    value = missing if latest is None else word(latest)
    maximum = max(full, 1)
    line = curves.line(minutes, maximum)
    area = curves.area(minutes, maximum)
    return Curve(value, latest is not None, line, area, _description(label, value, minutes, word))


def _description(label: str, value: str, minutes: Sequence[int | None], word: Callable[[int], str]) -> str:
    """Return the description of the curve for screen readers."""
    parts = [f"{label}: {value}", curves.range_text(minutes, lambda figure: word(round(figure)))]
    if missing := sum(minute is None for minute in minutes):
        text = ngettext("no data for %(count)s minute", "no data for %(count)s minutes", missing)
        parts.append(text % {"count": missing})
    return "; ".join(part for part in parts if part)
