"""Machines that the console itself is changing.

Meanwhile the running machine differs from its definition, because one is changed before the other. Nothing was changed
outside the cluster then.
"""

from collections.abc import Callable
from dataclasses import replace

from vms.domain.hardware import NeedKind
from vms.domain.items import VirtualMachine

OF_THE_RUN = (NeedKind.CURRENT_DISK, NeedKind.NO_SNAPSHOTS)


class OwnChanges:
    """The changes of one cluster. `is_running` returns whether the job with this key is still in progress."""

    def __init__(self, is_running: Callable[[str], bool]) -> None:
        self._is_running = is_running
        self._jobs: dict[str, set[str]] = {}  # by role
        self.ended = 0  # changes when jobs have ended

    def add(self, role: str, job: str) -> None:
        """Note that this job changes the machine."""
        self._jobs.setdefault(role, set()).add(job)

    def is_changing(self, role: str) -> bool:
        return role in self._jobs

    def begin_observation(self) -> None:
        """Forget jobs that have ended. What ends later may still show in this observation."""
        left = {role: {job for job in jobs if self._is_running(job)} for role, jobs in self._jobs.items()}
        self.ended += left != self._jobs
        self._jobs = {role: jobs for role, jobs in left.items() if jobs}

    def with_former_drift(self, machine: VirtualMachine, before: VirtualMachine | None) -> VirtualMachine:
        """Return the machine. While the console changes it, only earlier differences count."""
        if not self.is_changing(machine.role):
            return machine
        needs = [need for need in machine.unmet_needs if need.type not in OF_THE_RUN]
        if before:
            needs += [need for need in before.unmet_needs if need.type in OF_THE_RUN]
        return replace(machine, drift=before.drift if before else (), unmet_needs=tuple(needs))
