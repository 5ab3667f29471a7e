"""The editor of preferred owners that the released URL `placement/?role=` shows. Pages lead to *Settings* instead."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from urllib.parse import urlencode

from clusters.domain.actions import registry
from clusters.domain.actions.definition import Group
from clusters.domain.actions.permits import Rights
from clusters.domain.commands import SetRole
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.operations import OPEN
from clusters.domain.placement import choice as placement
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.models import Cluster, Operation
from clusters.presenters.actions.dialog import Dialog, dialog
from clusters.presenters.actions.links import BEST, action_title, action_url, opens_node_menu
from clusters.presenters.actions.refill import prefill
from clusters.presenters.current_state import state_of
from clusters.presenters.lists.summary import shown_roles

ACTION = registry.ACTIONS["set-preferred-owners"]
FIELD = "preferred_owners"


@dataclass(frozen=True, slots=True)
class PreferredOwners:
    """The content of `clusters/placement/owners.html`. `dialog` has the field with the nodes in their order."""

    role: Role
    dialog: Dialog
    owner: str
    is_saving: bool
    places_continuously: bool
    move_href: str = ""  # to the first preferred owner that can take the role, if it is elsewhere
    move_label: str = ""


def chosen_role(state: State, text: str) -> Role | None:
    """Return the role with that id or name."""
    roles = sorted(shown_roles(state), key=lambda role: role.name)
    wanted = text.strip()
    exact = next((role for role in roles if wanted in (role.id, role.name)), None)
    return exact or next((role for role in roles if role.name.casefold() == wanted.casefold()), None)


def present_owners(cluster: Cluster, role: Role, rights: Rights, token: str) -> PreferredOwners:
    """Return the preferred owners of a role. While a change of them is in progress, the requested order is shown."""
    state = state_of(cluster)
    key = Key("role", role.id)
    shown = dialog(cluster, ACTION, [key], rights, token)
    requested = _requested_owners(cluster, role.id)
    if requested is not None:
        shown = prefill(shown, {FIELD: requested})
    href, label = _move_link(cluster, state, key, rights)
    owner = next((node.name for node in state.nodes() if node.id == role.owner), role.owner)
    return PreferredOwners(
        role, shown, owner, requested is not None, Trait.PLACES_CONTINUOUSLY in state.cluster.traits, href, label
    )


def with_requested_value(shown: Dialog, cluster: Cluster, role: str) -> Dialog:
    """Return the dialog with the order that is being saved as a value that the user has seen."""
    requested = _requested_owners(cluster, role)
    if requested is None:
        return shown
    fields = (replace(field, stored=(*field.stored, ",".join(requested))) for field in shown.fields)
    return replace(shown, fields=tuple(fields))


def _requested_owners(cluster: Cluster, role: str) -> Sequence[str] | None:
    """Return the preferred owners of the operation that is in progress, or None."""
    open_ = Operation.objects.filter(
        cluster=cluster, subject_kind="role", subject=role, action=SetRole.name, status__in=list(OPEN)
    )
    for row in open_:
        values: Mapping[str, str] = dict(row.command["values"])
        if FIELD in values:
            return [node for node in values[FIELD].split(",") if node]
    return None


def _move_link(cluster: Cluster, state: State, key: Key, rights: Rights) -> tuple[str, str]:
    """Return URL and label of the move to the first preferred owner that can take the role, or empty texts."""
    role = state.find(Role, key.id)
    best = placement.rank(state, key.id).best
    if role is None or best == role.owner or best not in role.preferred_owners:
        return "", ""
    for entry in registry.menu(state, [key], rights):
        action = entry.action
        is_move = action.group is Group.MOVE and not action.name.endswith(BEST) and opens_node_menu(action, [key])
        if is_move and entry.accepts:
            href = f"{action_url(action, cluster.slug, [key])}&{urlencode({'target': best})}"
            return href, action_title(action, role.name)
    return "", ""
