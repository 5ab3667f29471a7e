"""The settings that the form "Properties" contains, and which of them the user has changed."""

from collections.abc import Sequence
from dataclasses import dataclass

from django.http import QueryDict

from clusters.domain.actions import registry
from clusters.domain.actions.definition import Action
from clusters.domain.actions.questions import LISTS, Question
from clusters.domain.actions.submenus import PROPERTIES
from clusters.domain.editing.dependencies import main_resources
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.presenters.actions.cluster_settings import property_actions
from clusters.presenters.actions.conflicts import SEEN, UNCOMPARED, changed_meanwhile
from clusters.presenters.actions.current_values import KNOWN
from clusters.presenters.actions.links import PAGES
from clusters.presenters.words.cluster_properties.groups import PropertyGroup

EMPTIED = "empty-"
"""Begins the name of the check box that removes different values from all objects."""


@dataclass(frozen=True, slots=True)
class PropertyPart:
    """The settings that one action changes, and the objects that have them. Properties of a cluster have a group."""

    action: Action
    keys: tuple[Key, ...]
    group: PropertyGroup | None = None


def parts(state: State, keys: Sequence[Key]) -> list[PropertyPart]:
    """Return the settings that all these objects have, in the order of the menu."""
    found = [PropertyPart(action, tuple(keys)) for action in registry.shared_actions(state, keys) if is_setting(action)]
    if keys[0].kind == "cluster":
        return [*found, *(PropertyPart(action, tuple(keys), group) for group, action in property_actions(state))]
    owners = main_resources(state, keys) if keys[0].kind in ("role", "vm") else ()
    if owners and len(owners) == len(keys):
        found.append(PropertyPart(registry.ACTIONS["set-possible-owners"], owners))
    return found


def is_setting(action: Action) -> bool:
    """Return whether the action only changes settings that a form can show."""
    has_list = any((action.name, question.name) in KNOWN for question in action.questions)
    has_target = any(question.answer in UNCOMPARED for question in action.questions)
    return action.submenu is PROPERTIES and action.name not in PAGES and not has_list and not has_target


def changed_answers(part: PropertyPart, posted: QueryDict) -> dict[str, str]:
    """Return the answers that differ from the values that the form showed."""
    return {
        question.name: entered
        for question in part.action.questions
        if SEEN + question.name in posted
        and (
            _compared(question, entered := _entered(question, posted))
            != _compared(question, str(posted[SEEN + question.name]))
            or EMPTIED + question.name in posted
        )
    }


def has_conflict(state: State, part: PropertyPart, posted: QueryDict) -> bool:
    """Return whether somebody else has changed one of the settings that the user changes."""
    return bool(changed_meanwhile(part.action, state, part.keys, changed_only(part, posted)))


def changed_only(part: PropertyPart, posted: QueryDict) -> QueryDict:
    """Return the answers without the shown values of unchanged settings: these cannot conflict."""
    changed = changed_answers(part, posted)
    answers = posted.copy()
    for question in part.action.questions:
        if question.name not in changed:
            answers.pop(SEEN + question.name, None)
    return answers


def _entered(question: Question, posted: QueryDict) -> str:
    if EMPTIED + question.name in posted:
        return ""
    if question.answer in LISTS:
        return ",".join(posted.getlist(question.name))
    return str(posted.get(question.name, "")).strip()


def _compared(question: Question, text: str) -> list[str]:
    """Return the parts of a value as they are compared: without spaces, and in order only where the order counts."""
    words = [word.strip() for word in text.split(",")]
    return sorted(words) if question.answer in LISTS and not question.ordered else words
