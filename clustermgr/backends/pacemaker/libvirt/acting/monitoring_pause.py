"""Lets Pacemaker ignore a machine for a short time, in which libvirt stops or restarts it."""

from types import TracebackType

from clustermgr.backends.pacemaker.acting.move_results import find_unit
from clustermgr.backends.pacemaker.cluster import wall_time
from clustermgr.backends.pacemaker.libvirt.acting.jobs import PART, Job
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import overrides
from clustermgr.backends.pacemaker.state.moves import EXPIRES_AFTER
from clustermgr.backends.pacemaker.state.nodes import cluster_time
from clusters.domain.operations import Phase, Task


def has_pause(key: str, view: View) -> bool:
    """Return whether an earlier attempt of the job with this key has left a pause."""
    return any(part.startswith(f"{key}{PART}pause") for part in overrides.labels(view.cib).values())


class MonitoringPause:
    """A context in which the resource is in maintenance. It ends by itself if no console is running any more."""

    def __init__(self, role: str, cluster: ManagedCluster, job: Job) -> None:
        self._role = role
        self._cluster = cluster
        self._job = job
        self._key = job.new_part_key("pause")
        self._label = overrides.stop_label(self._key)
        self._has_ended = False

    async def __aenter__(self) -> None:
        """Return when Pacemaker has stopped monitoring."""
        view = self._cluster.view()
        paused = (overrides.Override(self._role, meta={"maintenance": "true"}),)
        until = cluster_time(view.monitor, wall_time()) + EXPIRES_AFTER
        program = overrides.create([(self._label, paused, until, None)], view.cib)
        # The operation stays open, because temporary settings of ended operations are deleted.
        await self._cluster.pacemaker.start_operation(self._key, (program,), self._task)
        while not self._is_paused(self._cluster.view()):
            await self._job.next_observation()

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        self._has_ended = True
        await self._cluster.pacemaker.start_operation(
            self._job.new_part_key("resume"), (overrides.delete(self._label),), lambda view: Task(Phase.SUCCEEDED)
        )

    def _task(self, view: View) -> Task:
        return Task(Phase.SUCCEEDED if self._has_ended else Phase.RUNNING)

    def _is_paused(self, view: View) -> bool:
        unit = find_unit(view, self._role)
        is_new = self._label in overrides.labels(view.cib)  # an older observation may show an earlier pause
        return is_new and unit is not None and all(member.managed is False for member in unit.members)
