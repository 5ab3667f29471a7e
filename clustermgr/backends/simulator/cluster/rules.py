"""Affinity rules and sites: commands that change them, and roles that follow others to their node."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.roles import moves, placing
from clustermgr.backends.simulator.roles.free_memory import free_capacity
from clusters.domain.affinity import OF_SITES, AffinityRule
from clusters.domain.bookings import nodes_in_use
from clusters.domain.commands import AddAffinityRule, RemoveAffinityRule, SetAffinityRule, SetSite
from clusters.domain.editing import affinity_changes
from clusters.domain.editing.affinity_changes import is_enforced_together
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import Message, say
from clusters.domain.placement import choice as placement
from clusters.domain.placement.capacity import node_refusal
from clusters.domain.placement.recovery import MoveMethod
from clusters.domain.states import RoleState


@handles(AddAffinityRule, SetAffinityRule)
def set_rule(engine: Engine, key: str, command: AddAffinityRule | SetAffinityRule) -> None:
    """Create or change a rule."""
    try:
        reason = affinity_changes.refusal(engine.facts, command)
        rule = None if reason else affinity_changes.rule_of(command, engine.facts)
    except ValueError as wrong:
        reason = say("not-a-value", value=wrong)
        rule = None
    if rule:
        engine.put(rule)
    engine.finish(key, reason)
    placing.reconsider(engine)


@handles(RemoveAffinityRule)
def remove_rule(engine: Engine, key: str, command: RemoveAffinityRule) -> None:
    """Remove a rule. Roles that wait because of it may start now."""
    if reason := affinity_changes.refusal(engine.facts, command):
        engine.finish(key, reason)
        return
    engine.remove(Key("rule", command.rule))
    engine.finish(key)
    placing.reconsider(engine)


@handles(SetSite)
def set_site(engine: Engine, key: str, command: SetSite) -> None:
    """Change the site of a node. Roles stay where they are."""
    engine.change(engine.facts.node(command.node), site=command.site)
    engine.finish(key)
    placing.reconsider(engine)


def role_ended(engine: Engine, role: str, failure: Message) -> None:
    """Let the roles that must stay together with this one follow it, after its move has ended."""
    if any(role in rule.members and is_enforced_together(rule) for rule in engine.facts.all(AffinityRule)):
        engine.after(0, f"rules:{role}", "roles-follow", role)


def follow(engine: Engine, role_id: str) -> None:
    """Timer: move the running members of enforced rules to the node of the role. Drains move their roles themselves."""
    leader = engine.facts.find(Role, role_id)
    if leader is None or not nodes_in_use(leader) or leader.target:
        return
    for rule in engine.facts.all(AffinityRule):
        for member in rule.members if role_id in rule.members and is_enforced_together(rule) else ():
            role = engine.facts.role(member)
            if _may_follow(engine, role) and not _is_together(engine, rule, leader, role):
                why = ChangeReason(Cause.CLUSTER, say("follows-affinity-rule", rule=rule.name, role=leader.name))
                method = MoveMethod.LIVE if engine.migration_of(role) else MoveMethod.MOVE
                if not placement.refusal(role, leader.owner, free_capacity(engine)):
                    moves.move(engine, role, leader.owner, why, method)


def _may_follow(engine: Engine, role: Role) -> bool:
    is_changing = role.id in engine.transfers or role.id in engine.role_changes or f"role/{role.id}" in engine.jobs
    return role.state is RoleState.ONLINE and not is_changing and not node_refusal(engine.facts.node(role.owner))


def _is_together(engine: Engine, rule: AffinityRule, one: Role, other: Role) -> bool:
    if rule.rule_type in OF_SITES:
        return engine.facts.node(one.owner).site == engine.facts.node(other.owner).site
    return one.owner == other.owner
