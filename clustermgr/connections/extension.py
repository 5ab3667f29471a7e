"""What the app for connections adds to the core."""

from django.db.models.signals import post_save

from clustermgr.connections import admin, words
from clustermgr.connections.domain.action_test import ActionTest
from clustermgr.connections.models import ActionTestRun
from clustermgr.connections.presenters.proven_actions import proof_notes
from clustermgr.connections.services import action_tests, former_nodes
from clusters.domain import codec
from clusters.extending import Extension, on
from clusters.ledger.endings import operation_ended
from clusters.models.run import RUN_MODELS
from clusters.presenters.actions.menu import COMMAND_NOTES

EXTENSION = Extension(
    stored=(RUN_MODELS.register_unique({"action-test": ActionTestRun}), *codec.register_classes(ActionTest)),
    texts=(*words.TEXTS, *admin.TEXTS),
    pages=(COMMAND_NOTES.register(proof_notes),),
    signals=(
        on(post_save, action_tests.record_run, sender=ActionTestRun),
        on(operation_ended, former_nodes.follow_eviction),
    ),
    workers=("clustermgr.connections.worker.SelfTestWorker", "clustermgr.connections.worker.action_test_worker"),
)
