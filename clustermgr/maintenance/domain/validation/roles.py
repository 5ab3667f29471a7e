"""Tests of roles: they work, and can continue on another node after a failure."""

from collections import Counter
from datetime import datetime
from math import ceil

from clustermgr.maintenance.domain.validation.definition import (
    Category,
    Findings,
    ValidationTest,
    failed,
    in_service,
    unknown,
    warning,
)
from clusters.domain.affinity import (
    OF_SITES,
    TOGETHER,
    AffinityRule,
    Strength,
    anti_affinity_rules,
    is_kept,
    places_of,
)
from clusters.domain.bookings import Bookings
from clusters.domain.items import Role
from clusters.domain.messages import say, to_parameter
from clusters.domain.placement.capacity import without_memory
from clusters.domain.placement.subnets import has_only_spare_addresses_offline
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES, RoleState
from clusters.domain.text.name_lists import listed
from clusters.domain.unread import has_unread_owners
from clusters.domain.verdicts.margin import single_failures
from clusters.domain.verdicts.verdict import join

LEAST_OWNERS = 2


def all_working(state: State, at: datetime) -> Findings:
    """Find roles that should be online and are not."""
    roles = _roles(state)
    if found := [role for role in roles if role.state is RoleState.FAILED]:
        yield failed(say("found-roles-failed", roles=listed(found), count=len(found)), found)
    partial = (role for role in roles if role.state is RoleState.PARTIAL)
    if found := [role for role in partial if not has_only_spare_addresses_offline(state, role.id)]:
        yield warning(say("found-roles-partial", roles=listed(found), count=len(found)), found)
    if found := [role for role in roles if role.state is RoleState.UNKNOWN]:
        yield unknown(say("found-roles-unknown", roles=listed(found)), found)


def enough_possible_owners(state: State, at: datetime) -> Findings:
    """Find roles that only one node may run."""
    nodes = {node.id for node in state.nodes()}
    possible = Bookings.of(state).possible
    found = [role for role in _roles(state) if len(possible.get(role.id, nodes) & nodes) < LEAST_OWNERS]
    if found:
        yield failed(say("found-single-owner", roles=listed(found), count=len(found)), found)
    if unread := [role for role in _roles(state) if has_unread_owners(state, role.id)]:
        yield unknown(say("windows-owners-not-read"), unread)


def existing_preferred_owners(state: State, at: datetime) -> Findings:
    """Find preferred owners that were evicted, or that may not run the role."""
    nodes = {node.id for node in state.nodes()}
    possible = Bookings.of(state).possible
    roles = [role for role in _roles(state) if role.preferred_owners]
    if gone := [role for role in roles if set(role.preferred_owners) - nodes]:
        yield warning(say("found-preferred-owner-gone", roles=listed(gone), count=len(gone)), gone)
    if refused := [role for role in roles if set(role.preferred_owners) & nodes - possible.get(role.id, nodes)]:
        yield warning(say("found-preferred-owner-refused", roles=listed(refused), count=len(refused)), refused)
    if unread := [role for role in roles if has_unread_owners(state, role.id)]:
        yield unknown(say("windows-owners-not-read"), unread)


def room_after_loss(state: State, at: datetime) -> Findings:
    """Find roles that no other node could take if their node failed."""
    if missing := without_memory(state):
        yield unknown(say("found-value-not-reported", nodes=listed(missing)), missing)
        return
    failures = list(single_failures(state))
    stranded = {loss.node: loss.stranded for loss in failures if loss.stranded}
    if not stranded:
        rest = join(loss.verdict for loss in failures)
        why = to_parameter([reason.message for reason in (rest.reasons or rest.missing)[:1]])
        if rest.reasons:
            yield failed(say("found-failure-not-survived", why=why))
        elif rest.missing:
            yield unknown(say("found-failure-unknown", why=why))
        return
    worst, roles = max(stranded.items(), key=lambda loss: (len(loss[1]), loss[0].name))
    yield failed(say("found-roles-stranded", node=worst.name, roles=listed(roles), count=len(roles)), (worst, *roles))


def rules_kept(state: State, at: datetime) -> Findings:
    """Find affinity rules that the present nodes of their roles break."""
    if found := [rule for rule in _rules(state) if _is_broken(rule, state)]:
        members = {member for rule in found for member in rule.members}
        roles = [role for role in _roles(state) if role.id in members]
        yield warning(say("found-rules-broken", rules=listed(found), count=len(found)), roles)


def _is_broken(rule: AffinityRule, state: State) -> bool:
    """Return whether other nodes would keep the rule better. Nothing keeps more roles apart than there are nodes."""
    places = places_of(rule, state)
    if rule.rule_type in TOGETHER or rule.strength is Strength.ENFORCED:
        return not is_kept(rule, places)
    of_sites = rule.rule_type in OF_SITES
    available = {node.site if of_sites else node.id for node in in_service(state.nodes())} - {""}
    return max(Counter(places).values(), default=0) > ceil(len(places) / max(1, len(available)))


def _rules(state: State) -> tuple[AffinityRule, ...]:
    return (*state.all(AffinityRule), *anti_affinity_rules(state))


def _roles(state: State) -> list[Role]:
    """Return the roles without those that the cluster uses itself."""
    return [role for role in state.all(Role) if role.type not in INTERNAL_ROLES]


def has_roles(state: State) -> bool:
    return bool(_roles(state))


def has_rules(state: State) -> bool:
    return bool(_rules(state))


TESTS = (
    ValidationTest("role-states", Category.ROLES, all_working, has_roles),
    ValidationTest("possible-owners", Category.ROLES, enough_possible_owners, has_roles),
    ValidationTest("preferred-owners", Category.ROLES, existing_preferred_owners, has_roles),
    ValidationTest("memory-after-failure", Category.ROLES, room_after_loss, has_roles),
    ValidationTest("affinity-rules", Category.ROLES, rules_kept, has_rules),
)
