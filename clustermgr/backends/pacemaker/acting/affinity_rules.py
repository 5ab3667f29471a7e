"""Affinity rules in Pacemaker: the programs that write them, and whether they are in force. Pure."""

from collections.abc import Iterator
from itertools import combinations
from xml.etree.ElementTree import Element, SubElement

from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.affinity_rules import SITE, constraint_id, constraint_ids, read_rules
from clustermgr.backends.pacemaker.state.constraint_programs import delete_constraint, write_constraints
from clustermgr.backends.pacemaker.state.overrides import Argv
from clusters.domain.affinity import OF_SITES, TOGETHER, AffinityRule, Strength
from clusters.domain.commands import AddAffinityRule, RemoveAffinityRule, SetAffinityRule
from clusters.domain.editing import affinity_changes
from clusters.domain.items import Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import RUNNING, SUCCEEDED, Task
from clusters.domain.state import State

PREFERENCE = 10_000
"""Stronger than the usual stickiness and preferred owners, but never keeps a role stopped."""


def values_refusal(command: AddAffinityRule | SetAffinityRule | RemoveAffinityRule, view: View) -> Message:
    """Return why Pacemaker cannot have the rule, or NOTHING.

    Roles cannot be forced to stay together: if one of them stopped, Pacemaker would stop the others, too.
    """
    state = _known_state(view)
    reason = affinity_changes.refusal(state, command)
    if reason or isinstance(command, RemoveAffinityRule):
        return reason
    is_forced = affinity_changes.is_enforced_together(affinity_changes.rule_of(command, state))
    return say("pacemaker-together-is-preferred") if is_forced else NOTHING


def write_rule(command: AddAffinityRule | SetAffinityRule, view: View) -> Iterator[Argv]:
    """Return the programs that write the rule: a constraint for each pair of roles."""
    rule = affinity_changes.rule_of(command, _known_state(view))
    constraints = Element("constraints")
    site = {"node-attribute": SITE} if rule.rule_type in OF_SITES else {}
    for number, (leader, follower) in enumerate(combinations(rule.members, 2), 1):
        attributes = {"id": constraint_id(rule, number), "rsc": follower, "with-rsc": leader, "score": _score(rule)}
        SubElement(constraints, "rsc_colocation", attributes | site)
    written = {constraint.get("id") for constraint in constraints}
    obsolete = [identity for identity in constraint_ids(rule.id, view.cib) if identity not in written]
    # Old constraints go first: together with the new ones, they could leave a role without a node.
    yield from (delete_constraint("rsc_colocation", identity) for identity in obsolete)
    yield write_constraints(constraints)


def enforced_members(command: AddAffinityRule | SetAffinityRule, view: View) -> tuple[str, ...]:
    """Return the roles of the rule if it can keep one of them stopped."""
    rule = affinity_changes.rule_of(command, _known_state(view))
    return rule.members if _score(rule).endswith("INFINITY") else ()


def remove_rule(command: RemoveAffinityRule, view: View) -> Iterator[Argv]:
    """Return the programs that delete the constraints of the rule."""
    yield from (delete_constraint("rsc_colocation", identity) for identity in constraint_ids(command.rule, view.cib))


def rule_task(command: AddAffinityRule | SetAffinityRule, view: View) -> Task:
    """Return the task, which ends when the configuration contains the rule."""
    state = _known_state(view)
    rule = affinity_changes.rule_of(command, state)
    return SUCCEEDED if state.find(AffinityRule, command.rule) == rule else RUNNING


def removal_task(command: RemoveAffinityRule, view: View) -> Task:
    return RUNNING if constraint_ids(command.rule, view.cib) else SUCCEEDED


def _known_state(view: View) -> State:
    """Return the roles and rules."""
    return State.of([*(Role(unit.id, unit.id) for unit in view.monitor.units), *read_rules(view.cib)])


def _score(rule: AffinityRule) -> str:
    score = "INFINITY" if rule.strength is Strength.ENFORCED else str(PREFERENCE)
    return score if rule.rule_type in TOGETHER else f"-{score}"
