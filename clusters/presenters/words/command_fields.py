"""Words for the fields of commands that are not simply a question of their action."""

from collections.abc import Callable

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.action_texts import FieldWords
from clusters.presenters.words.names import Names
from clusters.presenters.words.questions import choice_label


def as_flag(value: object, names: Names) -> str:
    return _("Yes") if value else _("No")


def as_names(value: str | tuple[str, ...], names: Names) -> str:
    """Return the names of one or more objects."""
    return ", ".join(names.get(part, part) for part in ((value,) if isinstance(value, str) else value))


def as_choice(question: str) -> Callable[[int, Names], str]:
    """Return the function that shows a number as the answer to this question."""
    return lambda value, names: choice_label(question, str(int(value)))


PROOF = {"needs_proof": FieldWords(lazy("Only if safe"), as_flag, is_condition=True)}
ACCEPTED = {"accept": FieldWords(lazy("Accepted limits"), as_names, is_condition=True)}
WHOLE_CLUSTER = {"stops_cluster": FieldWords(lazy("The whole cluster stops"), as_flag, is_condition=True)}
