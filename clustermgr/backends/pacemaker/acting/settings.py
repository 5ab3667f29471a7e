"""Settings of roles and resources in Pacemaker: the programs that write them, and whether they are in force. Pure.

The start priority is `priority`: above 0 is high, below is low. No value prevents a start. Preferred and possible
owners are location constraints. Setting them replaces all simple constraints of that kind, also those of other
programs, because the console shows these as the setting.
"""

from collections.abc import Iterator
from dataclasses import replace
from xml.etree.ElementTree import Element, SubElement

from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.parsing.locations import Location
from clustermgr.backends.pacemaker.parsing.node_views import View, find_node
from clustermgr.backends.pacemaker.state.allowed_nodes import possible_owners
from clustermgr.backends.pacemaker.state.anti_affinity import BY_SETTING
from clustermgr.backends.pacemaker.state.constraint_programs import delete_constraint, write_constraints
from clustermgr.backends.pacemaker.state.overrides import Argv
from clustermgr.backends.pacemaker.state.owners import is_opt_in, is_temporary
from clustermgr.backends.pacemaker.state.roles import priority
from clusters.domain.commands import SetResource, SetRole
from clusters.domain.commands.values import present_values
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import RUNNING, SUCCEEDED, Task
from clusters.domain.state import State
from clusters.domain.states import Priority
from clusters.domain.values.scores import INFINITY, score_text

LEVELS = {Priority.HIGH: 1000, Priority.MEDIUM: 0, Priority.LOW: -1000}
FORBIDDEN = -INFINITY
FIRST_PREFERENCE = 50  # score of the first preferred owner; below the usual stickiness, so that running roles stay
META = {
    "failover_threshold": "migration-threshold",
    "failover_period_h": "failure-timeout",
    "restart_threshold": "migration-threshold",
    "retry_period_s": "failure-timeout",
}
"""Number of failures on a node after which the role moves, and the time after which failures expire."""
ID_PREFIX = "console-"
ALL = "all"  # as possible owners: all nodes
SUPPORTED: dict[type, frozenset[str]] = {
    SetRole: frozenset({"priority", "preferred_owners", *BY_SETTING, *META} - {"restart_threshold"}),
    SetResource: frozenset({"possible_owners", "restart_threshold", "retry_period_s"}),
}


def role_settings(command: SetRole, view: View) -> Iterator[Argv]:
    """Return the programs that write the settings."""
    for name, value in command.values:
        if name == "priority":
            yield _set_meta(command.role, "priority", str(LEVELS.get(int(value), 0)))
        elif name in META:
            yield _set_limit(command.role, name, value)
        elif name in BY_SETTING:
            yield from BY_SETTING[name].write(command.role, value, view.cib)
        elif name == "preferred_owners":
            existing = _preferences(command.role, view.cib)
            yield from _replace(command.role, existing, _preference_scores(value, existing, view), "prefers", view)


def resource_settings(command: SetResource, view: View) -> Iterator[Argv]:
    for name, value in command.values:
        if name in META:
            yield _set_limit(command.resource, name, value)
            continue
        owners = owners_in(value, view.cib)
        scores = {node: FORBIDDEN for node in view.cib.node_names if node not in owners}
        role = role_of(command.resource, view)
        yield from _replace(role, _exclusions(role, view.cib), scores, "bars", view)


def role_settings_task(command: SetRole, view: View) -> Task:
    """Return the task, which ends when the configuration contains the settings."""
    is_done = all(_is_set(command.role, name, value, view.cib) for name, value in command.values)
    return SUCCEEDED if is_done else RUNNING


def resource_settings_task(command: SetResource, view: View) -> Task:
    owners = possible_owners(role_of(command.resource, view), view)
    present = set(view.cib.node_names) if owners is None else set(owners)
    limits = [(name, value) for name, value in command.values if name in META]
    owner_lists = [value for name, value in command.values if name not in META]
    are_limits_set = all(_is_set(command.resource, name, value, view.cib) for name, value in limits)
    are_owners_set = all(present == owners_in(value, view.cib) for value in owner_lists)
    return SUCCEEDED if are_limits_set and are_owners_set else RUNNING


