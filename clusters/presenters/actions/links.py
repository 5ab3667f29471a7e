"""Titles, URLs and refusals of actions, for menus, dialogs and links on pages."""

from collections.abc import Callable, Iterable, Sequence
from urllib.parse import urlencode

from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.domain.actions import registry
from clusters.domain.actions.definition import Action
from clusters.domain.actions.permits import Rights
from clusters.domain.actions.questions import AnswerKind
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.states import RoleType
from clusters.domain.values.registries import Registry
from clusters.presenters.words.actions import ACTIONS, action_label
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence

BEST = "-best"
"""Ends the name of an action for which the cluster selects the node. Without it, the user selects the node."""
ONLY_APPLICABLE = "only-applicable"
"""The parameter of a URL that leaves out the selected objects which do not have the action."""
MOVE_LETTER = "m"
"""The key of the usual move of each kind of object."""
PAGES: Registry[str, Callable[[str, Key], str]] = Registry(
    {
        "add-disk": lambda slug, key: reverse("add-disk", args=[slug]),
        "add-node": lambda slug, key: reverse("add-node", args=[slug]),
        "create-role": lambda slug, key: reverse("new-role", args=[slug]),
        "set-network": lambda slug, key: f"{reverse('network-settings', args=[slug])}?{urlencode({'network': key.id})}",
        "set-migration-networks": lambda slug, key: reverse("network-settings", args=[slug]),
        "set-witness": lambda slug, key: reverse("quorum", args=[slug]),
    }
)
"""Actions on one object that have a page instead of a dialog: functions that return its URL."""
WITH_PROPERTIES = frozenset({"role", "vm", "node", "resource", "cluster"})
"""Kinds of objects whose settings are one form."""
MAX_FORECAST_OBJECTS = 5
"""Objects of one action for which a forecast is made."""


def action_title(action: Action, what: str, count: int = 1) -> str:
    """Return verb and object, such as "Drain node1", for the title and the button of the dialog."""
    text = ACTIONS.get(action.name)
    if text and text.plural_verb and count > 1:
        return str(text.plural_verb) % {"what": what}
    return str(text.verb) % {"what": what} if text and text.verb else f"{action_label(action.name)}: {what}"


def refusal_text(action: str, state: State, key: Key, rights: Rights) -> str:
    """Return why this action on the object is refused now, or ""."""
    return sentence(registry.check_action(registry.ACTIONS[action], state, [key], rights).refusal, names_of(state))


def opens_node_menu(action: Action, keys: Sequence[Key]) -> bool:
    """Return whether the nodes can be a submenu: the action is for one role, and its only question is the node.

    The submenu then also contains the action for which the cluster selects the node.
    """
    name = action.name.removesuffix(BEST)
    questions = [(question.answer, question.optional) for question in registry.ACTIONS[name].questions]
    return questions == [(AnswerKind.NODE, False)] and len(keys) == 1 and keys[0].kind in ("role", "vm")


def opens_patching(action: Action, keys: Sequence[Key]) -> bool:
    """Return whether the action opens the page "Patch nodes", which drains several nodes one after the other."""
    return action.name == "pause-drain" and len(keys) > 1


def action_url(action: Action, slug: str, keys: Sequence[Key], list_filter: str = "", page: str = "") -> str:
    """Return the URL of the action's dialog, with the objects or with the filter that selects them.

    For one object, it may be the URL of a page.
    """
    if not page and opens_patching(action, keys):
        return f"{reverse('patching', args=[slug])}?{list_filter or _query(keys)}"
    if not page and len(keys) == 1 and action.name in PAGES:
        return PAGES[action.name](slug, keys[0])
    name = page or ("plan" if action.name == "pause-drain" and len(keys) == 1 else "do")
    return f"{reverse(name, args=[slug, action.name])}?{list_filter or _query(keys)}"


def forecast_url(action: Action, slug: str, keys: Sequence[Key]) -> str:
    """Return the URL of the forecast. It is empty for reversible actions and for many objects."""
    if not action.has_forecast or len(keys) > MAX_FORECAST_OBJECTS:
        return ""
    return f"{reverse('forecast', args=[slug, action.name])}?{_query(keys)}"


def command_url(action: Action, slug: str, kind: str) -> str:
    """Return the URL that shows the request of the dialog as a command."""
    return f"{reverse('command', args=[slug, action.name])}?{urlencode({'kind': kind})}"


def submenu_url(submenu: str, slug: str, keys: Sequence[Key], list_filter: str = "") -> str:
    """Return the URL of the actions in a submenu, for these objects or for the filter that selects them."""
    return f"{reverse('menu-root', args=[slug])}?{list_filter or _query(keys)}&{urlencode({'submenu': submenu})}"


def are_machines(state: State, keys: Iterable[Key]) -> bool:
    """Return whether all these objects are virtual machines."""
    roles = (state.find(Role, key.id) if key.kind in ("role", "vm") else None for key in keys)
    return all(role is not None and role.type is RoleType.VIRTUAL_MACHINE for role in roles)


def properties_label(state: State, keys: Sequence[Key]) -> str:
    """Return the name of the form with all settings of these objects."""
    return _("Settings") if are_machines(state, keys) else _("Properties")


def properties_url(slug: str, keys: Sequence[Key], list_filter: str = "") -> str:
    """Return the URL of the form with all settings of these objects, or of those that the filter selects."""
    return f"{reverse('properties', args=[slug])}?{list_filter or _query(keys)}"


def _query(keys: Sequence[Key]) -> str:
    return urlencode([("kind", keys[0].kind), *(("key", key.id) for key in keys)])
