"""What a user has entered in the form "Properties", and the commands for it."""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from functools import cached_property
from typing import Protocol

from django.http import QueryDict

from clusters.domain.actions import registry
from clusters.domain.actions.changes import change, merge
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.permits import Rights
from clusters.domain.commands import Command
from clusters.domain.items import Resource
from clusters.domain.keys import Key
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.text.amounts import amount
from clusters.domain.values.registries import ListRegistry
from clusters.presenters.actions.conflicts import CHOSEN, SEEN, resolve_conflicts, stored_answers
from clusters.presenters.actions.property_parts import (
    PropertyPart,
    changed_answers,
    has_conflict,
    parts,
)
from clusters.presenters.as_command.calls import property_calls
from clusters.presenters.as_command.texts import Call
from clusters.presenters.properties.sections import Section, with_unit
from clusters.presenters.words.answers import expected_answer
from clusters.presenters.words.sentences import sentence

MEMORY = "memory_mb"
IN_GIGABYTES = "in-gigabytes"
"""The hidden field of a form that shows `MEMORY` in GB."""
WITH_OWN_FIELDS = "own-fields"
"""The hidden field of a form that has shown `OwnFields`. Without it, all fields are questions of actions."""


class OwnFields(Protocol):
    """Settings of one object that no action asks for, such as the disks of a machine. They become one command."""

    replaces: Collection[str]  # actions whose settings are among these
    is_unread: bool  # the fields only show what is known so far
    entered: Mapping[str, str]  # the changed fields
    errors: Mapping[str, str]
    conflicts: Collection[str]
    command: Command | None

    def sections(self) -> Sequence[Section]: ...

    def notes(self) -> Sequence[str]:
        """Return what users should know before they change anything."""

    def outlook(self) -> tuple[str, str]:
        """Return why the cluster would refuse the command, and whether the object still fits on its node."""

    def calls(self, reason: str) -> Sequence[Call]: ...


OWN_FIELDS: ListRegistry[Callable[[State, Key, Rights, QueryDict], OwnFields | None]] = ListRegistry()
"""`vms` adds those of virtual machines."""


class Edit:
    """The settings of the selected objects, with what was posted; nothing for a form that is being opened."""

    def __init__(self, state: State, keys: Sequence[Key], rights: Rights, posted: QueryDict) -> None:
        self.state = state
        self.keys = keys
        self.rights = rights
        finders = OWN_FIELDS if len(keys) == 1 and (not posted or WITH_OWN_FIELDS in posted) else ()
        self.own = next(filter(None, (find(state, keys[0], rights, posted) for find in finders)), None)
        replaced = self.own.replaces if self.own else ()
        self.parts = [part for part in parts(state, keys) if part.action.name not in replaced]
        self.posted = _in_megabytes(posted)
        for part in self.parts:
            self.posted = resolve_conflicts(part.action, self.posted)

    @property
    def has_conflict(self) -> bool:
        """Whether somebody else has changed one of the settings that the user changes."""
        of_parts = (has_conflict(self.state, part, self.posted) for part in self.parts)
        return bool(self.own and self.own.conflicts) or any(of_parts)

    @cached_property
    def errors(self) -> Mapping[str, str]:
        """What is expected instead of each invalid value, by field."""
        errors = dict(self.own.errors) if self.own else {}
        for part in self.parts:
            for name, text in changed_answers(part, self.posted).items():
                try:
                    change(part.action, part.keys[0], {name: text})
                except ValueError as wrong:
                    if name == MEMORY:  # its question has another unit
                        errors[name] = sentence(getattr(wrong, "why", None) or say("enter-an-amount"))
                    else:
                        errors[name] = expected_answer(part.action, wrong)
        return errors

    @cached_property
    def commands(self) -> tuple[Command, ...]:
        """The commands for the valid changes."""
        asked = merge(change(part.action, key, answers) for part, answers in self._changed() for key in part.keys)
        return (*asked, self.own.command) if self.own and self.own.command else asked

    @cached_property
    def refusals(self) -> Mapping[tuple[str, Key], Message]:
        """The refusals that are known already, by the name and subject of the command."""
        return {
            (command.name, command.subject): reason
            for part, answers in self._changed()
            for key, reason in registry.check_action(part.action, self.state, part.keys, self.rights).refuses
            for command in [change(part.action, key, answers)]
        }

    @property
    def possible(self) -> list[Command]:
        return [command for command in self.commands if (command.name, command.subject) not in self.refusals]

    @cached_property
    def assessed(self) -> Assessment:
        return Assessment(self.possible, self.state)

    def calls(self) -> list[Call]:
        """Return the same changes as calls of the API. Only without errors."""
        asked = (call for part in self.parts for call in property_calls(self.state, part, self.posted))
        return [*asked, *(self.own.calls(self.posted.get("reason", "")) if self.own else ())]

    def rest(self, refused: Sequence[Command]) -> Edit:
        """Return only the objects and changes of these commands, as a new request."""
        subjects = {self._selected_id(command.subject) for command in refused}
        keys = [key for key in self.keys if key.id in subjects] or self.keys
        posted = self.posted.copy()
        for name in [name for name in posted if name.startswith((SEEN, CHOSEN)) or name == "token"]:
            del posted[name]
        if self.own and self.own.command in refused:
            for name in self.own.entered:
                posted[SEEN + name] = str(self.posted[SEEN + name])
        classes = {type(command) for command in refused}
        kept = {name for part, answers in self._changed() if part.action.command in classes for name in answers}
        for part in parts(self.state, keys):
            for question in (question for question in part.action.questions if question.name in kept):
                posted[SEEN + question.name] = stored_answers(question, part.action, self.state, part.keys)[0]
        return Edit(self.state, keys, self.rights, posted)

    def _selected_id(self, subject: Key) -> str:
        """The possible owners of a role are those of its resource."""
        item = self.state.get(subject)
        return item.role if isinstance(item, Resource) and self.keys[0].kind != Resource.kind else subject.id

    def _changed(self) -> Iterator[tuple[PropertyPart, dict[str, str]]]:
        for part in self.parts:
            changed = changed_answers(part, self.posted)
            if answers := {name: text for name, text in changed.items() if name not in self.errors}:
                yield part, answers


def _in_megabytes(posted: QueryDict) -> QueryDict:
    """Return the answers with the memory as its question takes it."""
    answers = posted.copy()
    if answers.pop(IN_GIGABYTES, None) and (text := posted.get(MEMORY, "").strip()):
        answers[MEMORY] = text = with_unit(text, "GB")
        with suppress(ValueError):  # reported as an invalid answer
            answers[MEMORY] = str(amount(text, "mb"))
    return answers
