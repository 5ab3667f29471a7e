"""Answers to questions as programs give them: numbers, booleans and lists instead of the texts of a form."""

from clusters.domain.actions.definition import LISTS, AnswerKind, Question
from clusters.domain.text.name_lists import split_names

Value = str | int | bool | list[str] | None

TYPED_LISTS = frozenset({"anti_affinity", "apart_always", "members", "networks", "providers", "tags"})
"""Questions for which dialogs have a text field, with commas between the values."""


def is_list(question: Question) -> bool:
    """Return whether the answer has several values."""
    return question.answer in LISTS or question.name in TYPED_LISTS


def to_json(question: Question, text: str) -> Value:
    """Return the value for the text of an answer. An empty text becomes None, or an empty list."""
    if is_list(question):
        return list(split_names(text))
    if not text:
        return None
    if question.answer is AnswerKind.FLAG:
        return text == "on"
    is_number = question.answer in (AnswerKind.NUMBER, AnswerKind.HOUR) and question.accepts(text)
    return int(question.read(text)) if is_number else text
