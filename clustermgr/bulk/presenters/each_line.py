"""A bulk edit with one line for each role: as a page, and as a CSV file."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from django.utils.translation import gettext as _

from clustermgr.bulk.domain.lines import Change, Line
from clustermgr.bulk.domain.outcomes import LineOutcome, Stage
from clustermgr.bulk.presenters import texts
from clustermgr.bulk.presenters.changes import change_texts
from clustermgr.bulk.presenters.parts import Part, short
from clustermgr.bulk.presenters.result import stage_mark
from clustermgr.bulk.presenters.settings_sheet import EMPTY_REMOVES, editable_cell
from clusters.presenters.editable_csv import protected
from clusters.presenters.words.states import StateMark


@dataclass(frozen=True, slots=True)
class ShownLine:
    part: Part
    line: Line
    outcome: LineOutcome

    @property
    def mark(self) -> StateMark:
        if self.outcome.stage is Stage.WAITING and self.part.row.confirmed_at is None:
            return StateMark("queued", "calm", _("Will change"))
        return stage_mark(self.outcome.stage)

    @property
    def why(self) -> str:
        return self.part.sentence(self.outcome.why)

    @property
    def changes(self) -> list[tuple[str, str, str]]:
        value = self.part.value
        return [(texts.label(name), value(name, old), value(name, new)) for name, old, new in self.line.changes]

    def matches(self, query: Mapping[str, str]) -> bool:
        """Return whether the line is in the group that a link of the preview or the result names."""
        if query.get("stage", self.outcome.stage) != self.outcome.stage:
            return False
        if "why" in query and query["why"] != short(self.why):
            return False
        if "setting" not in query:
            return True
        changes = [change for change in self.line.changes if change.setting == query["setting"] and self.line.is_sent]
        wanted = query.get("before"), query.get("after")
        return any("after" not in query or change_texts(self.part, change) == wanted for change in changes)


def shown_lines(parts: Sequence[Part], query: Mapping[str, str]) -> list[ShownLine]:
    lines = (ShownLine(part, *pair) for part in parts for pair in zip(part.lines, part.outcomes, strict=True))
    return [line for line in lines if line.matches(query)]


def _before_heading(setting: str) -> str:
    return _("%(setting)s (before)") % {"setting": texts.label(setting)}


def sheet(lines: Sequence[ShownLine], *, is_editable: bool = False) -> Iterator[Sequence[str]]:
    """Yield the headings and the lines. The settings have their new values, so the file can be imported."""
    settings = list(dict.fromkeys(change.setting for shown in lines for change in shown.line.changes))
    labels = [texts.label(setting) for setting in settings]
    earlier = [_before_heading(setting) for setting in settings]
    yield [_("Cluster"), _("Name"), _("Result"), _("Reason"), *labels, *earlier]
    for shown in lines:
        part, changes = shown.part, {change.setting: change for change in shown.line.changes}
        found = [changes.get(setting) for setting in settings]
        # An empty cell would remove tags and notes.
        after = [_new_value(part, one, is_editable) if one else _("unchanged") for one in found]
        before = [part.value(one.setting, one.before) if one else "" for one in found]
        names = (part.row.cluster.name, shown.line.name)
        yield [*(map(protected, names) if is_editable else names), shown.mark.word, shown.why, *after, *before]


def _new_value(part: Part, change: Change, is_editable: bool) -> str:
    if not is_editable:
        return part.value(change.setting, change.after)
    return editable_cell(change.setting, change.after, part.nodes) or ("" if change.setting in EMPTY_REMOVES else "-")
