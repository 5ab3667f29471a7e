"""Recognizes a backup by the status of a machine, and by its checkpoints."""

from datetime import datetime

from clustermgr.backends.windows.reads import Part
from clustermgr.backends.windows.state.answers import TableAnswer
from clustermgr.backends.windows.state.facts import Facts
from clustermgr.backends.windows.state.records import Record
from clusters.domain.items import Role
from clusters.domain.values.backups import Backup
from vms.domain.actions.checkpoint_rules import suggest_backup
from vms.domain.items import VirtualMachine

# Values of OperationalStatus.
IN_SERVICE = "11"
MERGING = "32772"
BACKING_UP = "32776"
EVERY_SECONDS = 60.0


class Backups:
    """Windows announces neither a new checkpoint nor its end. So machines with a backup are read more often."""

    def __init__(self, facts: Facts) -> None:
        self._facts = facts
        self._now: datetime | None = None  # by the clock of a node, like the times of checkpoints
        self._presumed: set[str] = set()  # machines
        self._reads: list[tuple[VirtualMachine, float]] = []

    def take(self, answer: TableAnswer) -> set[str]:
        """Return the machines to judge again, even if their rows are the same: their checkpoints are older now."""
        self._now = answer.began
        if not self._presumed or answer.read.part not in (Part.HOST, Part.MACHINE):
            return set()
        return self._presumed.intersection(row.guid("Id") for row in answer.records("hardware"))

    def update(self, machine: VirtualMachine, summary: Record | None) -> Backup:
        role = self._facts.draft.find(Role, machine.id)
        before = role.backup if role else Backup.NONE
        if summary is None and role and role.owner == machine.owner and before is Backup.REPORTED:
            return before if self._facts.is_in_service(machine.owner) else Backup.NONE
        backup = self._judge(machine, tuple(summary.texts("OperationalStatus")) if summary else (), before)
        if backup is not before and Backup.REPORTED in (before, backup):
            self._reads.append((machine, 0.0))
        elif backup is Backup.PRESUMED:
            self._reads.append((machine, EVERY_SECONDS))
        if backup is Backup.PRESUMED:
            self._presumed.add(machine.uuid)
        else:
            self._presumed.discard(machine.uuid)
        return backup

    def take_reads(self) -> list[tuple[VirtualMachine, float]]:
        """Return the machines whose checkpoints are to be read, each with the seconds until then."""
        reads = self._reads
        self._reads = []
        return reads

    def _judge(self, machine: VirtualMachine, status: tuple[str, ...], before: Backup) -> Backup:
        """The merge of its checkpoint is the last part of a backup."""
        if BACKING_UP in status:
            return Backup.REPORTED
        is_young = self._now and machine.checkpoints and suggest_backup(machine.checkpoints, self._now)
        return Backup.PRESUMED if is_young or status == (IN_SERVICE,) or (before and MERGING in status) else Backup.NONE
