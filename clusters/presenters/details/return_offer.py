"""The offer to move a running role back to its preferred owners."""

from dataclasses import dataclass
from urllib.parse import urlencode

from django.utils.translation import gettext as _

from clusters.domain.items import Node, Role, key_of
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.choice import first_preferred_owner
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.presenters.actions.gentlest_moves import gentlest_move
from clusters.presenters.actions.links import action_url


@dataclass(frozen=True, slots=True)
class ReturnOffer:
    """The action that moves the role back. Its dialog has the node selected."""

    label: str
    href: str


def is_away(role: Role) -> bool:
    """Return whether the role is online on a node that is not one of its preferred owners."""
    is_online = role.state is RoleState.ONLINE and not role.target
    return is_online and bool(role.preferred_owners) and role.owner not in role.preferred_owners


def return_offer(state: State, slug: str, role: Role) -> ReturnOffer | None:
    """Return the offer for the first preferred owner that accepts the role now; None if there is none."""
    if not is_away(role):
        return None
    key = key_of(role)
    action = gentlest_move(state, key)
    way = ArrivalMethod.LIVE if action and action.uses_migration_slot else ArrivalMethod.STARTS
    target = state.find(Node, first_preferred_owner(role, Capacity(state), way=way))
    if action is None or target is None:
        return None
    href = f"{action_url(action, slug, [key])}&{urlencode({'target': target.id})}"
    return ReturnOffer(_("Move back to %(node)s…") % {"node": target.name}, href)
