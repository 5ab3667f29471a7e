"""The form "Properties": all settings of the selected objects that have a dialog of their own, changed together."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from urllib.parse import urlencode

from django.http import QueryDict
from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.domain.actions import registry
from clusters.domain.actions.definition import AnswerKind, Question
from clusters.domain.actions.permits import Rights
from clusters.domain.actions.submenus import MORE_SETTINGS, PROPERTIES
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.models import Cluster
from clusters.presenters.actions.cluster_settings import label_and_hint
from clusters.presenters.actions.conflicts import with_values
from clusters.presenters.actions.current_values import current, is_read, value_text
from clusters.presenters.actions.dialog import Dialog, dialog
from clusters.presenters.actions.fields import Field
from clusters.presenters.actions.links import PAGES, address, properties_address
from clusters.presenters.actions.pages import OBJECT_PAGES
from clusters.presenters.actions.property_parts import EMPTIED, PropertyPart, changed_answers, changed_only, parts
from clusters.presenters.actions.raised_risks import READ
from clusters.presenters.actions.refill import prefill
from clusters.presenters.actions.targets import TargetOption
from clusters.presenters.current_state import state_of
from clusters.presenters.words.actions import action_label
from clusters.presenters.words.names import Names, name_of, names_of
from clusters.presenters.words.submenus import SECTIONS


@dataclass(frozen=True, slots=True)
class Setting:
    """A field of the form. `reason` says why it cannot be changed now."""

    field: Field
    stored: str  # the text of the stored value, which is shown below a changed one
    is_mixed: bool  # the objects have different values
    can_be_emptied: bool = False  # for different values: an empty field means that they stay
    is_emptied: bool = False
    reason: str = ""
    effects: tuple[str, ...] = ()
    forecast_href: str = ""  # of the forecast for this setting and those above it that change with it

    @property
    def is_list(self) -> bool:
        """Return whether several answers can be selected."""
        return self.field.widget in ("several", "ordered")

    @property
    def has_hints(self) -> bool:
        """Return whether the choices need more than one line each."""
        return self.field.widget == "choice" and any(option.hint for option in self.field.options)


@dataclass(frozen=True, slots=True)
class Section:
    """Settings with a common title."""

    name: str
    title: str
    icon: str
    settings: tuple[Setting, ...]


@dataclass(frozen=True, slots=True)
class Properties:
    """The content of `clusters/properties/form.html`. `pages` are labels and addresses of settings with a page of
    their own."""

    title: str
    subtitle: str
    href: str  # address to post to
    command_href: str  # of "Show as command"
    again_href: str  # of the form with the stored values
    keys: tuple[str, ...]
    token: str
    sections: tuple[Section, ...]
    pages: tuple[tuple[str, str], ...]
    wants_reason: bool
    reason: str
    error: str
    wrong: str  # the name of the field that the error is about, or ""
    effects_read: str  # posted back, as in dialogs

    @property
    def notice(self) -> str:
        """Return why nothing can be changed, if the reason is the same for all settings."""
        reasons = {setting.reason for section in self.sections for setting in section.settings}
        return reasons.pop() if len(reasons) == 1 else ""

    @property
    def errors(self) -> tuple[str, ...]:
        """Return the error as fields show theirs."""
        return (self.error,) if self.error else ()

    @property
    def begins_with_search(self) -> bool:
        """Return whether the search has the focus: no field needs attention."""
        settings = (setting for section in self.sections for setting in section.settings)
        return not self.wrong and not any(setting.field.conflict for setting in settings)


def present_properties(
    cluster: Cluster,
    keys: Sequence[Key],
    rights: Rights,
    token: str,
    posted: QueryDict,
    error: str = "",
    wrong: str = "",
) -> Properties:
    """Return the form with the stored values, and with the changes that the user has entered.

    `wrong` is the question that the error is about, if it is about one.
    """
    state = state_of(cluster)
    names = names_of(state)
    sections: dict[str, Section] = {}
    wants_reason = False
    for part in parts(state, keys):
        shown = dialog(cluster, part.action, part.keys, rights, token)
        title = str(part.group.title if part.group else SECTIONS.get(part.action.name, ""))
        title = title or action_label(part.action.name)
        icon = part.group.icon if part.group else part.action.icon
        section = sections.get(title, Section(f"{part.action.name}-{len(sections)}", title, icon, ()))
        settings = _settings(part, shown, state, names, posted)
        sections[title] = replace(section, settings=(*section.settings, *settings))
        wants_reason |= part.action.wants_reason
    is_cluster = keys[0].kind == "cluster"
    what = cluster.name if is_cluster else name_of(state, keys[0])
    count = _("%(count)s selected") % {"count": len(keys)}
    return Properties(
        title=_("Properties of %(what)s") % {"what": what} if len(keys) == 1 else f"{_('Properties')} · {count}",
        subtitle="" if is_cluster else cluster.name,
        href=f"{reverse('properties', args=[cluster.slug])}?{urlencode({'kind': keys[0].kind})}",
        command_href=f"{reverse('properties-command', args=[cluster.slug])}?{urlencode({'kind': keys[0].kind})}",
        again_href=properties_address(cluster.slug, keys),
        keys=tuple(key.id for key in keys),
        token=token,
        sections=tuple(sections.values()),
        pages=_pages(state, keys, cluster.slug),
        wants_reason=wants_reason,
        reason=posted.get("reason", ""),
        error=error,
        wrong=wrong,
        effects_read=posted.get(READ, ""),
    )


def _pages(state: State, keys: Sequence[Key], slug: str) -> tuple[tuple[str, str], ...]:
    """Return the settings of a single object that have a page, such as the disks of a virtual machine."""
    if len(keys) > 1:
        return ()
    key = keys[0]
    places = (PROPERTIES, MORE_SETTINGS)
    actions = [action for action in registry.ACTIONS.values() if action.submenu in places and action.name in PAGES]
    own = [action for action in actions if key.kind in action.kinds and action.applies(state, key)]
    pages = [page for page in OBJECT_PAGES if page.submenu in places and page.applies(state, key)]
    return (
        *((str(SECTIONS.get(row.name, "")) or f"{action_label(row.name)}…", address(row, slug, keys)) for row in own),
        *((str(page.label), page.address(slug, key)) for page in pages),
    )


def _settings(part: PropertyPart, shown: Dialog, state: State, names: Names, posted: QueryDict) -> tuple[Setting, ...]:
    """Return the fields of an action. Changed ones keep what the user has entered; others show the stored value."""
    shown = with_values(shown, part.action, state, part.keys, changed_only(part, posted))
    questions = {question.name: question for question in part.action.questions}
    settings = [_setting(field, questions[field.name], part, state, names, posted) for field in shown.fields]
    entered = {name: posted.getlist(name) for name in changed_answers(part, posted)}
    filled = prefill(replace(shown, fields=tuple(setting.field for setting in settings)), entered).fields
    pairs = zip(settings, filled, strict=True)
    *others, last = (replace(setting, field=field, reason=shown.error) for setting, field in pairs)
    # The forecast is for an action with other questions.
    return *others, replace(last, effects=shown.effects, forecast_href="" if part.group else shown.forecast_href)


def _setting(
    field: Field, question: Question, part: PropertyPart, state: State, names: Names, posted: QueryDict
) -> Setting:
    """Return the field with exactly the stored value, also if it is none of the choices or the objects differ."""
    if part.group:
        label, hint = label_and_hint(state.cluster, part.group, question.name)
        field = replace(field, label=label, hint=hint, widget="number" if field.value.isdigit() else "text")
    if not is_read(question, part.action, state, part.keys):
        return Setting(replace(field, widget="unread", options=(), hint=""), field.hint, is_mixed=False)
    stored = field.stored[0] if field.stored else ""
    is_mixed = not stored and _differs(question, part, state)
    text = _("different") if is_mixed else value_text(question, stored, names) if stored else _("empty")
    if question.answer is AnswerKind.FLAG and is_mixed:
        options = TargetOption("", text, selected=True), TargetOption("on", _("Yes")), TargetOption("off", _("No"))
        return Setting(replace(field, widget="choice", options=options), text, is_mixed)
    if question.answer is AnswerKind.CHOICE and stored not in {option.value for option in field.options}:
        others = (replace(option, selected=False) for option in field.options)
        return Setting(replace(field, options=(TargetOption(stored, text, selected=True), *others)), text, is_mixed)
    can_be_emptied = is_mixed and question.clears
    return Setting(field, text, is_mixed, can_be_emptied, is_emptied=EMPTIED + question.name in posted)


def _differs(question: Question, part: PropertyPart, state: State) -> bool:
    """Return whether the objects have different values."""
    first = current(question, part.action, state, part.keys[:1])
    return any(current(question, part.action, state, [key]) != first for key in part.keys[1:])
