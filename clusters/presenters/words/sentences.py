"""Sentences for message codes.

A code without a sentence is shown as it is, with its parameters, so that no message of a cluster is lost. Each app adds
its sentences with `register_sentences` in its extension.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any, cast

from django.utils.functional import Promise
from django.utils.translation import gettext as _

from clusters.domain.items import Role
from clusters.domain.messages import Message, from_parameter
from clusters.domain.renamed_codes import current_code
from clusters.domain.text.original_texts import ORIGINAL, original_texts
from clusters.domain.values.legible import legible
from clusters.domain.values.registries import Registration, Registry
from clusters.presenters.words.durations import IN_SECONDS, parameter
from clusters.presenters.words.references import parameter_with_name

CATALOGUE: Registry[str, Promise] = Registry()
PARAMETER_TEXTS: Registry[tuple[str, str], Callable[[str], str]] = Registry()
"""By code and parameter: the function that returns the text of a value, for example of a state."""

REMEDIES: Registry[str, Promise] = Registry()
"""By the code of a fact that a verdict lacks: what settles it."""
WITH_DOUBTS = frozenset({"forecast-safety-unknown", "safety-unknown", "verdict-roles-in-doubt", "replicas-with-cause"})
"""The codes of the messages that contain such facts."""
REASONS = "why"
"""The parameter that contains other messages (`to_parameter`)."""
ADVICE = "advice"
"""Likewise, but it is optional, and its messages follow the sentence."""


@dataclass(frozen=True, slots=True)
class Sentences:
    """The sentences of one file: its entries for `CATALOGUE`, `PARAMETER_TEXTS` and `REMEDIES`."""

    by_code: Mapping[str, Promise]
    parameter_texts: Mapping[tuple[str, str], Callable[[str], str]] = field(default_factory=dict)
    remedies: Mapping[str, Promise] = field(default_factory=dict)  # by codes, with spaces between them


def register_sentences(*files: Sentences) -> tuple[Registration, ...]:
    """Return the registrations of these sentences, for the `texts` of an extension."""
    return (
        *(CATALOGUE.register(file.by_code) for file in files),
        *(PARAMETER_TEXTS.register(file.parameter_texts) for file in files),
        REMEDIES.register(
            {code: text for file in files for codes, text in file.remedies.items() for code in codes.split()}
        ),
    )


def original_message(message: Message | Mapping[str, Any] | None) -> str:
    """Return what a program or the cluster said in its own words, in one or more lines, or ""."""
    code, params = _parts(message)
    return "\n".join(dict.fromkeys(original_texts(Message(code, tuple(params.items())))))


class _Params(dict[str, str | int]):
    """Show a mark for a missing parameter instead of failing."""

    def __missing__(self, name: str) -> str:
        return "…"


def sentence(message: Message | Mapping[str, Any] | None, names: Mapping[str, str] | None = None) -> str:
    """Return the message in the active language. `names` maps ids of objects to their names."""
    code, params = _parts(message)
    if not code:
        return ""
    shown = _Params({name: _parameter_text(code, name, value, names or {}) for name, value in params.items()})
    if code not in CATALOGUE:
        rest = ", ".join(f"{name} {value}" for name, value in sorted(shown.items()) if value)
        return f"{code.replace('-', ' ').capitalize()}: {rest}" if rest else code.replace("-", " ").capitalize()
    text = cast(str, CATALOGUE[code]) % shown
    return f"{text} {shown[ADVICE]}" if ADVICE in shown else text


def sentence_with_original(message: Message | Mapping[str, Any] | None) -> str:
    """Return the sentence and then the original error, for pages on which administrators repair a connection."""
    text, original = sentence(message), " ".join(original_message(message).split())
    return f"{text} {_('Original message')}: {original}" if original else text


def with_remedy(message: Message, names: Mapping[str, str] | None = None) -> str:
    """Return a part of a verdict. A missing fact is followed by what would settle it."""
    text = sentence(message, names)
    return f"{text} {REMEDIES[message.code]}" if message.code in REMEDIES else text


def changes_text(role: Role, names: Mapping[str, str]) -> str:
    """Return the settings that were changed outside the cluster, with their old and new values."""
    return ", ".join(sentence(message, names) for message in role.drift)


def drift_text(role: Role, names: Mapping[str, str]) -> str:
    """Return which settings were changed outside the cluster; "" if none were."""
    changes = changes_text(role, names)
    return _("Changed outside the cluster: %(changes)s.") % {"changes": changes} if changes else ""


def _parts(message: Message | Mapping[str, Any] | None) -> tuple[str, dict[str, str]]:
    if not message:
        return "", {}
    if isinstance(message, Message):
        return message.code, dict(message.params)
    return current_code(str(message.get("code", ""))), {
        str(name): str(value) for name, value in message.get("params", ())
    }


def reasons(value: str, names: Mapping[str, str] | None = None, *, are_doubts: bool = False) -> str:
    """Return the messages in a parameter as sentences. What cannot be read is shown as it is stored."""
    try:
        show = with_remedy if are_doubts else sentence
        return " ".join(show(message, names) for message in from_parameter(value))
    except ValueError, TypeError:
        return legible(value)


def _parameter_text(code: str, name: str, value: str, names: Mapping[str, str]) -> str | int:
    """Return a parameter as the sentence shows it. A count stays a number, to select singular or plural."""
    if name in (REASONS, ADVICE):
        return reasons(value, names, are_doubts=code in WITH_DOUBTS)
    if name == ORIGINAL:  # no sentence contains it
        return ""
    if (code, name) in PARAMETER_TEXTS:
        return PARAMETER_TEXTS[code, name](value)
    if name in IN_SECONDS:
        return parameter(name, value)
    if name == "count" and value.isdecimal():
        return int(value)
    # The ids of one object, or of several with commas between them.
    return ", ".join(parameter_with_name(name, part.strip(), names) for part in value.split(","))
