"""The actions of a list, such as "Add node" for nodes: above the actions of the selected objects, and in the tree."""

from dataclasses import replace

from clusters.domain.actions import registry
from clusters.domain.actions.permits import Rights
from clusters.domain.commands import CLUSTER
from clusters.domain.values.registries import ListRegistry, Registry
from clusters.models import Cluster
from clusters.presenters.actions.earlier_menus import earlier_items
from clusters.presenters.actions.menu import Menu, MenuGroup, MenuItem, menu_item, page_items
from clusters.presenters.actions.notices import under_notice
from clusters.presenters.current_state import moment_of, state_of
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.words.names import names_of

LIST_ACTIONS = Registry(
    {
        "role": ListRegistry(["create-role"]),
        "node": ListRegistry(["add-node", "patching"]),
        "disk": ListRegistry(["add-disk"]),
        "event": ListRegistry(["reset-events"]),
        "network": ListRegistry(["set-migration-networks"]),
    }
)
"""For each kind of list the actions and pages of the cluster that belong to it. `vms` adds its own."""
WITHOUT_PANE = frozenset({"event", "operation"})
"""The lists that have no actions pane. The actions of the selected row are below its details."""


def list_actions(cluster: Cluster, kind: str, rights: Rights) -> tuple[MenuItem, ...]:
    """Return what can be added to the list or done with all its objects."""
    state = state_of(cluster)
    wanted = LIST_ACTIONS.get(kind, ())
    names = names_of(state)
    found = {item.name: item for item in page_items(state, CLUSTER, rights, cluster.slug, names)} if wanted else {}
    for action in (registry.ACTIONS[name] for name in wanted if name in registry.ACTIONS):
        if action.applies(state, CLUSTER):
            entry = registry.check_action(action, state, [CLUSTER], rights)
            found[action.name] = menu_item(entry, [CLUSTER], cluster.slug, names)
    items = tuple(_with_own_id(found[name]) for name in wanted if name in found)
    return earlier_items(items) if moment_of(cluster) else under_notice(items, cluster, rights)


def _with_own_id(item: MenuItem) -> MenuItem:
    """Return the item with another id than the same action of a selected object, which is on the same page."""
    return replace(item, dom_id=f"list-{item.name}")


def list_menu(cluster: Cluster, kind: str, rights: Rights) -> Menu:
    """Return the menu of a list without selected objects."""
    items = list_actions(cluster, kind, rights)
    return Menu(str(KINDS[kind].title) if items else "", "", (MenuGroup(items),) if items else ())
