"""Makes the class for the body of an action's request, from the questions in its row."""

from functools import partial
from typing import Annotated, Any, Literal

from django.utils import translation
from pydantic import BeforeValidator, Field, WithJsonSchema, create_model

from clusters.api.acting.fencing_consent import FENCE, FENCE_SILENT_NODES
from clusters.api.acting.impact_values import SentImpact
from clusters.api.priorities import as_number
from clusters.api.schemas import Input
from clusters.domain.actions.definition import Action
from clusters.domain.actions.questions import AnswerKind, Question
from clusters.domain.commands import CLUSTER, StartCluster
from clusters.domain.values.priorities import BY_NAME
from clusters.domain.verdicts.verdict import Limit
from clusters.presenters.words.questions import CHOICES, QUESTIONS, choice_label, question_label
from clusters.presenters.words.sentences import sentence

MAX_OBJECTS = 1000
MAX_NAME = 255
MAX_TEXT = 240  # names of new objects are stored in columns of 255 characters
LONG_TEXTS = {"notes": 10_000, "value": 2000, "runs": 300}
PROPERTY_VALUE = "value"
USUAL_KINDS = ("role", "node", "cluster")
PARTIAL = frozenset({"set-failover", "set-policies", "set-balancer"})
"""Actions whose dialog sends all settings, but whose command can change any of them."""
ONLY_IF_SAFE = "Act only if the verdict is yes, now and when the operation starts."
ACCEPT: dict[str, Any] = {
    "type": "array",
    "items": {"type": "string", "enum": [limit.value for limit in Limit]},
    "description": "Act although the verdict is no or unknown for these values of `limit`. `only_if_safe` ignores it.",
}

Name = Annotated[str, Field(min_length=1, max_length=MAX_NAME)]


class ActionBody(Input):
    """The fields that all actions have. `body_class` describes them for each."""

    kind: str
    objects: list[str]
    reason: str
    only_if_safe: bool
    impact: SentImpact = ""
    accept: Annotated[list[Limit], Field(default_factory=list), WithJsonSchema(ACCEPT)]


def usual_kind(action: Action) -> str:
    """Return the kind of objects that a request without `kind` is for."""
    return next((kind for kind in USUAL_KINDS if kind in action.kinds), min(action.kinds))


def is_required(action: Action, question: Question) -> bool:
    """Return whether a request must have this field. It may still be empty, if that removes the value."""
    # Scripts for Windows create a rule or set first, and add its members later.
    if question.optional or action.name in PARTIAL or question.name == "members":
        return False
    return not question.clears or len(action.questions) == 1 or question.name == PROPERTY_VALUE


def body_class(action: Action) -> type[ActionBody]:
    """Return the class, with texts in English."""
    # The PowerShell module tries the kinds in this order.
    kinds: Any = Literal[tuple(dict.fromkeys((usual_kind(action), *sorted(action.kinds))))]
    with translation.override("en"):
        questions = {question.name: _field(action, question) for question in action.questions}
    fields: dict[str, Any] = {
        "kind": (kinds, Field(usual_kind(action), description="The kind of the objects.")),
        "objects": (list[Name], _objects_field(action)),
        "reason": (str, Field("", max_length=500, description="Why. It is stored with the operation.")),
        "only_if_safe": (bool, Field(False, description=ONLY_IF_SAFE)),
        **questions,
    }
    if action.wants_name:
        fields["confirm"] = (str, Field("", max_length=1000, description="The name of the object, typed exactly."))
    if action.command is StartCluster:  # with `confirm`, ccon would demand the name for every start
        fields[FENCE] = (bool, Field(False, description=FENCE_SILENT_NODES))
    name = "".join(part.title() for part in action.name.split("-"))
    return create_model(f"{name}Action", __base__=ActionBody, **fields)


def _objects_field(action: Action) -> Any:
    if usual_kind(action) == CLUSTER.kind:
        return Field([CLUSTER.id], min_length=1, max_length=1, description="May be left out: the cluster itself.")
    most = 1 if action.wants_name or action.series else MAX_OBJECTS
    return Field(min_length=1, max_length=most, description="Their ids, or their names.")


def _field(action: Action, question: Question) -> tuple[Any, Any]:
    value = _value_type(question)
    required = is_required(action, question)
    may_be_null = question.clears or not required
    accepted = _accepted_type(question)
    read = BeforeValidator(
        partial(_as_typed, question), json_schema_input_type=accepted | None if may_be_null else accepted
    )
    annotation = Annotated[value | None if may_be_null else value, read]  # type: ignore[valid-type]
    # A factory keeps the default out of the schema: to leave a field out is not the same as to send null.
    default: dict[str, Any] = {} if required else {"default_factory": lambda: None}
    return annotation, Field(description=_description(question), **default)


def _value_type(question: Question) -> Any:
    if question.is_list:
        return Annotated[list[Name], Field(min_length=0 if question.accepts("") else 1, max_length=MAX_OBJECTS)]
    match question.answer:
        case AnswerKind.CHOICE:
            return Literal[tuple(map(str, question.choices))]
        case AnswerKind.NUMBER:
            return Annotated[int, Field(ge=question.least, le=question.most, strict=True)]
        case AnswerKind.HOUR:
            return Annotated[int, Field(ge=0, le=23, strict=True)]
        case AnswerKind.FLAG:
            return bool
        case _:
            most = LONG_TEXTS.get(question.name, MAX_TEXT)
            return Annotated[str, Field(min_length=0 if question.accepts("") else 1, max_length=most)]


def _accepted_type(question: Question) -> Any:
    """Return the type in the schema: a number that an answer of the API has can be sent back as a number."""
    if question.name == PROPERTY_VALUE:
        return _value_type(question) | int
    texts = tuple(map(str, question.choices))
    if question.answer is not AnswerKind.CHOICE or not all(text.isdecimal() for text in texts):
        return _value_type(question)
    names: Any = Literal[(*texts, *(BY_NAME if question.name == "priority" else ()))]
    return names | Literal[tuple(map(int, texts))] | int  # in answers, the field has the type of any number


def _as_typed(question: Question, value: object) -> object:
    """Accept what a dialog accepts, such as "8 GB", and a choice as a number or in other letter case."""
    if type(value) in (int, str) and (refusal := question.refusal(str(value).strip())):
        raise ValueError(sentence(refusal))
    if question.name == "priority":
        value = as_number(value)
    if question.name == PROPERTY_VALUE and type(value) is int:
        return str(value)
    if question.answer is AnswerKind.CHOICE and isinstance(value, str | int):
        return str(value).strip().lower()
    if question.answer not in (AnswerKind.NUMBER, AnswerKind.HOUR):
        return value
    if isinstance(value, float) and value.is_integer():
        return int(value)
    if isinstance(value, str) and len(value) <= MAX_TEXT and question.accepts(value.strip()):
        return int(question.read(value.strip())) if value.strip() else None
    return value


def _description(question: Question) -> str:
    label = QUESTIONS[question.name].description or question_label(question.name)
    choices = question.choices if question.answer is AnswerKind.CHOICE else ()
    named = [choice for choice in choices if (question.name, choice) in CHOICES]
    parts = [
        label.partition(", separated by")[0].rstrip(".?") + ".",
        "; ".join(f"`{choice}`: {choice_label(question.name, choice)}" for choice in named) + "." if named else "",
        "An empty value or null removes it." if question.clears else "",
    ]
    return " ".join(filter(None, parts))
