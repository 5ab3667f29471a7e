"""The column of the form "Properties" that lists what *Apply* would change."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass

from django.utils.text import Truncator
from django.utils.translation import gettext as _

from clusters.presenters.impacts import ShownImpact, present_impact
from clusters.presenters.properties.edits import Edit
from clusters.presenters.properties.sections import Section, Setting
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence

MAX_CHARACTERS = 120


@dataclass(frozen=True, slots=True)
class PendingChange:
    """One line, such as "Memory: 16 GB → 24 GB". `name` is that of its first field."""

    name: str
    label: str
    text: str
    when: str


@dataclass(frozen=True, slots=True)
class PendingChanges:
    """The content of `clusters/properties/_changes.html`."""

    changes: tuple[PendingChange, ...]  # those that are applied immediately first
    problems: tuple[str, ...]  # invalid values, and what the cluster would refuse
    warnings: tuple[str, ...]
    impact: ShownImpact  # posted back as in dialogs
    fit: str
    risk: int  # decides whether a second person must approve


def pending_changes(edit: Edit, sections: Sequence[Section]) -> PendingChanges:
    """Return the changes in these sections, and their consequences."""
    settings = [setting for section in sections for setting in section.settings]
    together = defaultdict[str, list[Setting]](list)
    for setting in sorted(settings, key=lambda setting: setting.when):
        if setting.is_changed:
            together[setting.part_of or setting.field.name].append(setting)
    names = names_of(edit.state)
    labels = {setting.field.name: setting.part_of or setting.field.label for setting in settings}
    errors = (_labeled(labels.get(name, ""), error) for name, error in edit.errors.items())
    refusal, fit = edit.own.outlook() if edit.own else ("", "")
    refusals = (sentence(reason, names) for reason in dict.fromkeys(edit.refusals.values()))
    effects = (*edit.assessed.immediate_effects, *edit.assessed.later_effects)
    return PendingChanges(
        changes=tuple(map(_change, together.values())),
        problems=tuple(filter(None, (*errors, refusal, *refusals))),
        warnings=tuple(sentence(effect, names) for effect in effects),
        impact=present_impact(edit.assessed.impact.harms(), edit.state),
        fit=fit,
        risk=edit.assessed.risk,
    )


def _labeled(label: str, error: str) -> str:
    return error if error.startswith(label) else f"{label}: {error}"


def _change(settings: Sequence[Setting]) -> PendingChange:
    first = settings[0]
    if first.part_of:
        text = ", ".join(f"{setting.field.label}: {setting.entered}" for setting in settings)
    else:
        text = " → ".join(Truncator(value).chars(MAX_CHARACTERS) for value in (first.stored, first.entered or ""))
    label = first.part_of or first.field.label
    return PendingChange(first.field.name, label, text, first.when or _("Applied immediately"))
