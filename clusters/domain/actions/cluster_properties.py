"""The properties of a cluster as questions: one for each property."""

from collections.abc import Iterable, Mapping
from dataclasses import replace

from clusters.domain.actions.definition import Action, no_effects
from clusters.domain.actions.questions import AnswerKind, Question
from clusters.domain.commands import Command, SetCluster
from clusters.domain.keys import Key

PREFIX = "property-"
"""Begins the names of these questions, because the cluster could name a property like another field of the form."""


def with_questions(action: Action, names: Iterable[str]) -> Action:
    """Return the action that changes any of these properties with one command."""
    questions = tuple(Question(f"{PREFIX}{name}", AnswerKind.TEXT, clears=True) for name in names)
    return replace(action, questions=questions, make=_command, effects=no_effects)


def _command(key: Key, answers: Mapping[str, str]) -> Command:
    return SetCluster(tuple((name.removeprefix(PREFIX), text) for name, text in answers.items()))
