"""The result of a request for several objects, if some of them were refused."""

from collections.abc import Sequence
from dataclasses import dataclass

from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.models import Operation
from clusters.operations import repeating
from clusters.presenters.words.names import Names, subject_name
from clusters.presenters.words.sentences import sentence

MAX_NAMES = 12
"""The names that are shown for each reason. The page *Operations* lists all refused requests."""


@dataclass(frozen=True, slots=True)
class RefusalLine:
    """Why some objects were refused. `more` is the number of those that are not named.

    There are no names if the text begins with the only one.
    """

    text: str
    names: tuple[str, ...]
    more: int


@dataclass(frozen=True, slots=True)
class Outcome:
    """The content of `clusters/operations/_outcome.html`."""

    title: str
    reasons: tuple[RefusalLine, ...]
    refused: int
    again_href: str  # URL to post to, which requests the refused ones again; "" if they must be confirmed again
    dialog_href: str  # the dialog of the action for the refused objects
    list_href: str


def present_outcome(
    action: str, requested: int, refused: Sequence[Operation], names: Names, dialog_href: str = ""
) -> Outcome:
    """Return the result of an action. `refused` are the stored refusals of one cluster, and there is at least one.

    `requested` is the number of objects of which nothing was refused.
    """
    slug = refused[0].cluster.slug
    first = refused[0]
    objects = len({(operation.subject_kind, operation.subject) for operation in refused})
    can_repeat = len(repeating.find_repeatable(refused)) == len(refused)
    return Outcome(
        title=_("%(act)s: %(asked)s requested, %(refused)s refused.")
        % {"act": action, "asked": requested, "refused": objects},
        reasons=present_reasons(refused, names),
        refused=objects,
        again_href=f"{reverse('again', args=[slug, first.key])}?together" if can_repeat else "",
        dialog_href="" if can_repeat else dialog_href,
        list_href=f"{reverse('operations', args=[slug])}?chip=refused",
    )


def present_reasons(refused: Sequence[Operation], names: Names) -> tuple[RefusalLine, ...]:
    """Return each reason once, with the names of its objects."""
    names_by_reason: dict[str, dict[str, None]] = {}  # without duplicates: several changes of an object may be refused
    for operation in refused:
        names_by_reason.setdefault(sentence(operation.message, names), {})[subject_name(operation, names)] = None
    return tuple(_reason(text, tuple(subjects)) for text, subjects in names_by_reason.items())


def _reason(text: str, subjects: tuple[str, ...]) -> RefusalLine:
    if len(subjects) == 1 and text.startswith(f"{subjects[0]} "):
        return RefusalLine(text, (), 0)
    return RefusalLine(text, subjects[:MAX_NAMES], max(0, len(subjects) - MAX_NAMES))
