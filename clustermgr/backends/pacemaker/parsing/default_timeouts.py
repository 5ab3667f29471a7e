"""Reads the timeouts in `op_defaults`, whose rules can name an operation or a resource agent. Pure."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from clustermgr.backends.pacemaker.parsing.attributes import sets_in_order
from clustermgr.backends.pacemaker.parsing.document import Element, parse_seconds
from clustermgr.backends.pacemaker.parsing.rules import Expression, Rule, applies

BUILT_IN_SECONDS = 20
AGENT_PARTS = ("class", "provider", "type")


@dataclass(frozen=True, slots=True)
class DefaultTimeout:
    seconds: int
    rule: Rule


def read_default_timeouts(op_defaults: Element | None) -> Iterator[DefaultTimeout]:
    """Yield the timeouts, beginning with the one that counts most."""
    for group in sets_in_order(op_defaults, "meta_attributes"):
        for pair in group.iterfind("nvpair[@name='timeout']"):
            rule = Rule(tuple(map(_read_condition, group.iterfind("rule"))))
            yield DefaultTimeout(parse_seconds(pair.get("value")) or BUILT_IN_SECONDS, rule)


def possible_seconds(defaults: Sequence[DefaultTimeout], agent: str, operation: str) -> set[int]:
    """Return the timeout of an operation that does not recur. There are several if a rule cannot be evaluated."""
    kind, _, rest = agent.partition(":")
    provider, _, name = rest.rpartition(":")
    facts = {"operation": operation, "interval": "0", "class": kind, "provider": provider, "type": name}
    possible = set()
    for default in defaults:
        is_true = applies(default.rule, facts, None)
        if is_true is not False:
            possible.add(default.seconds)
        if is_true:
            return possible
    return possible | {BUILT_IN_SECONDS}


def _read_condition(condition: Element) -> Rule | None:
    """Return None for dates and node attributes."""
    match condition.tag:
        case "rule":
            return Rule(tuple(map(_read_condition, condition)), condition.get("boolean-op", "").lower() == "or")
        case "op_expression":
            interval = parse_seconds(condition.get("interval")) or 0
            return _equals({"operation": condition.get("name", ""), "interval": str(interval)})
        case "rsc_expression":
            agent = _equals({part: value for part, value in condition.items() if part in AGENT_PARTS})
            # The manual lets a missing provider match any, but in Pacemaker 2.1.5 it matches none.
            return agent if "provider" in condition.attrib else Rule((agent, None))
        case _:
            return None


def _equals(wanted: Mapping[str, str]) -> Rule:
    return Rule(tuple(Expression(name, "eq", value, "string") for name, value in wanted.items()))
