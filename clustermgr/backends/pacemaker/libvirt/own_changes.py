"""Machines that the console itself is changing.

Meanwhile the running machine differs from its definition, because one is changed before the other. Nothing was changed
outside the cluster then.
"""

from collections.abc import Callable
from dataclasses import replace

from vms.domain.items import VirtualMachine


class OwnChanges:
    """The changes of one cluster. `is_running` returns whether the job with this key is still in progress."""

    def __init__(self, is_running: Callable[[str], bool]) -> None:
        self._is_running = is_running
        self._jobs: dict[str, set[str]] = {}  # by role

    def add(self, role: str, job: str) -> None:
        """Note that this job changes the machine."""
        self._jobs.setdefault(role, set()).add(job)

    def begin_observation(self) -> None:
        """Forget jobs that have ended. What ends later may still show in this observation."""
        left = {role: {job for job in jobs if self._is_running(job)} for role, jobs in self._jobs.items()}
        self._jobs = {role: jobs for role, jobs in left.items() if jobs}

    def with_former_drift(self, machine: VirtualMachine, before: VirtualMachine | None) -> VirtualMachine:
        """Return the machine. While the console changes it, only earlier differences count."""
        if machine.role not in self._jobs:
            return machine
        return replace(machine, drift=before.drift if before else ())
