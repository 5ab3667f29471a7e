"""Affinity rules: roles that run on the same node or site, or on different ones.

A preferred rule is broken if no other node is left. With an enforced rule, a role stays offline instead. A role never
stops because of a rule: it takes effect when the role starts or moves (P24).
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping
from copy import copy
from dataclasses import dataclass
from enum import StrEnum
from typing import ClassVar

from clusters.domain.bookings import nodes_in_use
from clusters.domain.items import Node, Role
from clusters.domain.messages import Message
from clusters.domain.state import State
from clusters.domain.values.legible import Named


class RuleType(StrEnum):
    """`RuleType` of Windows, with sites as fault domains."""

    DIFFERENT_NODES = "different-nodes"
    SAME_NODE = "same-node"
    DIFFERENT_SITES = "different-sites"
    SAME_SITE = "same-site"


TOGETHER = frozenset({RuleType.SAME_NODE, RuleType.SAME_SITE})
OF_SITES = frozenset({RuleType.SAME_SITE, RuleType.DIFFERENT_SITES})


class Strength(StrEnum):
    PREFERRED = "preferred"
    ENFORCED = "enforced"


@dataclass(frozen=True, slots=True)
class AffinityRule(Named):
    """A rule for the roles in `members`. Its id is its name."""

    kind: ClassVar[str] = "rule"
    id: str
    name: str
    rule_type: RuleType = RuleType.DIFFERENT_NODES
    strength: Strength = Strength.PREFERRED
    members: tuple[str, ...] = ()


class Affinity:
    """Where the members of affinity rules run. `refusals` says why nodes accept no roles; it may change later."""

    def __init__(self, state: State, refusals: Mapping[str, Message]) -> None:
        self._refusals = refusals
        self._rules: defaultdict[str, list[AffinityRule]] = defaultdict(list)
        for rule in state.all(AffinityRule):
            for member in rule.members:
                self._rules[member].append(rule)
        self._sites = {node.id: node.site for node in state.all(Node)} if self._rules else {}
        roles = (state.find(Role, member) for member in self._rules)
        self._nodes = {role.id: Counter(nodes_in_use(role)) for role in roles if role}

    def copy(self, refusals: Mapping[str, Message]) -> Affinity:
        """Return a copy that follows these refusals."""
        other = copy(self)
        other._refusals = refusals
        other._nodes = {role: nodes.copy() for role, nodes in self._nodes.items()}
        return other

    def rules_of(self, role: str) -> Iterable[AffinityRule]:
        return self._rules.get(role, ())

    def on_same_node(self, role: str) -> set[str]:
        """Return the roles that enforced rules keep on the node of this one, also by way of others."""
        found = {role}
        due = [role]
        while due:
            for rule in self.rules_of(due.pop()):
                if rule.rule_type is RuleType.SAME_NODE and rule.strength is Strength.ENFORCED:
                    due += set(rule.members) - found
                    found.update(rule.members)
        return found - {role}

    def followers(self, role: Role) -> list[str]:
        """Return those of them that run beside the role, and have not begun to leave."""
        beside = (other for other in self.on_same_node(role.id) if other in self._nodes)
        return [other for other in beside if set(+self._nodes[other]) == {role.owner}]

    def __contains__(self, role: str) -> bool:
        """Return whether there is a rule for the role."""
        return role in self._rules

    def add(self, role: str, node: str, sign: int = 1) -> None:
        """Record that the role will run on the node; with -1, that it will not."""
        if role in self._nodes:
            self._nodes[role][node] += sign

    def broken_rules(self, role: str, node: str) -> Iterator[AffinityRule]:
        """Return the rules that the role would break on that node."""
        for rule in self._rules.get(role, ()):
            place = self._place(rule, node)
            taken = {self._place(rule, member_node) for member_node in self._nodes_of_others(rule, role)} - {""}
            if place and taken and (place not in taken if rule.rule_type in TOGETHER else place in taken):
                yield rule

    def _place(self, rule: AffinityRule, node: str) -> str:
        """Return the node or its site; "" if it has none."""
        return self._sites.get(node, "") if rule.rule_type in OF_SITES else node

    def _nodes_of_others(self, rule: AffinityRule, role: str) -> Iterator[str]:
        """Return the nodes of the other members. Members that have to leave their node do not hold others there."""
        for member in rule.members:
            for node, count in self._nodes.get(member, {}).items() if member != role else ():
                if count > 0 and not (rule.rule_type in TOGETHER and self._refusals.get(node)):
                    yield node


def places_of(rule: AffinityRule, state: State) -> tuple[str, ...]:
    """Return the node or site of each running member. Members on nodes without a site are left out."""
    sites = {node.id: node.site for node in state.all(Node)}
    roles = (state.find(Role, member) for member in rule.members)
    nodes = [role.owner for role in roles if role and nodes_in_use(role)]
    return tuple(filter(None, (sites.get(node, "") for node in nodes) if rule.rule_type in OF_SITES else nodes))


def is_kept(rule: AffinityRule, places: Iterable[str]) -> bool:
    """Return whether members at these nodes or sites keep the rule."""
    listed = tuple(places)
    return len(set(listed)) <= 1 if rule.rule_type in TOGETHER else len(set(listed)) == len(listed)


def anti_affinity_rules(state: State) -> tuple[AffinityRule, ...]:
    """Return the anti-affinity names that several roles share, as rules."""
    roles: defaultdict[tuple[str, Strength], list[str]] = defaultdict(list)
    is_enforced = dict(state.cluster.properties).get("ClusterEnforcedAntiAffinity", "0") == "1"
    for role in state.all(Role):
        for name in role.anti_affinity:
            roles[name, Strength.ENFORCED if is_enforced else Strength.PREFERRED].append(role.id)
        for name in role.apart_always:
            roles[name, Strength.ENFORCED].append(role.id)
    return tuple(
        AffinityRule(name, name, RuleType.DIFFERENT_NODES, strength, tuple(sorted(members)))
        for (name, strength), members in sorted(roles.items())
        if len(members) > 1
    )
