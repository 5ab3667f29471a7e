"""What virtual machines add to the core."""

from clusters.domain import protections
from clusters.domain.actions import goals, registry, role_interruptions
from clusters.domain.actions.command_risks import WAYS_OF_STOPPING
from clusters.domain.impacts.grades import GRADES
from clusters.domain.impacts.overwrites import OVERWRITES
from clusters.domain.observing.remembered import REMEMBERED
from clusters.domain.states import RoleType
from clusters.domain.text import synonyms
from clusters.extending import Extension
from clusters.incidents import reported
from clusters.ledger import totals
from clusters.ledger.mapping import register_kind
from clusters.live.page_views import LIVE_PAGES
from clusters.live.regions import REGIONS
from clusters.presenters.actions.current_values import UNREAD
from clusters.presenters.actions.menu import ONLY_IN_STATE
from clusters.presenters.actions.pages import OBJECT_PAGES
from clusters.presenters.lists.extras import EXTRAS
from clusters.presenters.pages import overview
from clusters.presenters.properties.edits import OWN_FIELDS
from clusters.presenters.words.impacts import SETTING_TEXTS
from clusters.presenters.words.property_headings import TIMES
from vms import admin, live, models, words
from vms.domain import items
from vms.domain.actions import ACTIONS, cloning, interruptions, machine_losses, overwrites
from vms.domain.actions.goals import is_held
from vms.domain.actions.synonyms import SYNONYMS
from vms.domain.cloning import unconnected
from vms.domain.comparison import COMPARISON
from vms.domain.events import EVENTS
from vms.domain.identities import IDENTITIES
from vms.domain.protections import machines_on
from vms.domain.replicas.failover_tests import forgotten_tests
from vms.domain.rights import RIGHTS
from vms.domain.rules import RULES, STORED_CLASSES
from vms.forms.dialog.own_fields import own_fields
from vms.forms.dialog.times import time_of_answer
from vms.forms.dialog.unread import has_unread_adapters
from vms.presenters import (
    action_pages,
    balancing,
    checkpoints,
    command_lines,
    details,
    listed_machines,
    menus,
    screen,
    volume_summary,
)
from vms.presenters.machine_settings import BY_NAME
from vms.services import failover_tests

PROGRESS = ("migration_progress", "migration_round", "migration_left_mb")

EXTENSION = Extension(
    stored=(
        *STORED_CLASSES,
        register_kind(items.VirtualMachine, models.VirtualMachine, volatile=(*PROGRESS, "condition")),
        register_kind(items.GuestService, models.GuestService),
        # What can be used for new machines is no part of the cluster's history.
        register_kind(items.StoredFile, models.StoredFile, has_history=False),
        register_kind(items.UnclusteredMachine, models.UnclusteredMachine, has_history=False),
        register_kind(items.HostOffer, models.HostOffer, has_history=False),
        register_kind(items.UnconnectedClone, models.UnconnectedClone, has_history=False),
    ),
    actions=(
        *registry.register_actions(*ACTIONS),
        synonyms.SYNONYMS.register(SYNONYMS),
        goals.HELD.register(is_held),
    ),
    rules=(
        *RULES,
        *RIGHTS,
        *IDENTITIES,
        *COMPARISON,
        *EVENTS,
        reported.OVERDUE.register(forgotten_tests),
        protections.STORED_ON.register(machines_on),
        role_interruptions.TAKEN_OFFLINE.register(machine_losses.turned_off),
        role_interruptions.BROUGHT_ONLINE.register(cloning.started_on_network),
        GRADES.register_unique({RoleType.VIRTUAL_MACHINE: interruptions.grade_of_machine}),
        WAYS_OF_STOPPING.register(interruptions.with_offline_actions),
        OVERWRITES.register_unique(overwrites.OF_ROLES),
        REMEMBERED.register({items.UnconnectedClone.kind: unconnected.remembered}),
        totals.EVENTS.register({20415: (totals.LIVE_MIGRATIONS, "blackout_ms")}),
    ),
    texts=(
        *words.TEXTS,
        *command_lines.TEXTS,
        *admin.TEXTS,
        SETTING_TEXTS.register({name: row.show for name, row in BY_NAME.items()}),
    ),
    pages=(
        LIVE_PAGES.register_unique(live.PAGES),
        REGIONS.register_unique(live.REGIONS),
        *checkpoints.TABS,
        *details.TABS,
        *volume_summary.TABS,
        EXTRAS.register_unique({"role": listed_machines.OF_ROLES}),
        *action_pages.LINKS,
        UNREAD.register({("set-monitoring", "protected_network"): has_unread_adapters}),
        OWN_FIELDS.register(own_fields),
        TIMES.register({"set-machine": time_of_answer}),
        OBJECT_PAGES.register(action_pages.CAPACITY_PAGE, action_pages.NEW_MACHINE_PAGE, screen.SCREEN_PAGE),
        ONLY_IN_STATE.register_unique(menus.ONLY_IN_STATE),
        overview.PANELS.register(balancing.panel_url),
    ),
    signals=failover_tests.RECEIVERS,
    api=("vms.api",),
    workers=("vms.worker.AnswerFileWorker",),
)
