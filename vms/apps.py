"""Adds virtual machines to the tables of `clusters`, which imports nothing from this package."""

from django.utils.translation import gettext_lazy as _

from clusters import extending
from clusters.domain.events.ids import EventIds

HYPERVISOR_EVENTS = EventIds(((12000, 33999),))
MACHINE_EVENTS = EventIds((*HYPERVISOR_EVENTS.included, (90003, 90004), (90006, 90006)))
"""The event IDs of Hyper-V, and those of machines on Pacemaker clusters."""
EVENT_CATEGORIES = {
    "machines": EventIds(
        (
            (1250, 1250), (1255, 1255), (12000, 20412), (20419, 21499), (21503, 33999), (90003, 90004),
        )
    ),
    "migrations": EventIds(((20413, 20418), (21500, 21502), (90006, 90006))),
}  # fmt: skip
"""The task categories of events about virtual machines. Some of them are cluster events."""

SUPERSEDED = {"turn-off-vm": frozenset({"shut-down-vm", "save-vm", "stop-role"})}
"""Turning off a machine ends these operations, so that a guest that does not respond can still be turned off."""


class VmsConfig(extending.App):
    """The app in Django."""

    name = "vms"
    verbose_name = _("Virtual machines")

    def ready(self) -> None:
        """Add the actions of virtual machines, their tables, and their texts and tabs."""
        from vms.domain.comparison import add_comparison
        from vms.domain.identities import add_identities
        from vms.domain.rights import add_rights
        from vms.domain.rules import add_rules
        from vms.presenters import action_pages, balancing, checkpoints, details  # noqa: F401 (add texts and tabs when imported)

        super().ready()
        _add_actions()
        add_rules()
        add_rights()
        add_comparison()
        add_identities()
        _add_events()
        _add_tables()


def _add_actions() -> None:
    from clusters.domain import protections
    from clusters.domain.actions import changes, goals, origins, registry
    from clusters.domain.requests import claims
    from clusters.domain.text import synonyms
    from vms.domain.actions import ACTIONS
    from vms.domain.actions.goals import GOALS
    from vms.domain.commands import SetMachine, SetOfflineAction
    from vms.domain.protections import LOSSES, machines_on
    from vms.domain.synonyms import SYNONYMS

    registry.register(*ACTIONS)
    synonyms.SYNONYMS.update(SYNONYMS)
    claims.SUPERSEDED.update(SUPERSEDED)
    claims.SETTINGS.update((SetMachine.name, SetOfflineAction.name))
    changes.MERGED.append(SetMachine)
    protections.LOSSES.update(LOSSES)
    protections.STORED_ON.append(machines_on)
    goals.GOALS.update(GOALS)
    origins.OF_FORMS[SetMachine.name] = "configure-machine"


def _add_events() -> None:
    from clusters.domain.events import logs as event_logs
    from clusters.domain.events import narration
    from clusters.domain.events import origins as event_origins
    from clusters.ledger import totals
    from vms.domain import settings

    narration.RECORDED_FIELDS["vm"] = settings.RECORDED
    event_logs.LOGS["machines"] = MACHINE_EVENTS
    event_origins.SOURCES["hypervisor"] = HYPERVISOR_EVENTS
    event_origins.CATEGORIES.update(EVENT_CATEGORIES)
    totals.EVENTS[20415] = totals.LIVE_MIGRATIONS, "blackout_ms"


def _add_tables() -> None:
    from clusters.ledger import mapping
    from vms import models
    from vms.domain import items

    progress = ("migration_progress", "migration_round", "migration_left_mb")
    mapping.register(items.VirtualMachine, models.VirtualMachine, volatile=progress)
    mapping.register(items.GuestService, models.GuestService)
    # What can be used for new machines is no part of the cluster's history.
    mapping.register(items.StoredFile, models.StoredFile, has_history=False)
    mapping.register(items.UnclusteredMachine, models.UnclusteredMachine, has_history=False)
    mapping.register(items.HostOffer, models.HostOffer, has_history=False)
