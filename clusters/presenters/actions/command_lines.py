"""Describes a command in the words of its dialog: a line for each setting, with the values before and after."""

from collections.abc import Callable, Iterator
from typing import Any

from django.utils.text import capfirst
from django.utils.translation import gettext as _

from clusters.domain import commands
from clusters.domain.actions import registry
from clusters.domain.actions.cluster import BALANCER
from clusters.domain.actions.cluster_properties import with_questions
from clusters.domain.actions.definition import Action
from clusters.domain.actions.origins import action_of
from clusters.domain.actions.questions import AnswerKind, Question
from clusters.domain.commands import CLUSTER, Command, fields_in, setting_text, values_in
from clusters.domain.commands.quorum import present_settings
from clusters.domain.items import Resource
from clusters.domain.state import State
from clusters.domain.values.registries import Registry
from clusters.presenters.actions.current_values import KNOWN, current_text, value_text
from clusters.presenters.words.action_texts import FieldWords
from clusters.presenters.words.actions import operation_text
from clusters.presenters.words.fields import field_word, value_word
from clusters.presenters.words.names import Names, names_of
from clusters.presenters.words.questions import question_label

Line = tuple[str, str]
"""The label of a setting, and its value or its change."""

OWN_LINES: Registry[type, Callable[[Any, State, Names], Iterator[Line]]] = Registry()
"""By command: the function for its lines, if its page has other words than the questions of its actions."""


def lines_of(command: Command, state: State, names: Names) -> Iterator[Line]:
    """Yield all that the command says besides its action and its object."""
    return OWN_LINES.get(type(command), _field_lines)(command, state, names)


def described(command: Command, state: State) -> list[str]:
    """Return the lines as texts, such as "Offline action: Save → Turn off"."""
    return [f"{label}: {text}" for label, text in lines_of(command, state, names_of(state))]


def change_text(before: str, after: str) -> str:
    """Return both values, such as "Save → Turn off"; one if they are equal or the former one is not known."""
    return f"{before} → {after or '–'}" if before and before != after else after or "–"


def _field_lines(command: Command, state: State, names: Names) -> Iterator[Line]:
    rows = _actions(command, state)
    before = present_settings(state) if isinstance(command, commands.SetWitness) else command.undo(state)
    former = fields_in(before) if before and type(before) is type(command) else {}
    for field, value in fields_in(command).items():
        if _is_in_title(command, field) or field == "shown_node":
            continue
        if field == "values":
            yield from (_setting_line(command, name, text, rows, state, names) for name, text in values_in(command))
        elif value is not None:  # None: unchanged
            yield from _field_line(command, field, value, former.get(field), rows, state, names)


def _removal(command: commands.RemoveRole | commands.RemoveResource, state: State, names: Names) -> Iterator[Line]:
    """Yield what the object was, because nothing else shows that afterwards."""
    item = state.get(command.subject)
    for field in ("type", "setting"):
        if value := getattr(item, field, ""):
            yield capfirst(field_word(field)), change_text(value_word(command.subject.kind, field, value), "")


def _dependencies(command: commands.SetDependencies, state: State, names: Names) -> Iterator[Line]:
    resource = state.find(Resource, command.resource)
    resources = state.resources_of(resource.role) if resource else ()
    return _field_lines(command, state, {one.id: one.name for one in resources})


def _clock(command: commands.SetClock, state: State, names: Names) -> Iterator[Line]:
    yield question_label("speed"), change_text(f"{state.cluster.speed:g}×", f"{command.speed:g}×")


def _is_in_title(command: Command, field: str) -> bool:
    is_object = field == command.subject.kind and not isinstance(command, commands.InjectFault)
    return is_object or field in ("role", "start_set") or field in registry.spec_of(command).chooses_action


def _field_line(
    command: Command, field: str, value: object, former: object, rows: list[Action], state: State, names: Names
) -> Iterator[Line]:
    """Yield the line of a field, unless it is empty and stays so."""
    if extra := _field_words(command, field):
        if extra.is_condition and not value:
            return
        label = str(extra.label)
        shown = [extra.text(one, names) if one is not None else "" for one in (former, value)]
    else:
        action, question = _question(command, field, rows)
        label = question_label(question.name)
        shown = [_answer_text(action, question, one, command, state, names) for one in (former, value)]
        if question.name == "target":  # "To" needs no arrow
            owner = state.cluster.current_host if command.subject == CLUSTER else _owner(command, state)
            yield from [(_("From"), names.get(owner, owner))] if owner else []
            shown[0] = ""
    if value not in ("", ()) or former or shown[1] not in ("", "–"):
        yield label, change_text(*shown)


def _field_words(command: Command, field: str) -> FieldWords | None:
    text = operation_text(command.name)
    return text.fields.get(field) if text else None


def _owner(command: Command, state: State) -> str:
    return str(getattr(state.get(command.subject), "owner", ""))


def _setting_line(command: Command, name: str, text: str, rows: list[Action], state: State, names: Names) -> Line:
    """Return the line of one of the command's `values`."""
    item = state.get(command.subject)
    if extra := _field_words(command, name):
        before = extra.text(getattr(item, name), names) if item else ""
        return str(extra.label), change_text(before, extra.text(text, names))
    if isinstance(command, commands.SetCluster) and name not in BALANCER.values():
        # Properties have the names that the cluster gives them.
        action = with_questions(registry.ACTIONS["set-cluster"], [name])
        label = name
        question = action.questions[0]
    else:
        action, question = _question(command, name, rows)
        label = question_label(question.name)
    before = current_text(question, action, state, command.subject, names) if item else ""
    if name == "possible_owners" and text == "all":  # of an undo
        text = ",".join(node.id for node in state.nodes())
    return label, change_text(before, value_text(question, text, names))


def _answer_text(
    action: Action, question: Question, value: object, command: Command, state: State, names: Names
) -> str:
    if value is None:
        return ""
    text = str(int(value)) if isinstance(value, int) and not isinstance(value, bool) else setting_text(value)
    known = KNOWN.get((action.name, question.name))
    labels = dict(known(state, command.subject)) if known else {}
    if question.answer in (AnswerKind.DISK, AnswerKind.OBJECT) or known:
        return labels.get(text) or names.get(text, text) or "–"
    return value_text(question, text, names)


def _actions(command: Command, state: State) -> list[Action]:
    """Return the actions that make such commands, the most likely one first."""
    own = action_of(command, state)
    rows = registry.actions_sending(command.name)
    return sorted(rows, key=lambda row: (row is not own, not row.applies(state, command.subject)))


def _question(command: Command, field: str, rows: list[Action]) -> tuple[Action, Question]:
    """Return the question for a field. A setting that no dialog has is shown as text, by its name."""
    wanted = (field, registry.spec_of(command).asked_as.get(field))
    asked = ((row, question) for row in rows for question in row.questions if question.name in wanted)
    return next(asked, (rows[0], Question(field, AnswerKind.TEXT)))


TEXTS = (
    OWN_LINES.register(
        {
            commands.RemoveRole: _removal,
            commands.RemoveResource: _removal,
            commands.SetDependencies: _dependencies,
            commands.SetClock: _clock,
        }
    ),
)
