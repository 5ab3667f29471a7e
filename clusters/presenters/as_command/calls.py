"""Turns what is entered in the dialog of an action, or in the form "Properties", into calls of the API."""

from collections import Counter
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace

from django.http import QueryDict

from clusters.domain.actions import registry
from clusters.domain.actions.changes import change
from clusters.domain.actions.cluster_properties import PREFIX
from clusters.domain.actions.definition import Action
from clusters.domain.actions.json_answers import Value, to_json
from clusters.domain.actions.questions import AnswerKind, Question
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.verdicts.verdict import Limit
from clusters.presenters.actions.property_parts import PropertyPart, changed_answers
from clusters.presenters.as_command.texts import Call


def action_call(state: State, action: Action, keys: Sequence[Key], answers: Mapping[str, str], reason: str) -> Call:
    """Return the call that requests the action with these answers, which must be valid."""
    kind = keys[0].kind
    has_kinds = len(action.kinds) > 1 and action.kinds != {"role", "vm"}
    fields: dict[str, Value] = {"kind": kind} if has_kinds else {}
    for question in action.questions:
        if answers.get(question.name) or (question.name in answers and question.clears):
            fields[question.name] = _value(state, question, answers[question.name])
        elif question.default:
            fields[question.name] = False if question.answer is AnswerKind.FLAG else ""
    if reason.strip():
        fields["reason"] = reason.strip()
    objects = () if kind == "cluster" else readable_names(state, kind, [key.id for key in keys])
    return Call(f"actions/{action.name}", action.name, f"Invoke-ConClusterAction {action.name}", fields, objects)


def accepting(call: Call, limits: Collection[Limit]) -> Call:
    """Return the call that accepts the limits of the verdict that its dialog shows."""
    return replace(call, fields={**call.fields, "accept": sorted(map(str, limits))}) if limits else call


def one_by_one(call: Call, names: Sequence[str], is_confirmed: bool) -> list[Call]:
    """Return a call for each object, because the API destroys only one at a time. `names` are those of the objects."""
    objects: list[tuple[str, ...]] = [(one,) for one in call.objects] or [()]
    pairs = zip(objects, names, strict=False)
    return [replace(call, objects=one, confirm=name if is_confirmed else "") for one, name in pairs]


def property_calls(state: State, part: PropertyPart, posted: QueryDict) -> Iterator[Call]:
    """Yield the calls for the changed settings of this part. Raises ValueError for an invalid one."""
    changed = changed_answers(part, posted)
    reason = posted.get("reason", "")
    if not changed:
        return
    change(part.action, part.keys[0], changed)
    if part.group:
        for name, text in changed.items():
            answers = {"property": name.removeprefix(PREFIX), "value": text}
            yield action_call(state, registry.ACTIONS[part.action.name], part.keys, answers, reason)
    else:
        yield action_call(state, part.action, part.keys, changed, reason)


def readable_names(state: State, kind: str, ids: Sequence[str]) -> tuple[str, ...]:
    """Return the name of each object, or its id if the name could mean another object or is hard to read."""
    if kind not in registry.OBSERVED:
        return tuple(ids)
    items = state.kinds.get("role" if kind == "vm" else kind, {})
    uses = Counter(text for key, item in items.items() for text in {key.id.casefold(), item.name.casefold()})
    names = {key.id: item.name for key, item in items.items() if uses[item.name.casefold()] == 1}
    return tuple(name if _is_readable(name := names.get(identity, "")) else identity for identity in ids)


def _is_readable(name: str) -> bool:
    return bool(name) and name.isprintable() and name == name.strip()


def _value(state: State, question: Question, text: str) -> Value:
    value = to_json(question, text)
    if question.answer is AnswerKind.NODES and isinstance(value, list):
        return list(readable_names(state, "node", value))
    return readable_names(state, "node", [text])[0] if question.answer is AnswerKind.NODE else value
