"""The classes for the texts of actions, their questions and choices."""

from collections.abc import Callable, Mapping
from dataclasses import KW_ONLY, dataclass, field
from typing import Any

from django.utils.functional import Promise

from clusters.domain.commands import setting_text
from clusters.domain.messages import Message


def as_text(value: object, names: Mapping[str, str]) -> str:
    return setting_text(value)


@dataclass(frozen=True, slots=True)
class FieldWords:
    """The label of a field, and the function that shows its value. A condition is shown only if it is set."""

    label: Promise
    text: Callable[[Any, Mapping[str, str]], str] = as_text
    is_condition: bool = False


@dataclass(frozen=True, slots=True)
class OperationText:
    """The name of a command in the list of operations, and words for its fields that no question asks for."""

    label: Promise
    fields: Mapping[str, FieldWords] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class ActionText:
    """The texts of one action."""

    label: Promise  # in menus
    verb: Promise | None = None  # with the object, as title of the dialog and on its button
    _: KW_ONLY
    plural_verb: Promise | None = None  # for several objects, if it differs
    # For the schema and the help of the clients, which are in English: one line for lists, then the effects. A message
    # is a sentence of the action's dialog.
    description: tuple[str | Message, ...]
    hint: Promise | str = ""  # what follows, in its dialog, its tooltip or the break panel
    button: Promise | None = None  # on the button of the dialog, if `verb` is too long for it
    keep: Promise | str = ""  # on the button that changes nothing, if "Cancel" could mean the action itself
    operation: OperationText | None = None  # if `label` is not enough; only for the first action of a command


@dataclass(frozen=True, slots=True)
class QuestionText:
    """The texts of one question of a dialog."""

    label: Promise
    default: str = ""  # what the field contains at first
    none: Promise | str = ""  # below the field: what it means to select no node, or what to enter
    description: str = ""  # for the schema, if the label is clear only in the dialog


@dataclass(frozen=True, slots=True)
class ChoiceText:
    """The texts of one answer to choose."""

    label: Promise
    hint: Promise | str = ""  # what it does, and what may be lost
