"""The preview of a bulk edit: the answer first, then clusters, refusals and changes."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cache

from django.utils.translation import gettext as _

from clustermgr.bulk.domain.lines import CONFLICT, Change
from clustermgr.bulk.domain.notices import EXPORT_UNKNOWN, INFORMATIONAL
from clustermgr.bulk.domain.outcomes import Stage
from clustermgr.bulk.presenters import texts
from clustermgr.bulk.presenters.consequences import MAX_EFFECTS, Consequences, Harm
from clustermgr.bulk.presenters.parts import Group, Part, group_of, short, summary, url_in_list
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.commands.setting_values import Names
from clusters.domain.text.name_lists import split_names
from clusters.presenters.words import values
from vms.domain.items import VirtualMachine
from vms.domain.live_changes import waits_for_start
from vms.domain.setting_specs import Applied, applied
from vms.domain.shared_settings import SHARED

REASON_ABOVE = 5
"""An edit of more roles needs a reason."""
MAX_GROUPS = 12
"""For each setting, and for refusals. The page with all lines has the others."""


@dataclass(frozen=True, slots=True)
class ClusterLine:
    consequences: Consequences
    memory: str


@dataclass(frozen=True, slots=True)
class ChangeLine:
    """`label` is only in the first line of a setting."""

    label: str
    before: str
    after: str
    at_next_start: bool
    group: Group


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
        self.changing, self.refused, self.unchanged = (
            counts[stage] for stage in (Stage.WAITING, Stage.REFUSED, Stage.UNCHANGED)
        )
        self.refused_href = url_in_list(row, Stage.REFUSED)
        self.has_settings = not row.action
        self.objects = texts.counted(row.kind, self.changing)
        self.summary = summary(parts[0])
        self.remarks: list[str] = row.remarks
        self.needs_reason = self.changing > REASON_ABOVE or (bool(row.action) and ACTIONS[row.action].wants_reason)
        figures = {"count": self.changing, "objects": texts.counted(row.kind, counts.total()), "what": self.summary}
        wording = _("%(what)s: %(count)s of %(objects)s") if row.action else _("Changes for %(count)s of %(objects)s")
        self.title = wording % figures
        by_warning = sorted(consequences, key=lambda one: not one.warning)
        self.clusters = [ClusterLine(one, _more_memory(one.part)) for one in by_warning]
        self.harms: list[Harm] = [harm for one in by_warning for harm in one.harms]
        self.effects = list(dict.fromkeys(text for one in consequences for text in one.usual_effects()))[:MAX_EFFECTS]
        self.impacts = [(one.part.cluster_name, one.impact) for one in consequences if one.impact.groups]
        self.warnings = [text for one in consequences for text in one.warnings]
        self.routes = [route for one in consequences for route in one.routes()]
        self.has_best_node = not row.answers.get("target")
        self.conflicts = [conflict for part in parts for conflict in _conflicts(part)]
        self.notes = [parts[0].sentence(note) for note in INFORMATIONAL if any(note in part.notices for part in parts)]
        for part in parts:
            unread = (notice for notice in part.notices if notice not in (*INFORMATIONAL, EXPORT_UNKNOWN))
            self.warnings += [f"{part.cluster_name}: {part.sentence(notice)}" for notice in unread]
        self.needs_approval = any(one.needs_approval for one in consequences)

    @property
    def changed(self) -> Group:
        names = [line.name for part in self._parts for line in part.lines if line.is_sent]
        return group_of(names, self._key, stage=Stage.WAITING)

    @property
    def staying(self) -> Group:
        names = [line.name for part in self._parts for line in part.lines if line.is_unchanged]
        return group_of(names, self._key, stage=Stage.UNCHANGED)

    def refusals(self) -> list[Reason]:
        return reasons(self._parts, Stage.REFUSED)

    def changes(self) -> Iterator[ChangeLine]:
        """Yield one line for all roles with the same change."""
        names = defaultdict[str, defaultdict[tuple[str, str, bool], list[str]]](lambda: defaultdict(list))
        for part in self._parts:
            describe = cache(lambda change, part=part: change_texts(part, change))
            for line in part.lines:
                for change in line.changes if line.is_sent else ():
                    names[change.setting][*describe(change), _waits(part, line.role, change)].append(line.name)
        for setting in (setting for setting in SHARED if setting in names):
            groups = sorted(names[setting].items(), key=lambda item: -len(item[1]))
            shown = groups if len(groups) <= MAX_GROUPS else groups[: MAX_GROUPS - 1]
            for number, ((before, after, waits), found) in enumerate(shown):
                group = group_of(found, self._key, setting=setting, before=before, after=after)
                yield ChangeLine("" if number else texts.label(setting), before, after, waits, group)
            if others := [name for _change, found in groups[len(shown) :] for name in found]:
                waits = any(change[2] for change, _found in groups[len(shown) :])
                yield ChangeLine("", "", _("Other values"), waits, group_of(others, self._key, setting=setting))


def _conflicts(part: Part) -> Iterator[Conflict]:
    for line in part.lines:
        exported = dict(line.refusal.params) if line.refusal.code == CONFLICT else {}
        for setting, present, wanted in (change for change in line.changes if change.setting in exported):
            shown = (part.value(setting, value) for value in (exported[setting], present, wanted))
            yield Conflict(line.name, part.cluster_name, texts.label(setting), *shown)


def change_texts(part: Part, change: Change) -> tuple[str, str]:
    """Return the value before and after. For a list that only gains or only loses names, return these."""
    setting, before, after = change
    kind = SHARED[setting].kind
    if isinstance(kind, Names) and not kind.is_ordered and before is not None:
        old, new = split_names(before), split_names(after)
        added, removed = (
            ",".join(name for name in one if name not in other) for one, other in ((new, old), (old, new))
        )
        if not (added and removed):
            wording = _("Add %(names)s") if added else _("Remove %(names)s")
            return "", short(wording % {"names": part.value(setting, added or removed)})
    if setting == "notes" and before is not None and after.startswith(f"{before}\n" if before else ""):
        return "", short(_("Add %(names)s") % {"names": after.removeprefix(before).strip()})
    return short(part.value(setting, before)), short(part.value(setting, after))


def reasons(parts: Sequence[Part], stage: Stage) -> list[Reason]:
    """Return why lines are in this stage, the most frequent reason first."""
    names = defaultdict[str, list[str]](list)
    clusters = defaultdict[str, set[str]](set)
    for part in (part for part in parts if part.row.counts.get(stage)):
        for line, outcome in zip(part.lines, part.outcomes, strict=True):
            if outcome.stage is stage:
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


def _waits(part: Part, role: str, change: Change) -> bool:
    if applied(change.setting) is Applied.IMMEDIATELY:
        return False
    machine = part.state.find(VirtualMachine, role)
    return machine is not None and waits_for_start(part.state, machine, change.setting, change.after)


def _more_memory(part: Part) -> str:
    changes = [one for line in part.lines if line.is_sent for one in line.changes if one.setting == "memory_mb"]
    if any(change.before is None for change in changes):
        return _("unknown")
    more = sum(int(change.after) - int(change.before or 0) for change in changes)
    sign = "+" if more > 0 else "−"
    return f"{sign}{values.memory(abs(more))}" if more else texts.NONE
