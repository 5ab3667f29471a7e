"""Settings that two users change at the same time.

A dialog sends back the values that it showed. If another value has been stored since, the user chooses between both.
"""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from django.http import QueryDict

from clusters.domain.actions.definition import Action
from clusters.domain.actions.questions import LISTS, AnswerKind, Question
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.presenters.actions.current_values import KNOWN, current, value_text
from clusters.presenters.actions.dialog import Dialog
from clusters.presenters.words.names import Names, names_of

SEEN = "seen-"
CHOSEN = "chosen-"
"""Prefixes of field names: the value that the dialog showed, and which of the two values the user chose."""
STORED = "stored"
UNCOMPARED = frozenset({AnswerKind.NODE, AnswerKind.DISK, AnswerKind.OBJECT})
"""The target of a move is not a setting: the cluster decides whether it is possible."""


def with_values(dialog: Dialog, action: Action, state: State, keys: Sequence[Key], posted: QueryDict) -> Dialog:
    """Return the dialog with the stored values, and with both values of each setting that another user has changed
    since `posted` was shown."""
    stored = {question.name: stored_answers(question, action, state, keys) for question in _settings(action)}
    names = names_of(state)
    conflicts = {
        question.name: _both_values(question, action, value, _entered(question, posted), names)
        for question, value in changed_meanwhile(action, state, keys, posted)
    }
    fields = (
        replace(field, stored=stored.get(field.name, ()), conflict=conflicts.get(field.name, ()))
        for field in dialog.fields
    )
    return replace(dialog, fields=tuple(fields))


def changed_meanwhile(
    action: Action, state: State, keys: Sequence[Key], posted: QueryDict
) -> list[tuple[Question, str]]:
    """Return the settings that would overwrite a value which the user has not seen, with that value."""
    changed = []
    for question in _settings(action):
        shown = posted.getlist(SEEN + question.name)
        entered = _entered(question, posted)
        stored = stored_answers(question, action, state, keys)
        # A setting that is selected by name has a value for each name: only the selected one would be overwritten.
        value = next((value for value in stored if value.startswith(f"{entered}: ")), stored[0])
        if shown and value not in shown and value != entered:
            changed.append((question, value))
    return changed


def resolve_conflicts(action: Action, posted: QueryDict) -> QueryDict:
    """Return the answers, with the stored value where the user chose it."""
    answers = posted.copy()
    for question in _settings(action):
        if posted.get(CHOSEN + question.name) == STORED:
            stored = posted.get(SEEN + question.name, "")
            values = stored.split(",") if question.answer in LISTS else [stored]
            answers.setlist(question.name, [value for value in values if value])
    return answers


def _settings(action: Action) -> list[Question]:
    return [question for question in action.questions if question.answer not in UNCOMPARED]


def stored_answers(question: Question, action: Action, state: State, keys: Sequence[Key]) -> tuple[str, ...]:
    """Return the stored value in the form of an answer."""
    if answers := KNOWN.get((action.name, question.name)):
        return tuple(text for _name, text in answers(state, keys[0])) or ("",)
    return (_as_answer(current(question, action, state, keys)),)


def _as_answer(value: Any) -> str:
    if value is None:
        return ""
    if isinstance(value, bool):
        return "on" if value else "off"
    if isinstance(value, tuple):
        return ",".join(map(str, value))
    return str(int(value)) if isinstance(value, int) else str(value)


def _entered(question: Question, posted: QueryDict) -> str:
    if question.answer in LISTS:
        return ",".join(posted.getlist(question.name))
    if question.answer is AnswerKind.FLAG:
        return "on" if posted.get(question.name) == "on" else "off"
    return str(posted.get(question.name, "")).strip()


def _both_values(question: Question, action: Action, stored: str, entered: str, names: Names) -> tuple[str, ...]:
    """Return the texts of both values; only the stored one for a setting that is selected by name."""
    if (action.name, question.name) in KNOWN:
        return (stored,)
    return value_text(question, stored, names), value_text(question, entered, names)
