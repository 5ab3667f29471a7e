"""The submenu of a move: all nodes, with their free memory or the reason why they cannot be selected."""

from dataclasses import dataclass
from urllib.parse import urlencode

from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.domain.actions import registry
from clusters.domain.actions.definition import Action
from clusters.domain.actions.permits import Rights
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.models import Cluster
from clusters.presenters.actions.links import BEST, action_title, action_url, refusal_text
from clusters.presenters.actions.targets import TargetOption, node_options
from clusters.presenters.forecasts.present_verdicts import state_with_age
from clusters.presenters.words import values


@dataclass(frozen=True, slots=True)
class Target:
    """One node of the submenu. If it is refused, it has no URL, and `option` says why."""

    dom_id: str
    icon: str
    option: TargetOption
    href: str


@dataclass(frozen=True, slots=True)
class NodeMenu:
    """What `clusters/actions/targets.html` draws. `reason` says why the action itself is refused."""

    title: str
    memory: str  # that the role needs
    best: Target | None
    nodes: tuple[Target, ...]
    reason: str = ""


def node_menu(cluster: Cluster, action: Action, key: Key, rights: Rights) -> NodeMenu | None:
    """Return the nodes to move the role to; None if the role no longer exists."""
    state = state_with_age(cluster)
    role = state.find(Role, key.id)
    if role is None:
        return None
    title = action_title(action, role.name)
    reason = refusal_text(action.name, state, key, rights)
    options = node_options(state, [key], optional=False, uses_migration_slot=action.uses_migration_slot)
    if reason:
        return NodeMenu(title, "", None, (), reason)
    targets = tuple(_target(action, cluster.slug, key, place, option) for place, option in enumerate(options))
    own = (
        node_options(state, [key], False, action.uses_migration_slot, spreads=False) if role.anti_affinity else options
    )
    best = _best(action, cluster.slug, key, own[0]) if own and not own[0].refused else None
    return NodeMenu(title, values.exact_size(role.memory_mb) if role.memory_mb else "", best, targets)


def _target(action: Action, slug: str, key: Key, place: int, option: TargetOption) -> Target:
    query = urlencode({"kind": key.kind, "key": key.id, "target": option.value})
    href = "" if option.refused else f"{reverse('do', args=[slug, action.name])}?{query}"
    return Target(f"to-{place}", "server", option, href)


def _best(action: Action, slug: str, key: Key, first: TargetOption) -> Target | None:
    """Return the item for which the cluster selects the node. It names the node that the cluster would select now."""
    best_action = registry.ACTIONS.get(action.name + BEST)
    if best_action is None:
        return None
    now = _("Currently %(node)s") % {"node": first.label}
    option = TargetOption("", _("Best possible node"), now, first.detail, meter=first.meter)
    return Target("to-best", "star", option, action_url(best_action, slug, [key]))
