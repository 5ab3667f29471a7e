"""The steps and results of the action test."""

from django.utils.translation import gettext_lazy as lazy

from clustermgr.connections.domain.action_test import StepKind
from clusters.presenters.words.sentences import Sentences
from vms.domain.items import OfflineAction

STEP_TITLES = {
    StepKind.CREATE: lazy("Create the test machine"),
    StepKind.SET_OFFLINE_ACTION: lazy("Set the offline action"),
    StepKind.START: lazy("Start"),
    StepKind.LIVE_MIGRATE: lazy("Live migration"),
    StepKind.QUICK_MIGRATE: lazy("Quick migration"),
    StepKind.MOVE: lazy("Move"),
    StepKind.TURN_OFF: lazy("Turn off"),
    StepKind.CHANGE: lazy("Change the memory"),
    StepKind.RESIZE: lazy("Expand the disk"),
    StepKind.DELETE: lazy("Delete the test machine"),
    StepKind.DISCARD: lazy("Delete the unfinished test machine"),
}
ROUND_TITLES = {
    None: lazy("Test machine"),
    OfflineAction.TURN_OFF: lazy("With the offline action Turn off"),
    OfflineAction.SAVE: lazy("With the offline action Save"),
    OfflineAction.SHUT_DOWN_FORCED: lazy("With the offline action Shut down (forced)"),
    OfflineAction.SHUT_DOWN: lazy("With the offline action Shut down"),
}

SENTENCES = Sentences(
    {
        "action-test-open": lazy("An action test is already in progress on this cluster."),
        "action-test-not-read": lazy("The console has not read this cluster yet."),
        "action-test-needs-consent": lazy("Confirm that the console may create and delete the test machine."),
        "action-test-cancelled": lazy("The test was cancelled."),
        "action-test-restored": lazy("The test does not continue, because the console was restored from a backup."),
        "action-test-not-created": lazy("The test stopped, because the creation of its machine did not succeed."),
        "action-test-machine-missing": lazy("The machine that the test created is not among the roles of the cluster."),
        "action-test-machine-changed": lazy(
            "Somebody changed the name, disks, DVD or network of the test machine, so the test leaves it alone."
        ),
        "action-test-other-offline-action": lazy("The test machine has another offline action."),
        "action-test-moved-without-guest": lazy(
            "The machine moved. This does not prove that a guest shuts down: the test machine has no operating system."
        ),
        "action-test-failed-without-guest": lazy(
            "%(why)s The test machine has no operating system to shut down, so other machines may still move this way."
        ),
        "action-test-left": lazy(
            "The machine %(name)s and the folder %(folder)s may be left. %(why)s If they still exist, check that "
            "they are not in use, then delete them."
        ),
        "action-test-found-machine": lazy(
            "%(name)s on %(node)s has the name of a test machine. Delete it if it is not in use."
        ),
        "action-test-found-file": lazy("%(file)s is in the folder of a test machine. Delete it if it is not in use."),
    }
)
