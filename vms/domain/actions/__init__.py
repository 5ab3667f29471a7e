"""What users can do with virtual machines: a module for each subject, in the order of FCM's menu."""

from vms.domain.actions import checkpoints, cloning, membership, moves, power, replication, settings, storage

ACTIONS = (
    *power.ACTIONS, *moves.ACTIONS, *settings.ACTIONS, *membership.ACTIONS, *checkpoints.ACTIONS, *storage.ACTIONS,
    *replication.ACTIONS,
    *cloning.ACTIONS,
)  # fmt: skip
