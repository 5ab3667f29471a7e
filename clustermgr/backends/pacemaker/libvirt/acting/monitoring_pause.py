"""Lets Pacemaker ignore a machine for a short time, in which libvirt stops or restarts it."""

import asyncio
from contextlib import suppress
from types import TracebackType

from clustermgr.backends.pacemaker.acting.move_results import find_unit
from clustermgr.backends.pacemaker.cluster import wall_time
from clustermgr.backends.pacemaker.libvirt.acting.jobs import PART, Job
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import overrides
from clustermgr.backends.pacemaker.state.moves import EXPIRES_AFTER
from clustermgr.backends.pacemaker.state.nodes import cluster_time
from clusters.contract.backend import Refused, Unreachable
from clusters.domain.messages import say
from clusters.domain.operations import Phase, Task

MAX_WAIT_SECONDS = 120.0


def has_pause(key: str, view: View) -> bool:
    """Return whether an earlier attempt of the job with this key has left a pause."""
    return any(part.startswith(f"{key}{PART}pause") for part in overrides.labels(view.cib).values())


class MonitoringPause:
    """A context in which the resource is in maintenance. It ends by itself if no console is running any more.

    If it `outlasts_console`, a console that stops leaves it in place, for the next one to continue the job.
    """

    def __init__(self, role: str, cluster: ManagedCluster, job: Job, *, outlasts_console: bool = False) -> None:
        self._outlasts_console = outlasts_console
        self._role = role
        self._cluster = cluster
        self._job = job
        self._key = job.new_part_key("pause")
        self._label = overrides.stop_label(self._key)
        self._has_ended = False

    async def __aenter__(self) -> None:
        """Return when Pacemaker has stopped monitoring. Raises Refused if it does not."""
        view = self._cluster.view()
        paused = (overrides.Override(self._role, meta={"maintenance": "true"}),)
        until = cluster_time(view.monitor, wall_time()) + EXPIRES_AFTER
        program = overrides.create([(self._label, paused, until, None)], view.cib)
        # The operation stays open, because temporary settings of ended operations are deleted.
        await self._cluster.pacemaker.start_operation(self._key, (program,), self._task)
        try:
            async with asyncio.timeout(MAX_WAIT_SECONDS):
                while not self._has_begun():
                    await self._job.next_observation()
        except TimeoutError:
            await self._end()
            raise Refused(say("maintenance-has-not-begun", role=self._role)) from None

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        if not (self._outlasts_console and isinstance(error, asyncio.CancelledError)):
            await self._end()

    async def _end(self) -> None:
        self._has_ended = True
        await self._cluster.pacemaker.start_operation(
            self._job.new_part_key("resume"), (overrides.delete(self._label),), lambda view: Task(Phase.SUCCEEDED)
        )

    def _task(self, view: View) -> Task:
        return Task(Phase.SUCCEEDED if self._has_ended else Phase.RUNNING)

    def _has_begun(self) -> bool:
        """An observation that cannot be trusted must not end the waiting: nothing would delete the pause then."""
        with suppress(Unreachable):
            return self._is_paused(self._cluster.view())
        return False

    def _is_paused(self, view: View) -> bool:
        unit = find_unit(view, self._role)
        is_new = self._label in overrides.labels(view.cib)  # an older observation may show an earlier pause
        return is_new and unit is not None and all(member.managed is False for member in unit.members)
