"""The questions of an action as settings in the form "Properties"."""

from dataclasses import replace

from django.utils.translation import gettext as _

from clusters.domain.actions.questions import LISTS, AnswerKind, Question
from clusters.domain.state import State
from clusters.domain.text.amounts import is_between
from clusters.presenters.actions.cluster_settings import label_and_hint
from clusters.presenters.actions.conflicts import with_values
from clusters.presenters.actions.current_values import current, is_read, value_text
from clusters.presenters.actions.dialog import Dialog
from clusters.presenters.actions.fields import Field
from clusters.presenters.actions.property_parts import EMPTIED, PropertyPart, changed_answers, changed_only
from clusters.presenters.actions.refill import prefill
from clusters.presenters.actions.targets import TargetOption
from clusters.presenters.properties.edits import MEMORY, Edit
from clusters.presenters.properties.owners import POSSIBLE
from clusters.presenters.properties.sections import Setting, with_unit
from clusters.presenters.words import values
from clusters.presenters.words.names import names_of
from clusters.presenters.words.property_headings import LABELS, TIMES


def settings_of(part: PropertyPart, shown: Dialog, edit: Edit) -> tuple[Setting, ...]:
    """Return the fields of an action. Changed ones keep what the user has entered; others show the stored value."""
    shown = with_values(shown, part.action, edit.state, part.keys, changed_only(part, edit.posted))
    questions = {question.name: question for question in part.action.questions}
    changed = changed_answers(part, edit.posted)
    settings = []
    for field in shown.fields:
        question = questions[field.name]
        setting = replace(_stored(field, question, part, edit), reason=shown.error)
        if (text := changed.get(field.name)) is not None:
            answers = {field.name: text.split(",") if question.answer in LISTS else [text]}
            error = edit.errors.get(field.name, "")
            when = None if error else TIMES.get(part.action.name)
            setting = replace(
                setting,
                field=prefill(replace(shown, fields=(setting.field,)), answers).fields[0],
                entered=_text(question, text, edit.state),
                error=error,
                when=when(edit.state, part.keys, field.name, question.read(text)) if when else "",
            )
        settings.append(_in_gigabytes(setting) if field.name == MEMORY else setting)
    *others, last = settings
    # The forecast is for an action with other questions.
    return *others, replace(last, effects=shown.effects, forecast_href="" if part.group else shown.forecast_href)


def _stored(field: Field, question: Question, part: PropertyPart, edit: Edit) -> Setting:
    """Return the field with exactly the stored value, also if it is none of the choices or the objects differ."""
    state = edit.state
    if part.group:
        label, hint = label_and_hint(state.cluster, part.group, question.name)
        field = replace(field, label=label, hint=hint, widget="number" if field.value.isdigit() else "text")
    elif texts := LABELS.get(field.name):
        field = replace(field, label=str(texts[0]), hint=str(texts[1]))
    if not is_read(question, part.action, state, part.keys):
        return Setting(replace(field, widget="unread", options=(), hint=""), field.hint)
    stored = field.stored[0] if field.stored else ""
    is_mixed = not stored and _differs(question, part, state)
    is_unknown = not stored and question.answer is AnswerKind.NUMBER and not question.clears
    if is_mixed:
        text = _("mixed")
    elif is_unknown:
        text = _("unknown")
    else:
        text = _text(question, stored, state)
    if question.answer is AnswerKind.FLAG and is_mixed:
        options = TargetOption("", text, selected=True), TargetOption("on", _("Yes")), TargetOption("off", _("No"))
        field = replace(field, widget="choice", options=options)
    if question.answer is AnswerKind.CHOICE and stored not in {option.value for option in field.options}:
        others = (replace(option, selected=False) for option in field.options)
        field = replace(field, options=(TargetOption(stored, text, selected=True), *others))
    return Setting(
        field,
        text,
        initial=field.value if field.widget == "text" else stored,
        placeholder=text if is_mixed or is_unknown else "",
        is_mixed=is_mixed,
        can_be_emptied=is_mixed and question.clears,
        is_emptied=EMPTIED + question.name in edit.posted and question.name in changed_answers(part, edit.posted),
    )


def _text(question: Question, answer: str, state: State) -> str:
    if question.name == MEMORY:
        return with_unit(_gigabytes(answer), "GB")
    if question.name == POSSIBLE and set(answer.split(",")) == {node.id for node in state.nodes()}:
        return _("All nodes")
    value = tuple(answer.split(",")) if question.answer in LISTS else answer
    return value_text(question, value, names_of(state)) if answer else _("empty")


def _in_gigabytes(setting: Setting) -> Setting:
    field = setting.field
    conflict = (setting.stored, setting.entered or "") if field.conflict else ()
    field = replace(field, label=_("Memory"), value=_gigabytes(field.value), conflict=conflict)
    return replace(setting, field=field, initial=_gigabytes(setting.initial), unit="GB")


def _gigabytes(answer: str) -> str:
    return values.gigabytes(int(answer)) if is_between(answer, 0, 2**40) else answer


def _differs(question: Question, part: PropertyPart, state: State) -> bool:
    """Return whether the objects have different values."""
    first = current(question, part.action, state, part.keys[:1])
    return any(current(question, part.action, state, [key]) != first for key in part.keys[1:])
