"""Reads the forms of released versions, which programs may still post. Their fields begin with "ask-"."""

from collections.abc import Iterator

from django.http import QueryDict
from django.utils.translation import gettext as _

from clustermgr.bulk.domain.wishes import How, Wish
from clustermgr.bulk.presenters import texts
from clusters.domain.actions import registry
from clusters.domain.actions.definition import Action
from clusters.domain.actions.questions import LISTS, AnswerKind
from clusters.domain.commands.setting_values import WrongValue
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.presenters.words.sentences import sentence
from vms.domain.shared_settings import SHARED

PREFIX = "ask-"
TYPED_ABOVE = 5
"""For more objects, the form has their number as a confirmation."""

SETTINGS = {
    "configure-machine": {"notes": "notes", "tags": "tags"},
    "set-machine": {"memory_mb": "memory_mb", "cpus": "cpus"},
    "set-offline-action": {"action": "offline_action"},
    "set-priority": {"priority": "priority"},
    "set-preferred-owners": {"preferred_owners": "preferred_owners"},
}
"""By action: the setting of each question."""
NAMES = {
    "vm": (
        *SETTINGS, "live-migrate-best", "live-migrate", "quick-migrate-best", "quick-migrate", "move-machine-best",
        "move-machine", "stop-machine", "start-role",
    ),
    "role": ("start-role", "stop-role", "move-role-best", "move-role", "set-priority", "set-preferred-owners"),
}  # fmt: skip


def read_wishes(action: Action, posted: QueryDict, state: State | None) -> list[Wish]:
    """Return the changes. `state` is that of the only cluster. Raises ValueError with a text for the user."""
    wishes = []
    for question, text in _answers(action, posted, state):
        setting = SETTINGS[action.name][question]
        kind = SHARED[setting].kind
        try:
            # This form has memory in MB.
            with_unit = f"{text} MB" if setting == "memory_mb" else text
            typed = kind.typed(with_unit) if text else ""
        except WrongValue as wrong:
            raise ValueError(f"{texts.label(setting)}: {sentence(wrong.refusal)}") from None
        wishes.append(Wish(setting, How.SET, typed) if typed else Wish(setting, How.CLEAR))
    if not wishes:
        raise ValueError(_("Enter at least one value."))
    return wishes


def read_answers(action: Action, posted: QueryDict, state: State | None) -> dict[str, str]:
    """Return the target of a move. Raises ValueError with a text for the user."""
    answers = dict(_answers(action, posted, state))
    return answers | {question.name: "" for question in action.questions if question.name not in answers}


def _answers(action: Action, posted: QueryDict, state: State | None) -> Iterator[tuple[str, str]]:
    """Of several questions, an empty one changes nothing. Removing a value needs its own check box."""
    for question in action.questions:
        name = PREFIX + question.name
        text = ",".join(posted.getlist(name)) if question.answer in LISTS else str(posted.get(name, "")).strip()
        is_removed = bool(posted.get(f"{PREFIX}remove_{question.name}")) and question.clears
        if text and is_removed:
            raise ValueError(_("Enter a value or remove it, not both."))
        if question.answer in (AnswerKind.NODE, AnswerKind.NODES):
            _require_nodes(text, state)
        if not text and not (question.clears or question.optional):
            raise ValueError(_("A value is missing or not valid."))
        if text or is_removed or (question.clears and len(action.questions) == 1):
            yield question.name, text


def _require_nodes(text: str, state: State | None) -> None:
    if state is None:
        raise ValueError(_("Select objects of one cluster only."))
    if unknown := set(filter(None, text.split(","))) - {node.id for node in state.nodes()}:
        raise ValueError(sentence(say("no-such-node", node=min(unknown))))


def has_consent(action: str, changing: int, posted: QueryDict) -> bool:
    """Return whether the confirmation is complete."""
    has_number = changing <= TYPED_ABOVE or str(posted.get(f"{PREFIX}typed", "")).strip() == str(changing)
    needs_reason = bool(action) and registry.ACTIONS[action].wants_reason
    return has_number and (not needs_reason or bool(str(posted.get(f"{PREFIX}reason", "")).strip()))
