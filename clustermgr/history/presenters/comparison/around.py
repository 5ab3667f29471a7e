"""The tab "Before and after" of an object at an earlier moment."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime
from itertools import groupby

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clustermgr.history.presenters.comparison.authors import authors
from clusters.domain.items import Item
from clusters.domain.keys import Key
from clusters.domain.times.comparison.fields import EXISTENCE, PARENTS
from clusters.domain.times.moments import whole_second, with_moment
from clusters.ledger.past.last_changes import Span, origins
from clusters.ledger.past.later_changes import LaterChange, steps_around
from clusters.presenters.current_state import moment_of
from clusters.presenters.details.details import TabSpec, TabSubject
from clusters.presenters.person_zone import shown_zone
from clusters.presenters.subject_urls import subject_href
from clusters.presenters.words import states
from clusters.presenters.words.comparison import Wording
from clusters.presenters.words.durations import duration
from clusters.presenters.words.moments import short_time
from clusters.presenters.words.states import StateMark

BEFORE = 4
AFTER = 2
"""The changes that the tab shows."""
MAX_PARTS = 8
STATES = {"role": states.ROLE, "node": states.NODE, "disk": states.DISK, "network": states.NETWORK}


@dataclass(frozen=True, slots=True)
class Happening:
    """One change of an object. The moment itself has no `href`."""

    time: str
    href: str = ""
    mark: StateMark | None = None
    texts: tuple[str, ...] = ()
    remark: str = ""


@dataclass(frozen=True, slots=True)
class Around:
    """The content of `history/around.html`."""

    happenings: tuple[Happening, ...]
    has_later: bool


def around(subject: TabSubject) -> Around:
    """Return the last changes of the object before the moment, and the first ones after it."""
    moment = moment_of(subject.cluster)
    assert moment
    seq = moment.snapshot.seq
    before, after = steps_around(subject.cluster.pk, seq, list(_parts(subject))[:MAX_PARTS], 2 * BEFORE)
    earlier = _by_change(before)
    later = _by_change(after)
    # A setting explains more than the third change of state in one failover.
    settings = [steps for steps in earlier[:-BEFORE] if not all(map(_is_routine, steps))]
    earlier = [settings[-1], *earlier[1 - BEFORE :]] if settings else earlier[-BEFORE:]
    happenings = (
        *(_happening(subject, steps, moment.at) for steps in earlier),
        Happening(short_time(moment.at, moment.at, shown_zone(subject.cluster))),
        *(_happening(subject, steps, moment.at) for steps in later[:AFTER]),
    )
    return Around(happenings, bool(later))


def _parts(subject: TabSubject) -> Iterator[Item]:
    yield subject.item
    for kind, (parent, field) in PARENTS.items():
        if parent == subject.kind:
            yield from subject.state.where(kind, field, subject.id)


def _by_change(steps: Iterable[LaterChange]) -> list[list[LaterChange]]:
    # The object itself shows when it is removed, and what the states of its parts mean.
    own = (step for step in steps if not (_is_part(step) and step.difference.field in (EXISTENCE, "state")))
    return [list(together) for _seq, together in groupby(own, key=lambda step: step.seq)]


def _is_part(step: LaterChange) -> bool:
    return step.difference.subject != step.difference.key


def _is_routine(step: LaterChange) -> bool:
    return step.difference.field in ("status", "state", "owner")


def _happening(subject: TabSubject, steps: list[LaterChange], moment: datetime) -> Happening:
    cluster = subject.cluster
    wording = Wording(subject.state)
    first = steps[0]
    mark = None
    texts = []
    for difference in (step.difference for step in steps):
        before, after = wording.texts(difference)
        if difference.field in ("status", "state"):
            mark = states.mark(STATES[subject.kind], difference.after)
        else:
            texts.append(after if difference.field == EXISTENCE else f"{wording.what(difference)}: {before} → {after}")
    distance = duration(abs(whole_second(first.at) - moment))
    remark = (_("%(time)s later") if whole_second(first.at) > moment else _("%(time)s earlier")) % {"time": distance}
    remarks = [] if whole_second(first.at) == moment else [remark]
    if setting := next((step.difference for step in steps if not _is_routine(step)), None):
        found = origins(Span(cluster.pk, first.seq - 1, first.seq), [setting])
        remarks += [author.name for author in authors(cluster, found, subject.names).values()]
    href = with_moment(subject_href(cluster, Key(subject.kind, subject.id)), first.at)
    time = short_time(first.at, moment, shown_zone(cluster))
    return Happening(time, href, mark, tuple(dict.fromkeys(texts)), " · ".join(remarks))


TAB = TabSpec(
    "around", lazy("Before and after"), "history/around.html", around, lambda subject: bool(moment_of(subject.cluster))
)