def changed(command: SetRole | SetResource, state: State) -> SetRole | SetResource:
    """Return the command without unchanged values, because forms send all their fields."""
    item = state.get(command.subject)
    return replace(command, values=tuple(value for value in command.values if not _is_unchanged(item, value)))


def _is_unchanged(item: object, value: tuple[str, str]) -> bool:
    try:
        return item is not None and present_values(item, (value,)) == (value,)
    except AttributeError:
        return False


def values_refusal(command: SetRole | SetResource, view: View) -> Message:
    """Return which value Pacemaker does not support, or NOTHING."""
    for name, value in command.values:
        if name not in SUPPORTED[type(command)]:
            return say("setting-not-with-pacemaker", name=name)
        if name == "priority" and (not value.isdigit() or int(value) not in LEVELS):
            return say("pacemaker-starts-all")
        if name in BY_SETTING and (reason := BY_SETTING[name].conflict(command.subject.id, value, view.cib)):
            return reason
        if name in META and (member := _member_with_own_value(command.subject.id, META[name], view.cib)):
            return say("set-at-member", name=META[name], resource=member)
        if name.endswith("_owners") and (reason := _owners_refusal(name, value, command.subject.id, view)):
            return reason
    return NOTHING


def _owners_refusal(name: str, value: str, resource: str, view: View) -> Message:
    """Return why these preferred or possible owners cannot be set, or NOTHING."""
    role = role_of(resource, view)
    if is_opt_in(view.cib):
        return say("owners-opt-in")
    if constraint := _shared_constraint(name, role, view.cib):
        return say("constraint-shared", constraint=constraint)
    unknown = [node for node in value.split(",") if node not in ("", ALL) and find_node(node, view) is None]
    if unknown:
        return say("no-such-node", node=unknown[0])
    if name != "possible_owners":
        return NOTHING
    constraint = _constraint_on_member(role, owners_in(value, view.cib), view)
    return say("constraint-on-member", constraint=constraint) if constraint else NOTHING


def role_of(resource: str, view: View) -> str:
    """Return the role of a resource, which may be the resource itself."""
    units = (unit.id for unit in view.monitor.units if any(member.id == resource for member in unit.members))
    return next(units, resource)


def _is_set(role: str, name: str, value: str, cib: Cib) -> bool:
    if name == "priority":
        return priority(role, cib) == int(value)
    if name == "preferred_owners":
        return _preferred_nodes(role, cib) == [node for node in value.split(",") if node]
    if name in BY_SETTING:
        return BY_SETTING[name].is_written(role, value, cib)
    definition = cib.definitions.get(role)
    # Check only the resource itself: an inherited value does not show whether its own value still exists.
    return definition is not None and definition.meta.get(META[name], "") == _stored_value(name, value)


def _member_with_own_value(role: str, name: str, cib: Cib) -> str:
    """Return a member of the group or clone that has its own value, which overrides that of the group, or ""."""
    members = [definition for definition in cib.definitions.values() if definition.parent == role]
    overrides = (member.id for member in members if name in member.meta or _member_with_own_value(member.id, name, cib))
    return next(overrides, "")


def owners_in(value: str, cib: Cib) -> set[str]:
    """Return the ids of the possible owners."""
    return set(cib.node_names) if value == ALL else set(value.split(","))


def _set_limit(resource: str, name: str, value: str) -> Argv:
    return _set_meta(resource, META[name], _stored_value(name, value)) if value else _delete_meta(resource, META[name])


def _stored_value(name: str, value: str) -> str:
    """Return the value as Pacemaker stores it, with times in seconds."""
    hours = name.endswith("_h") and value.isdigit()
    return str(int(value) * 3600) if hours else value


def _preference_scores(value: str, existing: list[Location], view: View) -> dict[str, int]:
    """Return the scores of preferred owners by node id.

    Nodes keep their present score, because a lower one could prevent an automatic failback. If the order changes, the
    first one gets the highest score.
    """
    wanted = list(dict.fromkeys(node for node in value.split(",") if node))
    old_scores = _scores_by_node(existing, view.cib)
    available = (
        sorted((old_scores[node] for node in wanted if node in old_scores), reverse=True)
        or sorted(old_scores.values())[::-1]
    )
    scores: dict[str, int] = {}
    previous = INFINITY + 1
    for index, node in enumerate(wanted):
        previous = max(1, min(available[index] if index < len(available) else FIRST_PREFERENCE, previous - 1))
        scores[node] = previous
    return scores


