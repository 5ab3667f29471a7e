"""The names on a wall: shortened where they are long, or masked where visitors can see the wall.

A masked name is a letter for the cluster and a number for the object, such as "Role A118". The search of the console
finds it. Where names are masked, no text of a cluster may reach the page, because any text may contain a name.
"""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.keys import Key
from clusters.domain.messages import Message
from clusters.ledger.masked_numbers import KINDS, kept_numbers
from clusters.models import Cluster
from clusters.presenters.current_state import snapshot_of
from clusters.presenters.words.copies import marked_name
from clusters.presenters.words.references import OBJECT_PARAMETERS
from clusters.presenters.words.sentences import sentence

MAX_LETTERS = 32  # of a name that is not masked
MASKED: Mapping[str, Promise] = {
    "role": lazy("Role %(number)s"),
    "node": lazy("Node %(number)s"),
    "disk": lazy("Volume %(number)s"),
    "network": lazy("Network %(number)s"),
}


@dataclass(frozen=True, slots=True)
class WallNames:
    """How a wall names the objects of a cluster. With `only`, the objects of all other kinds get masked names."""

    cluster: Cluster
    masked: bool
    only: frozenset[str] | None = None

    @property
    def shows_sentences(self) -> bool:
        """Whether texts of the cluster can be shown, which may contain any name."""
        return not self.masked and self.only is None

    def may_name(self, kind: str) -> bool:
        """Return whether the wall names such objects as it names its clusters."""
        return self.only is None or kind in self.only

    @property
    def of_cluster(self) -> str:
        if self.masked:
            return marked_name(self.cluster, _("Cluster %(letter)s") % {"letter": letters(self.cluster.pk)})
        return marked_name(self.cluster, shortened(self.cluster.name))

    def of_objects(self, kind: str, names: Mapping[str, str]) -> dict[str, str]:
        """Return the names to show, by key. `names` are the real ones."""
        if not self.masked and self.may_name(kind):
            return {key: shortened(name) for key, name in names.items()}
        word = str(MASKED[kind]) if kind in MASKED else "%(number)s"
        return {key: word % {"number": number} for key, number in self.numbers(kind, names).items()}

    def of_object(self, kind: str, key: str, name: str) -> str:
        # An object of another kind, such as a resource, has no masked name of its own.
        return self.of_objects(kind, {key: name}).get(key, self.of_cluster)

    def of_subject(self, subject: Key, name: str) -> str:
        """Return the name for the subject of an incident."""
        is_cluster = subject.kind in ("cluster", "witness", "rehearsals")
        return self.of_cluster if is_cluster else self.of_object(subject.kind, subject.id, name)

    def numbers(self, kind: str, keys: Iterable[str]) -> dict[str, str]:
        """Return the masked names without the kind, such as "A118", by key."""
        letter, wanted = letters(self.cluster.pk), [*keys] if kind in KINDS else []
        numbers = kept_numbers(self.cluster.pk, snapshot_of(self.cluster).epoch, kind, wanted)
        return {key: f"{letter}{numbers[key]}" for key in wanted if key in numbers}

    def sentence(self, message: Message | Mapping[str, Any] | None, names: Mapping[str, str]) -> str:
        """Return the message; "" if the names are masked and it may contain one."""
        if self.shows_sentences:
            return sentence(message, names)
        return sentence(message) if _contains_only_figures(message) else ""


def letters(number: int) -> str:
    """Return the letter of a cluster: A to Z, then AA, AB and so on."""
    text = ""
    while number > 0:
        number, rest = divmod(number - 1, 26)
        text = chr(ord("A") + rest) + text
    return text


def number_of(text: str) -> int:
    """Return the number for which `letters` returns this text."""
    number = 0
    for letter in text:
        number = number * 26 + ord(letter) - ord("A") + 1
    return number


def shortened(name: str, most: int = MAX_LETTERS) -> str:
    """Return the name without its middle if it is long, because names often differ at their end."""
    if len(name) <= most:
        return name
    end = (most - 1) // 2
    return f"{name[: most - 1 - end]}…{name[-end:]}"


def short_labels(names: Iterable[str], most: int) -> list[str]:
    """Return the names of nodes without their common beginning and domain. Of longer ones, only the end is left."""
    listed = [*names]
    if len({name.partition(".")[2] for name in listed}) == 1 and all(name[:1].isalpha() for name in listed):
        listed = [name.partition(".")[0] for name in listed]
    common = len(_common_beginning(listed))
    return [_end(name[common:], most) for name in listed]


def _end(name: str, most: int) -> str:
    """Return the number at the end of the name if the whole name is too long, or else its last letters."""
    number = re.search(r"\d+$", name)
    if len(name) <= most:
        return name
    return (number[0] if number else name)[-most:]


def _common_beginning(names: list[str]) -> str:
    """Return the common beginning of several names, up to a separator."""
    if len(names) < 2:
        return ""
    first = min(names)
    last = max(names)
    length = next((place for place, pair in enumerate(zip(first, last, strict=False)) if pair[0] != pair[1]), 0)
    found = re.match(r".*[-_. ]", first[:length], re.DOTALL)
    return found[0] if found else ""


def _contains_only_figures(message: Message | Mapping[str, Any] | None) -> bool:
    if not message:
        return True
    params = message.params if isinstance(message, Message) else message.get("params", ())
    return all(str(value).isdecimal() and name not in OBJECT_PARAMETERS for name, value in params)
