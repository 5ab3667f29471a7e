"""Messages for missing or invalid answers: the name of the field, and an example."""

from django.utils.translation import gettext as _

from clusters.domain.actions.definition import Action
from clusters.domain.actions.questions import AnswerKind, Question, Unanswered
from clusters.domain.commands.role_settings import MAX_INT
from clusters.domain.commands.setting_values import Megabytes
from clusters.presenters.words.questions import question_label
from clusters.presenters.words.sentences import sentence

EXAMPLES = {"mb": "8192, 8 GB", "s": "90, 90 s, 5 min", "ms": "5000, 5 s", "h": "6, 6 h"}
"""Examples by the unit at the end of the question's name."""


def expected_answer(action: Action, error: ValueError) -> str:
    """Return the message for the answer that is missing or invalid."""
    if not isinstance(error, Unanswered):
        return _("A value is missing or not valid.")
    question = next(question for question in action.questions if question.name == error.name)
    field = question_label(question.name)
    return _("%(field)s: %(wanted)s") % {"field": field, "wanted": sentence(error.why) or _wanted(question)}


def _wanted(question: Question) -> str:
    if question.name == "share":
        return _("enter the path of the file share, such as %(example)s.") % {"example": r"\\server\share"}
    match question.answer:
        case AnswerKind.NUMBER if question.most < MAX_INT and not isinstance(question.kind, Megabytes):
            limits = {"least": question.least, "most": question.most}
            return _("enter a whole number from %(least)s to %(most)s.") % limits
        case AnswerKind.NUMBER:
            example = EXAMPLES.get(question.name.rpartition("_")[2], "4")
            text = _("enter a whole number, %(least)s or more, without a point or comma. Examples: %(example)s.")
            return text % {"least": question.least, "example": example}
        case AnswerKind.HOUR:
            return _("enter an hour from 0 to 23.")
        case AnswerKind.TEXT:
            return _("enter a value.")
        case _:
            return _("select an option.")