def _scores_by_node(preferences: list[Location], cib: Cib) -> dict[str, int]:
    """Return the scores by node id. Pacemaker adds the scores of several constraints for one node."""
    ids = {name: identity for identity, name in cib.node_names.items()}
    scores: dict[str, int] = {}
    for preference in preferences:
        node = ids.get(preference.node, preference.node)
        scores[node] = min(INFINITY, scores.get(node, 0) + preference.score)
    return scores


def _preferred_nodes(role: str, cib: Cib) -> list[str]:
    """Return the nodes that simple constraints prefer, best first. Other constraints are not changed here."""
    scores = _scores_by_node(_preferences(role, cib), cib)
    return sorted(scores, key=lambda node: (-scores[node], cib.node_names.get(node, node)))


def _preferences(role: str, cib: Cib) -> list[Location]:
    return [location for location in cib.locations_of(role) if location.score > 0 and _is_simple(location)]


def _exclusions(role: str, cib: Cib) -> list[Location]:
    return [location for location in cib.locations_of(role) if location.score <= FORBIDDEN and _is_simple(location)]


def _is_simple(location: Location) -> bool:
    return not (location.unsupported_rule or location.shared or is_temporary(location))


def _shared_constraint(name: str, role: str, cib: Cib) -> str:
    """Return the constraint that also applies to other resources, which must not change, or ""."""
    is_preference = name == "preferred_owners"
    shared = (location for location in cib.locations_of(role) if location.shared and not location.unsupported_rule)
    return next(
        (location.id for location in shared if (location.score > 0 if is_preference else location.score <= FORBIDDEN)),
        "",
    )


def _constraint_on_member(role: str, owners: set[str], view: View) -> str:
    """Return the constraint that excludes a member of the role from one of these nodes (by id), or ""."""
    wanted = {view.cib.node_names.get(node, "") for node in owners}
    members = (definition.id for definition in view.cib.definitions.values() if definition.parent == role)
    exclusions = (exclusion for member in members for exclusion in _exclusions(member, view.cib))
    return next((exclusion.id for exclusion in exclusions if exclusion.node in wanted), "")


def _replace(role: str, existing: list[Location], scores: dict[str, int], label: str, view: View) -> Iterator[Argv]:
    """Return the programs that add new constraints and delete old ones. Those that are already correct stay.

    Pacemaker acts after each program. Old bans go first, because together with the new ones they could forbid every
    node. Old preferences go last, so that none is missing in between.
    """
    wanted = {view.cib.node_names.get(node, node): score for node, score in scores.items()}
    unchanged = [location for location in existing if wanted.get(location.node) == location.score]
    correct = {location.node: location.id for location in reversed(unchanged)}
    scores = {node: score for node, score in scores.items() if view.cib.node_names.get(node, node) not in correct}
    new = Element("constraints")
    discovery = {location.node: location.discovery for location in existing if location.discovery}
    for node, score in scores.items():
        facts = {"id": f"{ID_PREFIX}{label}-{role}-{node}", "rsc": role, "score": score_text(score)}
        name = view.cib.node_names.get(node, node)
        # Keep resource-discovery: on a node without the agent, a probe would fail.
        kept_discovery = {"resource-discovery": discovery[name]} if name in discovery else {}
        SubElement(new, "rsc_location", {**facts, "node": name, **kept_discovery})
    kept = {constraint.get("id") for constraint in new} | set(correct.values())
    old = [location for location in existing if location.id not in kept]
    yield from (delete_constraint("rsc_location", location.id) for location in old if location.score < 0)
    if scores:
        yield write_constraints(new)
    yield from (delete_constraint("rsc_location", location.id) for location in old if location.score >= 0)


def _set_meta(resource: str, name: str, value: str) -> Argv:
    return ("crm_resource", f"--resource={resource}", "--meta", f"--set-parameter={name}", f"--parameter-value={value}")


def _delete_meta(resource: str, name: str) -> Argv:
    return ("crm_resource", f"--resource={resource}", "--meta", f"--delete-parameter={name}")
