"""Replaces all that identifies a cluster: names, ids, addresses, paths, notes and tags.

A field with text is emptied unless it has a rule, so a new field gives nothing away.
"""

from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import MISSING, fields, is_dataclass
from functools import cache
from operator import attrgetter
from typing import Any, get_args, get_type_hints

from clusters.domain.messages import NOTHING, Message
from clusters.domain.state import State
from clusters.domain.values.item_copies import changed

Rule = Callable[["Replacements", Any, Any], Any]
"""Returns the new value of a field, from the object and the old value."""
Rules = Mapping[type, Mapping[str, Rule]]


class Replacements:
    """The new names of one cluster. `numbers` has those of an earlier copy, and gets the new ones."""

    def __init__(self, state: State, rules: Rules, numbers: Mapping[str, int] | None = None) -> None:
        self.state = state
        self._rules = rules
        self.numbers = dict(numbers or {})
        self.memory: dict[Any, Any] = {}  # for rules
        self._labels: dict[tuple[str, str], str] = {}
        self._last: Counter[str] = Counter()
        for key, number in self.numbers.items():
            group = key.partition("/")[0]
            self._last[group] = max(self._last[group], number)
        # By id, because that decides between nodes that are equally good, and between roles of one priority.
        for kind in ("node", "role", "disk", "network"):
            for identity in sorted(item.id for item in state.kinds.get(kind, {}).values()):
                self.number(kind, identity)

    def number(self, group: str, text: str) -> int:
        """Return the number of an id or name in its group, from 1."""
        key = f"{group}/{text}"
        if key not in self.numbers:
            self._last[group] += 1
            self.numbers[key] = self._last[group]
        return self.numbers[key]

    def label(self, group: str, text: str) -> str:
        """Return NODE-01 for the first node, and so on; "" stays."""
        if (group, text) not in self._labels:
            self._labels[group, text] = text and f"{group.upper()}-{self.number(group, text):02}"
        return self._labels[group, text]

    def replaced_state(self) -> State:
        """Return the objects for which there are rules, with their new names."""
        kinds = self.state.kinds
        items = (item for kind in sorted(kinds) for item in sorted(kinds[kind].values(), key=attrgetter("id")))
        return State.of(self.replaced(item) for item in items if type(item) in self._rules)

    def replaced(self, item: Any) -> Any:
        """Return an object, or a part of one, with its new names."""
        kind: type = type(item)
        rules = self._rules[kind]
        values = {}
        for name, empty in _texts(kind):
            value = getattr(item, name)
            if value and value != empty:
                values[name] = rules[name](self, item, value) if name in rules else self._without_rule(value, empty)
        return changed(item, **values)

    def _without_rule(self, value: Any, empty: Any) -> Any:
        if isinstance(value, Message):
            return NOTHING if value.params else value
        if type(value) in self._rules:
            return self.replaced(value)
        if isinstance(value, tuple) and type(value[0]) in self._rules:
            return tuple(map(self.replaced, value))
        return empty


def kept(replacements: Replacements, item: Any, value: Any) -> Any:
    """The rule for words of the console or of an operating system."""
    return value


def each_of(replace: Callable[[Replacements, str], str]) -> Rule:
    """Return the rule for a text, or a list of texts."""

    def rule(replacements: Replacements, item: Any, value: Any) -> Any:
        if isinstance(value, tuple):
            return tuple([replace(replacements, text) for text in value])
        return replace(replacements, value)

    return rule


def labelled(group: str) -> Rule:
    """Return the rule that numbers texts."""
    return each_of(lambda replacements, text: replacements.label(group, text))


def like_id(rule: Rule) -> dict[str, Rule]:
    """Return the rules with which the name of an object is its new id."""
    return {"id": rule, "name": lambda replacements, item, name: rule(replacements, item, item.id)}


@cache
def _texts(kind: type) -> tuple[tuple[str, Any], ...]:
    """Return the fields that can contain text, each with its empty value."""
    hints = get_type_hints(kind)
    with_text = (part for part in fields(kind) if _has_text(hints[part.name]))
    return tuple((part.name, "" if part.default is MISSING else part.default) for part in with_text)


def _has_text(hint: Any) -> bool:
    return hint is str or is_dataclass(hint) or any(map(_has_text, get_args(hint)))
