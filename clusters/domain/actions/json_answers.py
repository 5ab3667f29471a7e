"""Answers to questions as programs give them: numbers, booleans and lists instead of the texts of a form."""

from clusters.domain.actions.questions import AnswerKind, Question
from clusters.domain.text.name_lists import split_names

Value = str | int | bool | list[str] | None


def to_json(question: Question, text: str) -> Value:
    """Return the value for the text of an answer. An empty text becomes None, or an empty list."""
    if question.is_list:
        return list(split_names(text))
    if not text:
        return None
    if question.answer is AnswerKind.FLAG:
        return text == "on"
    is_number = question.answer in (AnswerKind.NUMBER, AnswerKind.HOUR) and question.accepts(text)
    return int(question.read(text)) if is_number else text
