"""Links to actions for virtual machines: those with a page instead of a dialog, and one that helps after a failure."""

from urllib.parse import urlencode

from django.urls import reverse
from django.utils.text import format_lazy
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain import codec
from clusters.domain.actions import registry
from clusters.domain.actions.definition import Group
from clusters.domain.actions.permits import Rights
from clusters.domain.commands import CLUSTER
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message
from clusters.domain.state import State
from clusters.presenters.actions.cures import TO_LEAVE, CureText
from clusters.presenters.actions.links import PAGES
from clusters.presenters.actions.list_actions import LIST_ACTIONS
from clusters.presenters.actions.pages import OBJECT_PAGES, ObjectPage
from clusters.presenters.details.return_offer import MOVES
from clusters.presenters.lists.page import CREATION
from clusters.presenters.operations.details import REMEDIES, Remedy
from vms.presenters.unfinished_machines import discard_href


def _removal_of_leftovers(slug: str, command: codec.Json) -> Remedy:
    """Return the action that removes what an incomplete creation has left."""
    return discard_href(slug, command["machine"]), _("Remove what was created…")


def _creation_refusal(state: State, key: Key, rights: Rights) -> Message:
    """Return why no virtual machine can be created on the node now, or NOTHING."""
    return registry.check_action(registry.ACTIONS["create-machine"], state, [CLUSTER], rights).refusal


PAGES["create-machine"] = lambda slug, key: reverse("new-machine", args=[slug])
PAGES["configure-machine"] = lambda slug, key: reverse("machine-settings", args=[slug, key.id])
PAGES["evacuate-volume"] = lambda slug, key: reverse("evacuation", args=[slug, key.id])
REMEDIES["create-vm"] = _removal_of_leftovers
TO_LEAVE["live-migrate-best"] = CureText(
    lazy("Repeats the live migration, to the best available node."),
    lazy("Try again"),
    "refresh",
    lazy("No interruption."),
    immediate=True,
)
TO_LEAVE["quick-migrate-best"] = CureText(
    lazy("Saves the virtual machine and continues it on another node."),
    lazy("Quick migration"),
    "player-track-next",
    lazy("Not available while %(memory)s of memory is saved and read."),
)
TO_LEAVE["shut-down"] = CureText(lazy("Shuts the guest down."), cost=lazy("Not available until it is started again."))
MOVES.insert(0, "live-migrate")
LIST_ACTIONS["role"] = ("create-machine", *LIST_ACTIONS["role"])
CREATION["role"] = format_lazy("{}…", lazy("New virtual machine")), "new-machine"
OBJECT_PAGES.append(
    ObjectPage(
        "capacity",
        lazy("Capacity planning…"),
        "stack-2",
        lambda state, key: key.kind == "cluster",
        lambda state, key, rights: NOTHING,
        lambda slug, key: reverse("capacity", args=[slug]),
    )
)
OBJECT_PAGES.append(
    ObjectPage(
        name="new-machine",
        label=format_lazy("{}…", lazy("New virtual machine")),
        icon="device-desktop",
        applies=lambda state, key: key.kind == "node",
        refusal=_creation_refusal,
        address=lambda slug, key: f"{reverse('new-machine', args=[slug])}?{urlencode({'node': key.id})}",
        group=Group.POWER,
        place=50,
    )
)
