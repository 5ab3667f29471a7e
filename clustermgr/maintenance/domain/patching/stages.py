"""The stages of a node in a patching run, and which can follow which."""

from collections.abc import Mapping, Set
from enum import StrEnum


class PatchingStage(StrEnum):
    """What happens to a node of a run, in this order."""

    WAITING = "waiting"  # for its turn
    DRAINING = "draining"
    STORAGE_MAINTENANCE = "storage-maintenance"  # its drives enter that mode
    DRAINED = "drained"  # a person patches it and confirms that
    PATCHING = "patching"  # the patch command is running on it
    RESTARTING = "restarting"  # until it is back in service
    RETURNING = "returning"  # it is resumed, and its roles move back
    REPAIRING = "repairing"  # it is in service, and the copies on its drives are brought up to date
    DONE = "done"
    FAILED = "failed"
    SKIPPED = "skipped"


PREPARING = frozenset({PatchingStage.DRAINING, PatchingStage.STORAGE_MAINTENANCE})
OUT_OF_SERVICE = frozenset(
    {
        *PREPARING,
        PatchingStage.DRAINED,
        PatchingStage.PATCHING,
        PatchingStage.RESTARTING,
        PatchingStage.RETURNING,
    }
)
IN_WORK = OUT_OF_SERVICE | {PatchingStage.REPAIRING}
ENDED = frozenset({PatchingStage.DONE, PatchingStage.FAILED, PatchingStage.SKIPPED})

TRANSITIONS: Mapping[PatchingStage, Set[PatchingStage]] = {
    PatchingStage.WAITING: {
        PatchingStage.DRAINING,  # its turn has come
        PatchingStage.STORAGE_MAINTENANCE,  # its turn has come, and it is drained already
        PatchingStage.DRAINED,  # its turn has come, and it is drained already
        PatchingStage.PATCHING,  # its turn has come, and it is drained already
        PatchingStage.RESTARTING,  # its turn has come, and it is drained already
        PatchingStage.WAITING,  # its pause holds up a repair
        PatchingStage.RETURNING,  # it is paused, and the maintenance window is too short
        PatchingStage.SKIPPED,  # a user or the maintenance window leaves it out
        PatchingStage.FAILED,  # it could not begin for too long
    },
    PatchingStage.DRAINING: {
        PatchingStage.STORAGE_MAINTENANCE,  # it is drained, and its drives need that mode
        PatchingStage.DRAINED,  # it is ready, and a person patches it
        PatchingStage.PATCHING,  # it is ready, and the run has a patch command
        PatchingStage.RESTARTING,  # it is ready, and the run only restarts it
        PatchingStage.WAITING,  # the drain is refused for now, or a user has resumed the node
        PatchingStage.RETURNING,  # the run gives it up
        PatchingStage.SKIPPED,  # a machine that cannot leave it did not shut down
        PatchingStage.FAILED,  # the drain has failed
    },
    PatchingStage.STORAGE_MAINTENANCE: {
        PatchingStage.DRAINED,  # it is ready, and a person patches it
        PatchingStage.PATCHING,  # it is ready, and the run has a patch command
        PatchingStage.RESTARTING,  # it is ready, and the run only restarts it
        PatchingStage.WAITING,  # a user has resumed it, or its pause holds up a repair
        PatchingStage.RETURNING,  # the run gives it up
        PatchingStage.FAILED,  # the mode could not be started
    },
    PatchingStage.DRAINED: {
        PatchingStage.RESTARTING,  # a person has confirmed that it is patched
        PatchingStage.RETURNING,  # the run gives it up
        PatchingStage.FAILED,  # the run was ended, or the node was removed
    },
    PatchingStage.PATCHING: {
        PatchingStage.RESTARTING,  # the command has succeeded, or a person has confirmed that
        PatchingStage.PATCHING,  # a user tries again
        PatchingStage.STORAGE_MAINTENANCE,  # its drives have left that mode
        PatchingStage.DRAINING,  # the run was held before the request; all checks are repeated
        PatchingStage.WAITING,  # a user has resumed it, or it is too late for a restart
        PatchingStage.FAILED,  # the command has failed
    },
    PatchingStage.RESTARTING: {
        PatchingStage.RETURNING,  # it is back, or needed no restart
        PatchingStage.STORAGE_MAINTENANCE,  # its drives have left that mode
        PatchingStage.DRAINING,  # the run was held before the request; all checks are repeated
        PatchingStage.WAITING,  # a user has resumed it, or it is too late for a restart
        PatchingStage.FAILED,  # it did not come back in time
    },
    PatchingStage.RETURNING: {
        PatchingStage.DONE,  # it is resumed
        PatchingStage.REPAIRING,  # it is resumed, and has drives in a pool
        PatchingStage.FAILED,  # it could not be resumed
    },
    PatchingStage.REPAIRING: {
        PatchingStage.DONE,  # the pool is repaired, or the run stops
        PatchingStage.FAILED,  # it was removed from the cluster
    },
    PatchingStage.FAILED: {
        PatchingStage.WAITING,  # a user tries again
        PatchingStage.RESTARTING,  # a user waits for it again
        PatchingStage.RETURNING,  # it came back late, or an unattended run gives up its drain
    },
    PatchingStage.DONE: set(),
    PatchingStage.SKIPPED: set(),
}
"""The next stages, with the usual cause. Any test fails in which the product takes another transition.

A real run does not check this table, because an exception would leave its node paused.
"""
