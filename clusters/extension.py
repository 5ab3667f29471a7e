"""What the core puts into its own tables."""

from functools import partial

from django.urls import register_converter

from clusters import admin
from clusters.access import signals as access_signals
from clusters.audit import signals as audit_signals
from clusters.domain import codec
from clusters.domain.forecast import Forecast
from clusters.domain.values.registries import Registration
from clusters.extending import Extension, on
from clusters.incidents import margins
from clusters.ledger import identities, snapshots
from clusters.ledger.kinds import STORED_KINDS
from clusters.ledger.past import states
from clusters.ledger.readings import weeks
from clusters.live import loaded_changes
from clusters.live.board_view import BOARD_REGIONS
from clusters.live.core_regions import CORE_REGIONS
from clusters.live.regions import REGIONS
from clusters.operations import replaced_roles, stored_words
from clusters.presenters import current_state
from clusters.presenters.actions import command_lines
from clusters.presenters.actions.critical_events import CRITICAL_EVENTS
from clusters.presenters.actions.pages import OBJECT_PAGES
from clusters.presenters.board import processors, tiles
from clusters.presenters.dashboard.shares import OF_DISKS
from clusters.presenters.details import places, roles
from clusters.presenters.lists import moves, role_counts
from clusters.presenters.lists.extras import EXTRAS
from clusters.presenters.lists.present_work import OF_NODES
from clusters.presenters.operations import details as operations
from clusters.presenters.words import catalogue, impacts, of_actions, offline_actions, setting_limits
from clusters.presenters.words.actions import ACTIONS
from clusters.presenters.words.sentences import register_sentences
from clusters.views.key_converter import KeyConverter
lazy from clusters.api.reading import texts


def _forget_api_texts(cluster_id: int) -> None:
    texts.forget(cluster_id)


WITH_CACHES = (weeks, states, current_state, loaded_changes, processors, tiles, moves, role_counts, margins)

EXTENSION = Extension(
    stored=(
        *codec.register_classes(Forecast),
        *STORED_KINDS,
    ),
    texts=(
        ACTIONS.register(of_actions.TEXTS),
        *catalogue.TEXTS,
        *command_lines.TEXTS,
        *register_sentences(impacts.SENTENCES, offline_actions.SENTENCES, setting_limits.SENTENCES),
        *admin.TEXTS,
    ),
    pages=(
        REGIONS.register_unique(CORE_REGIONS),
        REGIONS.register_unique(BOARD_REGIONS),
        EXTRAS.register_unique({"disk": OF_DISKS, "node": OF_NODES}),
        *roles.TABS,
        *places.TABS,
        *operations.TABS,
        stored_words.DESCRIPTIONS.register(command_lines.described),
        OBJECT_PAGES.register(CRITICAL_EVENTS),
        Registration(partial(register_converter, KeyConverter, "key")),
    ),
    signals=(
        on(identities.role_replaced, replaced_roles.end_references),
        *access_signals.RECEIVERS,
        *audit_signals.RECEIVERS,
        snapshots.ON_REMOVAL.register(*(module.forget for module in WITH_CACHES), _forget_api_texts),
    ),
    api=("clusters.api",),
    workers=(
        "clusters.operations.supervisor.Supervisor",
        "clusters.incidents.worker.IncidentWorker",
        "clusters.incidents.node_log_worker.NodeLogWorker",
    ),
)
