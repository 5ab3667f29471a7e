"""The affinity rules of a cluster on the page "Placement and start order"."""

from collections import Counter
from collections.abc import Iterable
from dataclasses import dataclass
from urllib.parse import urlencode

from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.domain.actions.definition import Tier
from clusters.domain.actions.registry import ACTIONS, check_action
from clusters.domain.affinity import OF_SITES, AffinityRule, anti_affinity_rules, is_kept, places_of
from clusters.domain.commands import CLUSTER
from clusters.domain.items import Node, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.limits import Refusals
from clusters.domain.state import State
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.words.names import names_of
from clusters.presenters.words.questions import choice_label
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark

MAX_NAMED_ROLES = 4


@dataclass(frozen=True, slots=True)
class Button:
    """A button that opens a dialog. With a `refusal`, it is disabled."""

    href: str
    refusal: str


@dataclass(frozen=True, slots=True)
class RuleRow:
    """One rule. Without buttons it comes from anti-affinity names, which are settings of the roles."""

    name: str
    type: str
    roles: str
    strength: str
    mark: StateMark
    hint: str
    change: Button | None = None
    remove: Button | None = None


@dataclass(frozen=True, slots=True)
class AffinityRules:
    """The content of `clusters/placement/_rules.html`. `refusal` says why the cluster can have no rules."""

    rows: tuple[RuleRow, ...]
    broken: int
    add_href: str
    refusal: str


def present_rules(cluster: Cluster) -> AffinityRules:
    """Return all rules with their state now."""
    state = state_of(cluster)
    rules = sorted(state.all(AffinityRule), key=lambda rule: rule.name)
    rows = [_row(rule, state, cluster.slug) for rule in rules]
    rows += [_row(rule, state) for rule in anti_affinity_rules(state)]
    refused = check_action(ACTIONS["add-affinity-rule"], state, [CLUSTER], Tier.OPERATOR).refusal
    return AffinityRules(
        tuple(rows),
        sum(row.mark.tone == "warn" for row in rows),
        dialog_url(cluster.slug, "add-affinity-rule", "cluster", CLUSTER.id),
        sentence(refused),
    )


def _row(rule: AffinityRule, state: State, slug: str = "") -> RuleRow:
    mark, hint = _state(rule, state)
    return RuleRow(
        name=rule.name,
        type=choice_label("rule_type", rule.rule_type),
        roles=role_names(rule.members, state),
        strength=choice_label("strength", rule.strength),
        mark=mark,
        hint=hint if slug else " · ".join(filter(None, (hint, _("set as anti-affinity of the roles")))),
        change=button(state, slug, "set-affinity-rule", key_of(rule)) if slug else None,
        remove=button(state, slug, "remove-affinity-rule", key_of(rule)) if slug else None,
    )


def _state(rule: AffinityRule, state: State) -> tuple[StateMark, str]:
    """Return whether the rule is kept now, and where its roles are."""
    if rule.rule_type in OF_SITES and not any(node.site for node in state.all(Node)):
        return StateMark("off", "calm", _("No effect")), _("The nodes have no sites.")
    places = places_of(rule, state)
    names = names_of(state)
    if is_kept(rule, places):
        listed = sorted(names.get(place, place) for place in set(places))
        return StateMark("running", "calm", _("Met")), ", ".join(listed)
    roles_by_place = sorted(Counter(names.get(place, place) for place in places).items())
    listed = [f"{place} ({count})" if count > 1 else place for place, count in roles_by_place]
    return StateMark("warn", "warn", _("Violated")), ", ".join(listed)


def role_names(members: Iterable[str], state: State) -> str:
    """Return the names of the first roles, and how many others there are."""
    names = sorted(role.name for role in (state.find(Role, member) for member in members) if role)
    shown = ", ".join(names[:MAX_NAMED_ROLES])
    more = len(names) - MAX_NAMED_ROLES
    return _("%(names)s and %(count)s more") % {"names": shown, "count": more} if more > 0 else shown


def button(state: State, slug: str, action: str, key: Key) -> Button:
    """Return the button for an action on one object, with the reason if the cluster does not accept it."""
    refusal = Refusals(state).reason(ACTIONS[action].command, key)
    return Button(dialog_url(slug, action, key.kind, key.id), sentence(refusal, names_of(state)))


def dialog_url(slug: str, action: str, kind: str, identity: str) -> str:
    """Return the URL of the dialog of an action on one object."""
    return f"{reverse('do', args=[slug, action])}?{urlencode({'kind': kind, 'key': identity})}"
