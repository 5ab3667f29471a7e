"""Reads location constraints. Pure."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import datetime

from clustermgr.backends.pacemaker.parsing.constraints import Aliases
from clustermgr.backends.pacemaker.parsing.document import Element, children_with_id, parse_number
from clustermgr.backends.pacemaker.parsing.lifetimes import constraint_expiry, parse_exact_time, rule_expiry
from clustermgr.backends.pacemaker.parsing.node_bans import is_node_ban
from clustermgr.backends.pacemaker.parsing.rules import Rule, read_rule

PREFIX_PATTERN = re.compile(r"\^([A-Za-z0-9_-]{1,100})(?:\.\*)?")  # the only supported form of `rsc-pattern`
RESOURCE_TAGS = frozenset({"primitive", "template", "group", "clone", "master", "bundle"})
# Constraints on these roles apply to all instances.
ROLES_OF_ALL_INSTANCES = frozenset({"", "started", "unpromoted", "slave"})


@dataclass(frozen=True, slots=True)
class Location:
    """A location constraint on one resource and one node.

    `until` is its expiry. `unsupported_rule`: its rule depends on more than the node, so `node` is "". `shared`:
    it also applies to other resources. `instance_role` is "" if it applies to all instances. `discovery` is its
    attribute resource-discovery.
    """

    id: str
    resource: str
    node: str  # its name
    score: int
    until: datetime | None = None
    unsupported_rule: bool = False
    shared: bool = False
    instance_role: str = ""
    discovery: str = ""
    rule: Rule | None = None  # the unsupported rule

    def has_expired(self, at: datetime | None) -> bool:
        """Return whether it has expired at that time of the cluster. False if the time is unknown."""
        return self.until is not None and at is not None and self.until <= at


def read_locations(top: Element, aliases: Aliases) -> Iterator[Location]:
    constraints = top.find("configuration/constraints")
    for location in () if constraints is None else children_with_id(constraints, "rsc_location"):
        if is_node_ban(location.get("id", "")):
            continue
        shared = location.get("rsc", "") in ("", *aliases)
        discovery = location.get("resource-discovery", "")
        expiry = constraint_expiry(location)
        for resource, role in _constrained_resources(location, top, aliases):
            for constraint in _locations_of_resource(location, resource, role):
                until = min(filter(None, (constraint.until, expiry)), default=None)
                yield replace(constraint, until=until, shared=shared, discovery=discovery)


def _constrained_resources(location: Element, top: Element, aliases: Aliases) -> Iterator[tuple[str, str]]:
    """Return the resources of a location constraint, each with the role of its instances. The constraint names a
    resource, a tag, a template, a set, or a pattern for ids."""
    role = location.get("role", "")
    if name := location.get("rsc"):
        yield from ((resource, role) for resource in aliases.get(name, (name,)))
    for group in location.iterfind("resource_set"):
        names = (reference.get("id", "") for reference in group.iterfind("resource_ref"))
        yield from ((resource, group.get("role", "")) for name in names for resource in aliases.get(name, (name,)))
    if pattern := location.get("rsc-pattern"):
        prefix = PREFIX_PATTERN.fullmatch(pattern)
        for element in top.iterfind("configuration/resources/*"):
            # An unsupported pattern may match every resource. All get the constraint as an unsupported rule.
            if element.tag in RESOURCE_TAGS and (prefix is None or element.get("id", "").startswith(prefix[1])):
                yield element.get("id", ""), role


def _locations_of_resource(element: Element, resource: str, role: str) -> Iterator[Location]:
    identity = element.get("id", "")
    pattern = element.get("rsc-pattern", "")
    if pattern and not PREFIX_PATTERN.fullmatch(pattern):
        yield Location(identity, resource, "", 0, None, True)
        return
    if element.get("node"):
        score = parse_number(element.get("score")) or 0
        yield Location(identity, resource, element.get("node", ""), score, instance_role=_instance_role(role))
    for rule in element.iterfind("rule"):
        # With a rule, Pacemaker uses the role of the rule, not that of the constraint.
        yield replace(_location_from_rule(identity, resource, rule), instance_role=_instance_role(rule.get("role", "")))


def _instance_role(role: str) -> str:
    return "" if role.lower() in ROLES_OF_ALL_INSTANCES else role


def _location_from_rule(identity: str, resource: str, rule: Element) -> Location:
    """Return the location from a rule. The only supported form is that of the console and of
    `crm_resource --move --lifetime`: the node, and optionally end dates."""
    expressions = rule.findall("expression")
    ends = rule.findall("date_expression")
    is_supported = (
        len(expressions) == 1
        and (expressions[0].get("attribute"), expressions[0].get("operation")) == ("#uname", "eq")
        and all(end.get("operation") == "lt" and parse_exact_time(end.get("end", "")) for end in ends)
        and len(ends) == len(rule) - 1
        and rule.get("boolean-op", "and") == "and"
        and rule.get("score") is not None
    )
    node = expressions[0].get("value", "") if is_supported else ""
    ends_at = rule_expiry(rule)
    score = parse_number(rule.get("score")) or 0
    unsupported = None if is_supported else read_rule(rule)
    return Location(identity, resource, node, score, ends_at, not is_supported, rule=unsupported)
