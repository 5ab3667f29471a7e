"""Turns the fields of a request into the command for one object, with ids instead of names."""

from collections.abc import Sequence
from dataclasses import replace

from clusters.api.acting.bodies import ActionBody, is_required
from clusters.api.problems import ApiProblem, remedy_of
from clusters.api.reading.finding import Finder
from clusters.domain.actions import registry
from clusters.domain.actions.definition import Action
from clusters.domain.actions.questions import AnswerKind, Question, Unanswered
from clusters.domain.commands import Command, setting_text
from clusters.domain.items import Resource
from clusters.domain.keys import Key
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.text.similar_names import similar_names
from clusters.presenters.actions.current_values import KNOWN
from clusters.presenters.words.answers import expected_answer
from clusters.presenters.words.sentences import sentence

MAX_LISTED = 20

KINDS_BY_ANSWER = {AnswerKind.NODE: "node", AnswerKind.NODES: "node", AnswerKind.DISK: "disk"}
KINDS_BY_QUESTION = {
    "assigned_role": "role", "free_disk": "disk", "role_disk": "disk", "volume": "disk", "networks": "network",
    "replacement": "unclustered-disk", "unclustered": "unclustered-disk", "owner": "node",
}  # fmt: skip
"""The kinds of objects that answers name."""


def kind_named_by(question: Question) -> str:
    """Return the kind of the objects that answers to the question name, or ""."""
    return KINDS_BY_ANSWER.get(question.answer) or KINDS_BY_QUESTION.get(question.name, "")


class Answers:
    """The answers of one request."""

    def __init__(self, action: Action, body: ActionBody, state: State, finder: Finder) -> None:
        questions = (replace(asked, optional=not is_required(action, asked)) for asked in action.questions)
        self._action = replace(action, questions=tuple(questions))
        self._given = {name: getattr(body, name) for name in body.model_fields_set}
        self._state = state
        self._finder = finder

    def commands(self, key: Key) -> tuple[Command, ...]:
        """Return the commands for the object. Raises ApiProblem for an answer that is not valid."""
        answered = (question for question in self._action.questions if question.name in self._given)
        texts = {question.name: self._text(question, key) for question in answered}
        for question in self._action.questions:
            if question.default and self._given.get(question.name) is None:
                default = question.default(self._state, key, texts)
                texts[question.name] = setting_text(default) if isinstance(default, bool) else sentence(default)
        try:
            return registry.series(self._action, key, texts)
        except ValueError as wrong:
            field = wrong.name if isinstance(wrong, Unanswered) else None
            raise ApiProblem(
                422, say("answer-missing", text=expected_answer(self._action, wrong)), field=field
            ) from None

    def _text(self, question: Question, key: Key) -> str:
        value = self._given[question.name]
        if not question.is_list:
            return self._identity(question, key, setting_text(value).strip())
        parts = [self._identity(question, key, part.strip()) for part in value or ()]
        if any("," in part for part in parts):  # commands separate the values by commas
            raise ApiProblem(422, say("comma-in-list", field=question.name), field=question.name)
        return ",".join(dict.fromkeys(filter(None, parts)))

    def _identity(self, question: Question, key: Key, text: str) -> str:
        """Return the id of the object that the text names. Other text stays as it is."""
        if not text:
            return ""
        if kind := kind_named_by(question):
            return self._find(kind, text, question.name)
        if question.value_for:
            text = question.value_for(self._state, text)
        offered = self._offered(question, key)
        return _choose(offered, text, question.name) if offered or question.answer is AnswerKind.RESOURCES else text

    def _find(self, kind: str, text: str, field: str) -> str:
        found = self._finder.lookup(kind, text)
        if not isinstance(found, Message):
            return found.id
        if kind != "node" or found.code != "object-not-found":
            raise ApiProblem(422, found, field=field)
        nodes = say("possible-values", values=_listed([node.name for node in self._state.nodes()]))
        remedy = f"{remedy_of(found)} {sentence(nodes)}".strip()
        raise ApiProblem(422, say("no-such-node", node=text), field=field, remedy=remedy)

    def _offered(self, question: Question, key: Key) -> Sequence[tuple[str, str]]:
        """Return the only possible answers with their names, or none if any text is possible."""
        if question.answer is AnswerKind.RESOURCES:
            resource = self._state.find(Resource, key.id)
            return [(other.id, other.name) for other in self._state.resources_of(resource.role)] if resource else ()
        known = KNOWN.get((self._action.name, question.name))
        return known(self._state, key) if known else ()


def _choose(offered: Sequence[tuple[str, str]], text: str, field: str) -> str:
    if any(value == text for value, _name in offered):
        return text
    found = [value for value, name in offered if text.casefold() in (value.casefold(), name.casefold())]
    if len(found) == 1:
        return found[0]
    if found:
        raise ApiProblem(422, say("name-not-unique", name=text, ids=_listed(found)), field=field)
    values = [value for value, _name in offered]
    similar = similar_names(text, values)
    possible = (
        say("did-you-mean", names=_listed(similar)) if similar else say("possible-values", values=_listed(values))
    )
    raise ApiProblem(422, say("answer-not-offered", field=field, value=text), field=field, remedy=sentence(possible))


def _listed(texts: Sequence[str]) -> str:
    return ", ".join([*texts[:MAX_LISTED], "…"] if len(texts) > MAX_LISTED else texts) or "–"
