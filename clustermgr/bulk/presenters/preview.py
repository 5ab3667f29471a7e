"""The preview of a bulk edit: the answer first, then clusters, refusals and changes."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property

from django.utils.translation import gettext as _

from clustermgr.bulk.domain.lines import CONFLICT, EditSource
from clustermgr.bulk.domain.notices import (
    CHANGED_SINCE_EXPORT,
    ENCODING_ASSUMED,
    EXPORT_UNKNOWN,
    LINES_REFUSED,
    NO_EXPORT_ID,
)
from clustermgr.bulk.domain.outcomes import Stage
from clustermgr.bulk.presenters import texts
from clustermgr.bulk.presenters.changes import change_lines
from clustermgr.bulk.presenters.consequences import MAX_EFFECTS, Consequences, Harm
from clustermgr.bulk.presenters.parts import Group, Part, group_of, short, summary, url_in_list
from clusters.domain.actions.registry import ACTIONS
from clusters.presenters.actions.links import action_title
from clusters.presenters.words import values

REASON_ABOVE = 5
"""An edit of more roles needs a reason."""
MAX_GROUPS = 12
"""Of refusals. The page with all lines has the others."""
NOT_BY_CLUSTER = (NO_EXPORT_ID.code, CHANGED_SINCE_EXPORT.code, EXPORT_UNKNOWN.code, LINES_REFUSED, ENCODING_ASSUMED)
"""The notices that the preview shows elsewhere."""


@dataclass(frozen=True, slots=True)
class ClusterLine:
    consequences: Consequences
    memory: str


@dataclass(frozen=True, slots=True)
class Reason:
    """`clusters` are only named in an edit of several."""

    text: str
    group: Group
    clusters: str = ""


@dataclass(frozen=True, slots=True)
class Conflict:
    name: str
    cluster: str
    label: str
    exported: str
    present: str
    wanted: str


class Preview:
    def __init__(self, parts: Sequence[Part], consequences: Sequence[Consequences]) -> None:
        row = parts[0].row
        self._parts = parts
        self._key = row.key
        counts = sum((Counter(part.row.counts) for part in parts), Counter[str]())
        self._notices = [notice for part in parts for notice in part.notices]
        counts[Stage.REFUSED] += sum(
            int(dict(one.params)["count"]) for one in self._notices if one.code == LINES_REFUSED
        )
        self.changing, self.refused, self.unchanged = (
            counts[stage] for stage in (Stage.WAITING, Stage.REFUSED, Stage.UNCHANGED)
        )
        self.refused_href = url_in_list(row, Stage.REFUSED)
        self.has_settings = not row.action
        self.button = _button(row.action, texts.counted(row.kind, self.changing), self.changing)
        self.summary = summary(parts[0])
        self.remarks: list[str] = row.remarks
        self.needs_reason = self.changing > REASON_ABOVE or (bool(row.action) and ACTIONS[row.action].wants_reason)
        figures = {"count": self.changing, "objects": texts.counted(row.kind, counts.total()), "what": self.summary}
        wording = _("%(what)s: %(count)s of %(objects)s") if row.action else _("Changes for %(count)s of %(objects)s")
        self.title = wording % figures
        by_warning = sorted(consequences, key=lambda one: not one.has_warning)
        self.clusters = [ClusterLine(one, _more_memory(one.part)) for one in by_warning]
        self.harms: list[Harm] = [harm for one in by_warning for harm in one.harms]
        self.effects = list(dict.fromkeys(text for one in consequences for text in one.usual_effects()))[:MAX_EFFECTS]
        self.impacts = [(one.part.cluster_name, one.impact) for one in consequences if one.impact.groups]
        self.warnings = [*(text for one in consequences for text in one.warnings), *self._warnings_about_values()]
        self.routes = [route for one in consequences for route in one.routes()]
        self.has_best_node = not row.answers.get("target")
        self.conflicts = [conflict for part in parts for conflict in _conflicts(part)]
        self.notes = [parts[0].sentence(CHANGED_SINCE_EXPORT)] if CHANGED_SINCE_EXPORT in self._notices else []
        self.changes = change_lines(parts) if self.has_settings else []
        is_file = row.origin == EditSource.FILE
        self.removals = sum(line.group.count for line in self.changes if line.is_removal) if is_file else 0
        self.is_compared_with_export = is_file and {NO_EXPORT_ID, EXPORT_UNKNOWN}.isdisjoint(self._notices)
        self.needs_approval = any(one.needs_approval for one in consequences)

    @property
    def changed(self) -> Group:
        names = [line.name for part in self._parts for line in part.lines if line.is_sent]
        return group_of(names, self._key, stage=Stage.WAITING)

    @property
    def staying(self) -> Group:
        names = [line.name for part in self._parts for line in part.lines if line.is_unchanged]
        return group_of(names, self._key, stage=Stage.UNCHANGED)

    @cached_property
    def refusals(self) -> list[Reason]:
        """Conflicts have their own table."""
        return reasons(self._parts, Stage.REFUSED, left_out=CONFLICT)

    def _warnings_about_values(self) -> Iterator[str]:
        if warning := self._parts[0].encoding_warning:
            yield warning
        if NO_EXPORT_ID in self._notices:
            yield self._parts[0].sentence(NO_EXPORT_ID)
        for part in self._parts:
            for notice in part.notices:
                if notice.code not in NOT_BY_CLUSTER:
                    yield f"{part.cluster_name}: {part.sentence(notice)}"


def _button(action: str, objects: str, count: int) -> str:
    return action_title(ACTIONS[action], objects, count) if action else _("Apply to %(objects)s") % {"objects": objects}


def _conflicts(part: Part) -> Iterator[Conflict]:
    for line in part.lines:
        exported = dict(line.refusal.params) if line.refusal.code == CONFLICT else {}
        for setting, present, wanted in (change for change in line.changes if change.setting in exported):
            shown = (part.value(setting, value) for value in (exported[setting], present, wanted))
            yield Conflict(line.name, part.cluster_name, texts.label(setting), *shown)


def reasons(parts: Sequence[Part], stage: Stage, left_out: str | None = None) -> list[Reason]:
    """Return why lines are in this stage, the most frequent reason first. `left_out` is the code of a reason."""
    names = defaultdict[str, list[str]](list)
    clusters = defaultdict[str, set[str]](set)
    for part in (part for part in parts if part.row.counts.get(stage)):
        for line, outcome in zip(part.lines, part.outcomes, strict=True):
            if outcome.stage is stage and outcome.why.code != left_out:
                text = part.sentence(outcome.why)
                names[text].append(line.name)
                if len(parts) > 1 and text:
                    clusters[text].add(part.cluster_name)
    key = parts[0].row.key
    groups = sorted(names.items(), key=lambda item: -len(item[1]))
    found = [
        Reason(text, group_of(names, key, stage=stage, why=short(text)), texts.first_names(sorted(clusters[text])))
        for text, names in groups[:MAX_GROUPS]
    ]
    others = [name for _text, names in groups[MAX_GROUPS:] for name in names]
    return [*found, Reason(_("Other reasons."), group_of(others, key, stage=stage))] if others else found


def _more_memory(part: Part) -> str:
    changes = [one for line in part.lines if line.is_sent for one in line.changes if one.setting == "memory_mb"]
    if any(change.before is None for change in changes):
        return _("unknown")
    more = sum(int(change.after) - int(change.before or 0) for change in changes)
    sign = "+" if more > 0 else "−"
    return f"{sign}{values.exact_size(abs(more))}" if more else texts.NONE
