"""The history of an object: where it ran, as a table and a timeline."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime, timedelta
from math import ceil
from urllib.parse import urlencode

from django.db.models import Count
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext

from clusters.domain.keys import Key
from clusters.models import Change, Ledger
from clusters.presenters.current_state import moment_of
from clusters.presenters.details.details import TabSubject
from clusters.presenters.details.last_move import current_move, evidence_of, sentence_of
from clusters.presenters.details.why import PastMove, moves, transitions
from clusters.presenters.past_records import happened_to
from clusters.presenters.words import values

LEFT = 120
RIGHT = 1000
LANE = 30
TOP = 26
PERIODS = {
    "hour": (lazy("1 hour"), timedelta(hours=1), timedelta(minutes=10)),
    "day": (lazy("24 hours"), timedelta(days=1), timedelta(hours=3)),
    "fortnight": (lazy("14 days"), timedelta(days=14), timedelta(days=2)),
    "year": (lazy("1 year"), timedelta(days=365), timedelta(days=30)),
}
"""By name: label and length of the period, and the distance between the labels of its time axis."""


@dataclass(frozen=True, slots=True)
class Lane:
    """The line of one node."""

    y: int
    text_y: int
    name: str


@dataclass(frozen=True, slots=True)
class Stay:
    """A period on one node."""

    x: float
    y: int
    width: float
    now: bool


@dataclass(frozen=True, slots=True)
class Jump:
    """A move between two nodes, with its cause."""

    x: float
    y1: int
    y2: int
    middle: float
    icon_x: float
    icon_y: float
    icon: str
    css: str


@dataclass(frozen=True, slots=True)
class Tick:
    x: float
    at: datetime


@dataclass(frozen=True, slots=True)
class Timeline:
    """The coordinates of the timeline (`clusters/details/_timeline.svg`)."""

    height: int
    bottom: int
    lanes: tuple[Lane, ...]
    stays: tuple[Stay, ...]
    jumps: tuple[Jump, ...]
    ticks: tuple[Tick, ...]
    show: str


@dataclass(frozen=True, slots=True)
class Period:
    name: str
    label: str
    selected: bool


@dataclass(frozen=True, slots=True)
class HistoryReason:
    """A cause of moves, to filter by."""

    name: str
    label: str
    icon: str
    count: int
    selected: bool


@dataclass(frozen=True, slots=True)
class History:
    """The content of `clusters/details/_history.html`."""

    name: str
    answer: str
    evidence: str
    summary: str
    moves: tuple[PastMove, ...]
    timeline: Timeline | None
    periods: tuple[Period, ...]
    causes: tuple[HistoryReason, ...]
    sheet: str
    slug: str


def history(subject: TabSubject) -> History:
    """Return the reason for the last move, then the timeline and the table of all moves."""
    past = moves(subject.cluster, subject.kind, subject.id, subject.names)
    moment = moment_of(subject.cluster)
    head = Ledger.objects.filter(cluster=subject.cluster)
    now = moment.end if moment else head.values_list("at", flat=True).first()
    period = _period(past, now, subject.options.get("period", ""))
    current = current_move(subject)
    last = current or (past[0] if past else None)
    without_moves = _("No moves since the console started monitoring this role.")
    counts = _count_by_cause(subject)
    total = sum(counts.values())
    failovers = counts["failover"]
    cause = subject.options.get("cause", "")
    total_text = ngettext("%(count)s move recorded", "%(count)s moves recorded", total) % {"count": total}
    failover_text = ngettext("%(count)s of them a failover", "%(count)s of them failovers", failovers)
    summary = f"{total_text}, {failover_text % {'count': failovers}}." if failovers else f"{total_text}."
    return History(
        name=subject.item.name,
        answer=sentence_of(last, now=current is not None) if last else without_moves,
        evidence=evidence_of(last) if last else "",
        summary=summary if past else "",
        moves=moves(subject.cluster, subject.kind, subject.id, subject.names, cause) if cause else past,
        timeline=_timeline(subject, past, now, period) if now else None,
        periods=tuple(Period(name, str(label), name == period) for name, (label, *_lengths) in PERIODS.items()),
        causes=_causes(counts, cause),
        sheet=_sheet(subject, cause),
        slug=subject.slug,
    )


def _sheet(subject: TabSubject, cause: str) -> str:
    url = reverse("move-sheet", args=[subject.slug, subject.kind, subject.id])
    return f"{url}?{urlencode({'cause': cause})}" if cause else url


def _count_by_cause(subject: TabSubject) -> Counter[str]:
    """Return the number of moves by cause."""
    changes = transitions(subject.cluster, subject.kind, subject.id).order_by()
    return Counter(dict(changes.values_list("cause").annotate(Count("pk"))))


def _causes(counts: Counter[str], selected: str) -> tuple[HistoryReason, ...]:
    """Return the causes to filter by, most frequent first. The selected one is included even without moves."""
    names = [name for name, _count in counts.most_common()]
    if selected and selected not in counts:
        names.append(selected)
    causes = ((name, values.CAUSES.get(name, values.CAUSES["unknown"])) for name in names)
    return tuple(
        HistoryReason(name, str(word), icon, counts[name], name == selected) for name, (icon, _css, word) in causes
    )


def _period(past: tuple[PastMove, ...], now: datetime | None, selected: str) -> str:
    """Return the selected period, or the shortest that contains the last six moves."""
    if selected in PERIODS:
        return selected
    if now is None or not past:
        return "day"
    oldest = now - past[min(len(past), 6) - 1].at
    return next((name for name, (_label, span, _step) in PERIODS.items() if oldest < span), "year")


def _timeline(subject: TabSubject, past: tuple[PastMove, ...], now: datetime, period: str) -> Timeline | None:
    nodes = subject.state.nodes()
    if not nodes or not getattr(subject.item, "owner", ""):
        return None
    _label, span, step = PERIODS[period]
    start = now - span
    lane = {node.id: TOP + LANE * place for place, node in enumerate(nodes)}

    def x(at: datetime) -> float:
        return round(LEFT + (RIGHT - LEFT) * max(0.0, (at - start) / span), 1)

    recent = sorted(
        (move for move in past if move.at > start and move.source_id in lane and move.target_id in lane),
        key=lambda move: move.at,
    )
    since = max(start, _known_since(subject, past) or start)
    stays = []
    at_node = recent[0].source_id if recent else subject.item.owner
    for move in recent:
        stays.append(Stay(x(since), lane[at_node] - 5, max(1.5, x(move.at) - x(since)), False))
        since = move.at
        at_node = move.target_id
    if at_node in lane:
        stays.append(Stay(x(since), lane[at_node] - 5, max(3.0, RIGHT - x(since)), bool(recent)))
    bottom = TOP + LANE * len(nodes)
    return Timeline(
        bottom + 22,
        bottom - 16,
        tuple(Lane(lane[node.id], lane[node.id] + 4, node.name) for node in nodes),
        tuple(stays),
        tuple(_jump(x(move.at), lane[move.source_id], lane[move.target_id], move) for move in recent),
        tuple(Tick(x(at), at) for at in _round(start, now, step)),
        "clock" if span <= timedelta(days=1) else "day",
    )


def _round(start: datetime, now: datetime, step: timedelta) -> Iterator[datetime]:
    """Yield the round times of a period: full hours, days, or months of 30 days."""
    midnight = start.replace(hour=0, minute=0, second=0, microsecond=0)
    at = midnight + step * ceil((start - midnight) / step)
    while at <= now:
        yield at
        at += step


def _known_since(subject: TabSubject, past: tuple[PastMove, ...]) -> datetime | None:
    """Return when the console first recorded the object. Nothing is drawn before that time."""
    own = happened_to(subject.cluster, Key(subject.kind, subject.id))
    changes = Change.objects.filter(
        own, cluster=subject.cluster, kind=subject.kind, key=subject.id, after__isnull=False
    )
    first_change = changes.order_by("seq").values_list("at", flat=True).first()
    return min([at for at in (first_change, past[-1].at if past else None) if at], default=None)


def _jump(x: float, y1: int, y2: int, move: PastMove) -> Jump:
    middle = (y1 + y2) / 2
    return Jump(x=x, y1=y1, y2=y2, middle=middle, icon_x=x - 7, icon_y=middle - 7, icon=move.icon, css=move.css)
