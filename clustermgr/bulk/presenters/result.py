"""The result of a bulk edit, while it runs and afterwards, and the list of recent ones."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import chain

from django.urls import reverse
from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext, pgettext_lazy

from clustermgr.bulk.domain.outcomes import (
    MAY_HAVE_CHANGED,
    NEVER_SENT,
    OPEN_STAGES,
    SUCCESSES,
    Stage,
    retryable_stages,
)
from clustermgr.bulk.models import BulkEdit
from clustermgr.bulk.presenters import texts
from clustermgr.bulk.presenters.consequences import margin_text
from clustermgr.bulk.presenters.parts import Part, edit_url, summary, url_in_list
from clustermgr.bulk.presenters.preview import Reason, reasons
from clustermgr.bulk.presenters.routes import Route, taken_routes
from clustermgr.bulk.services import edits
from clusters.access import permissions
from clusters.access.permissions import User
from clusters.domain.requests.approvals import Outcome
from clusters.incidents.margins import margin_now
from clusters.presenters.forecasts.present_verdicts import state_with_age
from clusters.presenters.words.states import StateMark

STAGES: dict[Stage, tuple[str, str, Promise]] = {
    Stage.DONE: ("good", "calm", lazy("Done")),
    Stage.NEXT_START: ("queued", "calm", lazy("Applied at the next start")),
    Stage.FAILED: ("crit", "crit", lazy("Failed")),
    Stage.PARTLY: ("crit", "crit", lazy("Partly changed")),
    Stage.UNKNOWN: ("unknown", "warn", lazy("Result unknown")),
    Stage.LEFT_OUT: ("warn", "warn", lazy("Left out")),
    Stage.STOPPED: ("off", "calm", pgettext_lazy("bulk edit", "Stopped")),
    Stage.WORKING: ("busy", "work", pgettext_lazy("bulk edit", "In progress")),
    Stage.APPROVAL: ("queued", "work", lazy("Waiting for approval")),
    Stage.WAITING: ("queued", "calm", pgettext_lazy("bulk edit", "Waiting")),
    Stage.REFUSED: ("off", "calm", lazy("Refused in the preview")),
    Stage.UNCHANGED: ("off", "calm", lazy("No change needed")),
}
PROBLEMS = (Stage.FAILED, Stage.PARTLY, Stage.UNKNOWN, Stage.LEFT_OUT)
EXPLAINED = (*PROBLEMS, Stage.STOPPED, Stage.NEXT_START, Stage.REFUSED)
LISTED_AT_END = (Stage.DONE, Stage.UNCHANGED)
"""While an edit runs, these would need all its lines every second."""
BAR = {"done": SUCCESSES, "failed": PROBLEMS, "working": (Stage.WORKING,)}


def stage_mark(stage: Stage) -> StateMark:
    shape, tone, word = STAGES[stage]
    return StateMark(shape, tone, str(word))


class Counts:
    """Roles that were refused in the preview, or needed no change, are no part of `total`."""

    def __init__(self, rows: Iterable[BulkEdit]) -> None:
        self.by_stage = sum((Counter(row.counts) for row in rows), Counter[str]())
        self.total = self.by_stage.total() - self.of(NEVER_SENT)
        self.done = self.of(SUCCESSES)
        self.problems = self.of(PROBLEMS)

    def of(self, stages: Iterable[Stage]) -> int:
        return sum(self.by_stage[stage] for stage in stages)


@dataclass(frozen=True, slots=True)
class Section:
    """The roles in one stage. `select` opens the list with them."""

    mark: StateMark
    count: int
    reasons: Sequence[Reason]
    select: str


class Result:
    def __init__(self, parts: Sequence[Part], user: User) -> None:
        self._parts = parts
        self.row = row = parts[0].row
        self.counts = counts = Counts(part.row for part in parts)
        self.is_running = any(part.row.idle_since is None for part in parts)
        self.summary = summary(parts[0])
        self.encoding_warning = parts[0].encoding_warning
        # They can name roles of clusters that others may not read.
        self.remarks: list[str] = row.remarks if row.requested_by_id == user.pk else []
        figures = {"done": counts.done, "objects": texts.counted(row.kind, counts.total)}
        self.rejections = [
            (part.cluster_name, approval)
            for part in parts
            if (approval := part.row.approval) and approval.outcome == Outcome.REJECTED
        ]
        is_needless = not counts.total and counts.by_stage[Stage.UNCHANGED] and not counts.by_stage[Stage.REFUSED]
        self.title = _("No change needed") if is_needless else self._wording() % figures
        if counts.problems:
            problems = ngettext("%(count)s has a problem.", "%(count)s have a problem.", counts.problems)
            self.title += f". {problems % {'count': counts.problems}}"
        running = [part.row for part in parts if part.row.idle_since is None and not part.row.stop_reason]
        self.stoppable = Counts(one for one in running if edits.may_stop(user, one)).of((Stage.WAITING, Stage.APPROVAL))
        audience = permissions.audience(user)
        own = [part.row for part in parts if not self.is_running and audience.has_actions(part.row.cluster_id)]
        self.repeatable = Counts(own).of(retryable_stages(has_settings=not row.action))
        self._undos = {part.row.pk: edits.undos_of(part.row) for part in parts if not self.is_running}
        in_effect = Counts(one for one in own if not edits.is_undone(one, self._undos[one.pk]))
        self.can_undo = not row.action and bool(in_effect.of(MAY_HAVE_CHANGED - {Stage.FAILED}))
        self.approvals = [
            (part.cluster_name, f"{reverse('approvals')}#{part.row.approval.key}")
            for part in parts
            if part.row.idle_since is None and part.row.approval and part.row.approval.decided_at is None
        ]

    def _wording(self) -> str:
        if self.is_running:
            return _("In progress: %(done)s of %(objects)s done")
        if self.counts.done or not self.counts.by_stage[Stage.STOPPED]:
            return _("Done: %(done)s of %(objects)s")
        if self.rejections:
            return _("Rejected: %(done)s of %(objects)s done")
        return _("Stopped: %(done)s of %(objects)s done")

    def undos(self) -> list[tuple[str, str, Counts]]:
        """Return the URL, the author and the counts of each edit that undoes this one."""
        by_key = defaultdict[str, list[BulkEdit]](list)
        for undo in chain.from_iterable(self._undos.values()):
            by_key[undo.key].append(undo)
        return [(edit_url(key), rows[0].requested_by_name, Counts(rows)) for key, rows in by_key.items()]

    def routes(self) -> list[Route]:
        has_moves = self.row.action and not self.is_running
        return [route for part in self._parts for route in taken_routes(part)] if has_moves else []

    def first_edits(self) -> list[str]:
        """Return the URLs of the edits that had requested approval for the same changes."""
        keys = {edits.first_of_same(part.row) for part in self._parts if part.row.counts.get(Stage.STOPPED)}
        return sorted({edit_url(key) for key in BulkEdit.objects.filter(key__in=keys).values_list("key", flat=True)})

    def stages(self) -> list[tuple[StateMark, int]]:
        found = ((stage, self.counts.by_stage[stage]) for stage in STAGES if stage not in NEVER_SENT)
        return [(stage_mark(stage), count) for stage, count in found if count]

    def bar(self) -> Iterator[tuple[str, str, str]]:
        """Yield the class of each part of the progress bar, where it begins, and its width."""
        begin = 0.0
        for name, stages in BAR.items():
            width = 100 * self.counts.of(stages) / max(self.counts.total, 1)
            yield name, f"{begin:.2f}%", f"{width:.2f}%"
            begin += width

    @property
    def confirmed_at(self) -> datetime | None:
        return self.row.confirmed_at and texts.local_time(self.row.confirmed_at)

    def sections(self) -> Iterator[Section]:
        stages = EXPLAINED if self.is_running else (*EXPLAINED, *LISTED_AT_END)
        for stage in (stage for stage in stages if self.counts.by_stage[stage]):
            select = url_in_list(self.row, stage)
            yield Section(stage_mark(stage), self.counts.by_stage[stage], reasons(self._parts, stage), select)

    def clusters(self) -> Iterator[tuple[str, Counts, str, bool]]:
        """Yield each cluster, its margin, and whether that is too small. The margin is slow to find while the cluster
        changes, so it is shown at the end."""
        for part in self._parts:
            verdict, is_weak = "", False
            if not Counts([part.row]).of(OPEN_STAGES):
                state = state_with_age(part.row.cluster)
                margin = margin_now(part.row.cluster_id, state)
                verdict, is_weak = margin_text(margin, state), not margin.certain
            yield part.cluster_name, Counts([part.row]), verdict, is_weak


@dataclass(frozen=True, slots=True)
class RecentEdit:
    key: str
    summary: str
    counts: Counts
    who: str
    at: datetime | None
    href: str


def recent_edits(user: User, count: int) -> list[RecentEdit]:
    """Return the latest confirmed edits in the clusters that the user may read."""
    rows = edits.visible(user).filter(confirmed_at__isnull=False).order_by("-confirmed_at", "-pk")
    keys = list(dict.fromkeys(rows.values_list("key", flat=True)[: count * 20]))[:count]
    by_key = defaultdict[str, list[BulkEdit]](list)
    for row in rows.filter(key__in=keys).defer("lines", "outcomes", "accepted", "impact", "remarks"):
        by_key[row.key].append(row)
    return [
        RecentEdit(key, summary(Part(row)), Counts(parts), row.requested_by_name, row.confirmed_at, edit_url(key))
        for key, parts in by_key.items()
        for row in parts[:1]
    ]
