"""Reads the changes of a time bar, and says in a few words what changed."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from django.db.models import QuerySet
from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext

from clustermgr.history.presenters.timebar.episodes import MAX_ROWS
from clusters.domain.keys import Key
from clusters.domain.log import Cause
from clusters.domain.state import State
from clusters.domain.times.moments import end_of, whole_second
from clusters.domain.times.timebar.counts import (
    CHANGES,
    STORED_SECONDS,
    Commit,
    FieldOutcome,
    Tally,
    most_telling,
    tallies,
)
from clusters.domain.times.timebar.windows import Window
from clusters.ledger.change_counts import commits_of, stored_tallies
from clusters.models import Change, Cluster
from clusters.presenters.words import states, values
from clusters.presenters.words.names import name_of
from clusters.presenters.words.states import StateMark

_TABLES = {
    "role": states.ROLE, "node": states.NODE, "disk": states.DISK, "witness": states.RESOURCE,
    "network": states.NETWORK, "access": states.ACCESS, "resource": states.RESOURCE,
}  # fmt: skip
_SENTENCES: dict[tuple[str, str], Promise] = {
    ("node", "down"): lazy("%(name)s is down"),
    ("node", "isolated"): lazy("%(name)s is isolated"),
    ("node", "up"): lazy("%(name)s is up"),
    ("role", "running"): lazy("%(name)s is running"),
    ("role", "failed"): lazy("%(name)s has failed"),
}


@dataclass(frozen=True, slots=True)
class Stop:
    """A moment with changes: what changed, and why or how much."""

    at: datetime
    mark: StateMark
    detail: str = ""


def read_changes(cluster: Cluster, window: Window, known: Sequence[State]) -> tuple[list[Tally], list[Stop]]:
    """Return the counts for the columns of the window, and its changes as text. Names are taken from these states."""
    column = window.length.column
    if column in STORED_SECONDS:
        counts = stored_tallies([cluster.pk], window)
        return counts, counted_stops(counts)
    commits = _commits(cluster, window)
    seconds = 1 if len({whole_second(commit.at) for commit in commits}) <= MAX_ROWS else column
    together = defaultdict(list)
    for commit in commits:
        together[commit.at.timestamp() // seconds].append(commit)
    return tallies(commits, column), [_stop(group, known) for group in together.values()]


def read_counts(cluster: Cluster, window: Window) -> list[Tally]:
    """Return the counts for the columns of the window."""
    column = window.length.column
    return (
        stored_tallies([cluster.pk], window) if column in STORED_SECONDS else tallies(_commits(cluster, window), column)
    )


def counted_stops(counts: Sequence[Tally]) -> list[Stop]:
    """Return the number of changes of each column, at the moment of its last change."""
    sums: dict[int, Tally] = {}
    for tally in counts:
        if tally.kind == CHANGES:
            sums[tally.slot] = sums[tally.slot].plus(tally) if tally.slot in sums else tally
    return [_counted_stop(tally) for tally in sums.values()]


def last_stop(cluster: Cluster, at: datetime, known: Sequence[State]) -> Stop | None:
    """Return the last change until the end of this moment."""
    last = change_before(cluster, end_of(at))
    if last is None:
        return None
    commits = commits_of(cluster.pk, _changes(cluster).filter(at__gte=last, at__lt=end_of(last)))
    return _stop(commits, known) if commits else None


def change_before(cluster: Cluster, at: datetime) -> datetime | None:
    """Return the last moment with a change before this one."""
    found = _changes(cluster).filter(at__lt=at).order_by("-at").values_list("at", flat=True).first()
    return found and whole_second(found)


def change_after(cluster: Cluster, at: datetime) -> datetime | None:
    """Return the first moment with a change after this one."""
    found = _changes(cluster).filter(at__gte=end_of(at)).order_by("at").values_list("at", flat=True).first()
    return found and whole_second(found)


def _changes(cluster: Cluster) -> QuerySet[Change]:
    return Change.objects.filter(cluster=cluster)


def _commits(cluster: Cluster, window: Window) -> list[Commit]:
    return commits_of(cluster.pk, _changes(cluster).filter(at__gte=window.start, at__lt=window.end))


def _counted_stop(tally: Tally) -> Stop:
    tone = tally.weight.name.lower()
    shape = "running" if tone == "calm" else tone
    return Stop(whole_second(tally.last_at), StateMark(shape, tone, _count_text(tally.count)))


def _count_text(count: int) -> str:
    return ngettext("%(count)s change", "%(count)s changes", count) % {"count": count}


def _stop(commits: Sequence[Commit], known: Sequence[State]) -> Stop:
    at = whole_second(max(commit.at for commit in commits))
    count = sum(commit.count for commit in commits)
    outcome = most_telling(commits)
    if outcome is None:
        text = _("%(name)s changed") % {"name": _name(commits[0].key, known)} if count == 1 else _count_text(count)
        return Stop(at, StateMark("running", "calm", text))
    has_cause = outcome.cause in values.CAUSES and outcome.cause != Cause.UNKNOWN
    details = (str(values.CAUSES[outcome.cause][2]) if has_cause else "", _count_text(count) if count > 1 else "")
    return Stop(at, _mark(outcome, known), " · ".join(filter(None, details)))


def _mark(outcome: FieldOutcome, known: Sequence[State]) -> StateMark:
    kind = outcome.key.kind
    name = _name(outcome.key, known)
    if kind == "cluster":
        if outcome.weight:
            return StateMark("crit", "crit", _("%(name)s has lost its quorum") % {"name": name})
        return StateMark("running", "calm", _("%(name)s has quorum") % {"name": name})
    if others := outcome.count - 1:
        name = _("%(name)s and %(count)s more") % {"name": name, "count": others}
    if outcome.is_move:
        figures = {"name": name, "node": _name(Key("node", outcome.after), known), "count": outcome.count}
        text = ngettext("%(count)s role moved to %(node)s", "%(count)s roles moved to %(node)s", outcome.count)
        return StateMark("moving", "calm", (text if others else _("%(name)s moved to %(node)s")) % figures)
    mark = states.mark(_TABLES[kind], outcome.after)
    sentence = None if others else _SENTENCES.get((kind, outcome.after))
    return StateMark(mark.shape, mark.tone, str(sentence) % {"name": name} if sentence else f"{name}: {mark.word}")


def _name(key: Key, known: Sequence[State]) -> str:
    return name_of(next((state for state in known if key in state), known[0]), key)
