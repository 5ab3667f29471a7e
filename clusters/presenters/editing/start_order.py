"""The start order of a cluster on the page "Placement and start order"."""

from dataclasses import dataclass

from django.utils.translation import gettext as _

from clusters.domain.actions.definition import Tier
from clusters.domain.actions.registry import ACTIONS, check_action
from clusters.domain.commands import CLUSTER
from clusters.domain.editing.start_sets import in_order
from clusters.domain.items import GroupSet, key_of
from clusters.domain.state import State
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.editing.affinity_rules import Button, button, dialog_url, role_names
from clusters.presenters.lists.summary import shown_roles
from clusters.presenters.words import counts
from clusters.presenters.words.durations import duration
from clusters.presenters.words.sentences import sentence


@dataclass(frozen=True, slots=True)
class SetCard:
    """One set. `ready` says when the next sets can start; it is empty if no other set waits for this one."""

    name: str
    count: str
    roles: str
    begins: str
    ready: str
    change: Button
    remove: Button


@dataclass(frozen=True, slots=True)
class StartOrder:
    """The content of `clusters/placement/_sets.html`. `refusal` says why the cluster can have no sets."""

    sets: tuple[SetCard, ...]
    others: int  # roles in no set
    add_href: str
    refusal: str


def present_start_order(cluster: Cluster) -> StartOrder:
    """Return the sets in the order of their start."""
    state = state_of(cluster)
    groups = in_order(state.all(GroupSet))
    members = {member for group in groups for member in group.members}
    others = sum(role.id not in members for role in shown_roles(state))
    refused = check_action(ACTIONS["add-start-set"], state, [CLUSTER], Tier.OPERATOR).refusal
    return StartOrder(
        tuple(_card(group, groups, state, cluster.slug) for group in groups),
        others,
        dialog_url(cluster.slug, "add-start-set", "cluster", CLUSTER.id),
        sentence(refused),
    )


def _card(group: GroupSet, groups: tuple[GroupSet, ...], state: State, slug: str) -> SetCard:
    names = {other.id: other.name for other in groups}
    providers = ", ".join(names[provider] for provider in group.providers if provider in names)
    is_provider = any(group.id in other.providers for other in groups)
    return SetCard(
        group.name,
        counts.count_text("roles", len(group.members)),
        role_names(group.members, state),
        _("Starts after %(sets)s") % {"sets": providers} if providers else _("Starts immediately"),
        _ready(group) if is_provider else "",
        button(state, slug, "change-start-set", key_of(group)),
        button(state, slug, "remove-start-set", key_of(group)),
    )


def _ready(group: GroupSet) -> str:
    """Return when the sets after this one can start."""
    values = {"delay": duration(group.startup_delay_s)}
    if group.trigger == "online":
        if not group.startup_delay_s:
            return _("The next set starts when all roles are online.")
        return _("The next set starts %(delay)s after all roles are online.") % values
    return _("The next set starts %(delay)s after all roles have begun to start.") % values
