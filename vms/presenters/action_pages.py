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
from clusters.domain.actions.submenus import IN_TABS
from clusters.domain.commands import CLUSTER
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message
from clusters.domain.state import State
from clusters.presenters.actions.cures import TO_LEAVE, CureText
from clusters.presenters.actions.dialog_sources import APPLIED_SETTINGS
from clusters.presenters.actions.fields import TARGET_QUESTIONS
from clusters.presenters.actions.gentlest_moves import MOVES
from clusters.presenters.actions.links import PAGES
from clusters.presenters.actions.list_actions import LIST_ACTIONS
from clusters.presenters.actions.move_kinds import KINDS
from clusters.presenters.actions.pages import ObjectPage
from clusters.presenters.lists.page import CREATION
from clusters.presenters.operations.details import REMEDIES, Remedy
from vms.presenters.machine_settings import pending_changes
from vms.presenters.move_kinds import OF_MACHINES
from vms.presenters.storage_move import volume_question
from vms.presenters.unfinished_machines import discard_href


def _removal_of_leftovers(slug: str, command: codec.Json) -> Remedy:
    """Return the action that removes what an incomplete creation has left."""
    return discard_href(slug, command["machine"]), _("Remove what was created…")


def _creation_refusal(state: State, key: Key, rights: Rights) -> Message:
    """Return why no virtual machine can be created on the node now, or NOTHING."""
    return registry.check_action(registry.ACTIONS["create-machine"], state, [CLUSTER], rights).refusal


CURES = {
    "live-migrate-best": CureText(
        lazy("Repeats the live migration, to the best available node."),
        lazy("Try again"),
        "refresh",
        lazy("No interruption."),
        immediate=True,
    ),
    "quick-migrate-best": CureText(
        lazy("Saves the virtual machine and continues it on another node."),
        lazy("Quick migration"),
        "player-track-next",
        lazy("The guest is unavailable while %(memory)s of memory is saved and read."),
    ),
    "shut-down": CureText(
        lazy("Shuts the guest down."), cost=lazy("The guest is unavailable until it is started again.")
    ),
}
CAPACITY_PAGE = ObjectPage(
    "capacity",
    lazy("Forecast"),
    "stack-2",
    lambda state, key: key.kind == "cluster",
    lambda state, key, rights: NOTHING,
    lambda slug, key: reverse("capacity", args=[slug]),
    submenu=IN_TABS,
)
NEW_MACHINE_PAGE = ObjectPage(
    name="new-machine",
    label=format_lazy("{}…", lazy("New virtual machine")),
    icon="device-desktop",
    applies=lambda state, key: key.kind == "node",
    refusal=_creation_refusal,
    url=lambda slug, key: f"{reverse('new-machine', args=[slug])}?{urlencode({'node': key.id})}",
    group=Group.POWER,
    place=50,
)

LINKS = (
    PAGES.register(
        {
            "create-machine": lambda slug, key: reverse("new-machine", args=[slug]),
            "configure-machine": lambda slug, key: reverse("machine-settings", args=[slug, key.id]),
            "evacuate-volume": lambda slug, key: reverse("evacuation", args=[slug, key.id]),
        }
    ),
    TARGET_QUESTIONS.register({("move-storage", "volume"): volume_question}),
    REMEDIES.register({"create-vm": _removal_of_leftovers}),
    TO_LEAVE.register(CURES),
    MOVES.register("live-migrate", at=0),
    KINDS.register(OF_MACHINES),
    APPLIED_SETTINGS.register({"restart-machine": pending_changes}),
    LIST_ACTIONS["role"].register("create-machine", at=0),
    CREATION.register({"role": (format_lazy("{}…", lazy("New virtual machine")), "new-machine")}),
)
