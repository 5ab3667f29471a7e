"""Evaluates the rules of location constraints for a node: conditions on its attributes, and dates. Pure.

The result is None if only Pacemaker knows it, such as for weekdays, which depend on the time zone of the nodes.
"""

import contextlib
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime

from clustermgr.backends.pacemaker.parsing.document import Element
from clustermgr.backends.pacemaker.parsing.lifetimes import parse_exact_time

ORDERS = {"eq": (0,), "ne": (-1, 1), "lt": (-1,), "lte": (-1, 0), "gt": (1,), "gte": (0, 1)}
"""The results of a comparison for which an operation is true."""
DEFAULT_TYPES = {"eq": "string", "ne": "string"}


@dataclass(frozen=True, slots=True)
class Expression:
    """Compares an attribute of the node with a value. `type` is "" for the default."""

    attribute: str
    operation: str
    value: str
    type: str


@dataclass(frozen=True, slots=True)
class Period:
    """The time from `start` to `end`. None: no limit."""

    start: datetime | None
    end: datetime | None


@dataclass(frozen=True, slots=True)
class Rule:
    """Conditions, of which all must be true, or one with `any_of`. None is a condition that only Pacemaker knows.
    `score_attribute` names the attribute of the node that contains the score."""

    conditions: tuple[Rule | Expression | Period | None, ...]
    any_of: bool = False
    score_attribute: str = ""


def read_rule(rule: Element) -> Rule:
    conditions = tuple(map(_read_condition, rule))
    is_any_enough = rule.get("boolean-op", "").lower() == "or"
    return Rule(conditions, is_any_enough, rule.get("score-attribute", ""))


def applies(rule: Rule, attributes: Mapping[str, str], at: datetime | None) -> bool | None:
    """Return whether the rule is true for a node with these attributes at that time; None if unknown."""
    results = [_is_true(condition, attributes, at) for condition in rule.conditions]
    decisive = rule.any_of
    if decisive in results:
        return decisive
    return None if None in results else not decisive


def _read_condition(condition: Element) -> Rule | Expression | Period | None:
    if condition.tag == "rule":
        return read_rule(condition)
    if condition.tag == "expression" and condition.get("value-source", "literal") == "literal":
        facts = (condition.get(name, "") for name in ("attribute", "operation", "value", "type"))
        return Expression(*facts)
    return _read_period(condition) if condition.tag == "date_expression" else None


def _read_period(condition: Element) -> Period | None:
    operation = condition.get("operation", "in_range").lower()
    names = {"lt": ("end",), "gt": ("start",), "in_range": ("start", "end")}.get(operation, ())
    limits = {name: parse_exact_time(condition.get(name, "")) for name in names if condition.get(name)}
    if not limits or None in limits.values() or len(condition):  # a <duration> replaces the end
        return None
    return Period(limits.get("start"), limits.get("end"))


def _is_true(
    condition: Rule | Expression | Period | None, attributes: Mapping[str, str], at: datetime | None
) -> bool | None:
    match condition:
        case Rule():
            return applies(condition, attributes, at)
        case Expression():
            return _matches(condition, attributes.get(condition.attribute))
        case Period(start, end) if at:
            return (start is None or start <= at) and (end is None or at <= end)
        case _:
            return None


def _matches(expression: Expression, present: str | None) -> bool | None:
    operation = expression.operation.lower()
    if operation in ("defined", "not_defined"):
        return (present is not None) is (operation == "defined")
    if present is None:
        return operation == "ne"
    if expression.type.lower() == "version":
        return None
    order = _compare(present, expression.value, expression.type.lower() or DEFAULT_TYPES.get(operation, "number"))
    return order in ORDERS[operation] if operation in ORDERS else None


def _compare(one: str, other: str, kind: str) -> int:
    """Return -1, 0 or 1. Values that are no numbers are compared as texts, without regard to case."""
    if kind != "string":
        with contextlib.suppress(ValueError):
            return (float(one) > float(other)) - (float(one) < float(other))
    return (one.lower() > other.lower()) - (one.lower() < other.lower())
