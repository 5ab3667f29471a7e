"""Turns the changed settings of one object into as few commands as possible."""

from collections.abc import Iterable, Mapping
from dataclasses import replace

from clusters.domain.actions.definition import Action
from clusters.domain.actions.questions import Unanswered
from clusters.domain.actions.registry import spec_of
from clusters.domain.commands import (
    Command,
    WithValues,
    values_in,
)
from clusters.domain.keys import Key


def change(action: Action, key: Key, answers: Mapping[str, str]) -> Command:
    """Return the command that changes the answered settings, and no others. Raises Unanswered for an invalid answer."""
    questions = {question.name: question for question in action.questions}
    for name, text in answers.items():
        if not questions[name].accepts(text) or not (text or questions[name].clears):
            raise Unanswered(name, action.name, questions[name].refusal(text))
    return action.make(key, {name: questions[name].read(text) for name, text in answers.items()})


def merge(changes: Iterable[Command]) -> tuple[Command, ...]:
    """Return the commands, with one for each object and type."""
    merged: dict[tuple[type[Command], Key], Command] = {}
    for command in changes:
        place = type(command), command.subject
        earlier = merged.get(place)
        if isinstance(earlier, WithValues) and spec_of(command).merges:
            command = replace(earlier, values=(*earlier.values, *values_in(command)))
        merged[place] = command
    return tuple(merged.values())
