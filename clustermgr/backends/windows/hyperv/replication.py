"""Hyper-V Replica: the notes of a machine about it, and what its role shows of these."""

from clustermgr.backends.windows.hyperv.notes import with_notes
from clustermgr.backends.windows.state.records import Record
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.values.replication import ReplicationHealth, ReplicationMode
from vms.domain.items import VirtualMachine

SUBJECT = "hyperv-replica"
# The numbers of Msvm_SummaryInformation. Those of the cmdlets differ.
MODES = {
    0: ReplicationMode.NONE, 1: ReplicationMode.PRIMARY, 2: ReplicationMode.REPLICA, 3: ReplicationMode.TEST_REPLICA,
    4: ReplicationMode.EXTENDED_REPLICA,
}  # fmt: skip
HEALTH = {1: ReplicationHealth.NORMAL, 2: ReplicationHealth.WARNING, 3: ReplicationHealth.CRITICAL}
STATES = {
    **dict.fromkeys((1, 2), say("hyperv-replica-initial")), 3: say("hyperv-replica-replicating"),
    4: say("hyperv-replica-prepared"), 5: say("hyperv-replica-failover-waits"), 6: say("hyperv-replica-failed-over"),
    7: say("hyperv-replica-paused"), 8: say("hyperv-replica-error"), 9: say("hyperv-replica-needs-resync"),
    10: say("hyperv-replica-resyncing"), 11: say("hyperv-replica-resync-paused"),
    12: say("hyperv-replica-failing-over"), 13: say("hyperv-replica-failing-back"),
    14: say("hyperv-replica-failed-back"),
}  # fmt: skip
UNKNOWN_STATE = say("hyperv-replica-state-unknown")
REMARKS = {
    ReplicationMode.PRIMARY: say("hyperv-replica-primary", why=""),
    ReplicationMode.REPLICA: say("hyperv-replica-copy", why=""),
    ReplicationMode.TEST_REPLICA: say("hyperv-replica-test"),
    ReplicationMode.EXTENDED_REPLICA: say("hyperv-replica-extended", why=""),
}
WARNINGS = {
    ReplicationHealth.WARNING: say("hyperv-replica-warning"),
    ReplicationHealth.CRITICAL: say("hyperv-replica-critical"),
    ReplicationHealth.UNKNOWN: say("hyperv-replica-health-unknown"),
}
WITHOUT_HEALTH = (ReplicationMode.NONE, ReplicationMode.TEST_REPLICA)  # a test replica receives no changes


def with_replication(machine: VirtualMachine, row: Record) -> VirtualMachine:
    """Return the machine with notes from its row of the table `machines`."""
    mode = MODES.get(row.code("ReplicationMode"))
    if mode is None:
        return with_unknown_replication(machine)
    health = HEALTH.get(row.code("ReplicationHealth"), ReplicationHealth.UNKNOWN)
    return _noted(machine, mode, STATES.get(row.code("ReplicationState"), UNKNOWN_STATE), health)


def with_unknown_replication(machine: VirtualMachine) -> VirtualMachine:
    """Return a machine that no host describes. Only the mode of its replication is still known."""
    return _noted(machine, mode_of(machine), UNKNOWN_STATE, ReplicationHealth.UNKNOWN)


def mode_of(machine: VirtualMachine) -> ReplicationMode:
    found = (mode for own in machine.remarks for mode, remark in REMARKS.items() if own.code == remark.code)
    return next(found, ReplicationMode.NONE)


def health_of(machine: VirtualMachine) -> ReplicationHealth:
    if mode_of(machine) in WITHOUT_HEALTH:
        return ReplicationHealth.NONE
    found = (health for health, warning in WARNINGS.items() if warning in machine.warnings)
    return next(found, ReplicationHealth.NORMAL)


def _noted(machine: VirtualMachine, mode: ReplicationMode, state: Message, health: ReplicationHealth) -> VirtualMachine:
    if mode in WITHOUT_HEALTH:
        return with_notes(machine, SUBJECT, (REMARKS[mode],) if mode else (), ())
    warnings = (WARNINGS[health],) if health in WARNINGS else ()
    why = to_parameter((state,) if warnings else (state, say("hyperv-replica-healthy")))
    return with_notes(machine, SUBJECT, (Message(REMARKS[mode].code, (("why", why),)),), warnings)
