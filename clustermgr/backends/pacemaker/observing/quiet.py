"""Decides when a cluster is quiet: nothing has happened for a while, and it would report a change by itself.

A fault that lasts, such as a node that is off for a repair, is no event. It only takes longer to count as quiet.
"""

import asyncio
from dataclasses import replace

from clusters.contract.backend import QUIET_INTERVAL_SECONDS, Observation
from clusters.domain.items import Role
from clusters.domain.observing.move_methods import MOVE_STATUSES
from clusters.domain.operations import ENDINGS
from clusters.domain.states import RoleState
from clusters.domain.values.role_statuses import CRITICAL

QUIET_AFTER_SECONDS = 30.0
QUIET_WITH_FAULT_AFTER_SECONDS = 300.0


class QuietPace:
    def __init__(self) -> None:
        self._situation: object = None
        self._since = 0.0  # the loop's time

    def disturb(self) -> None:
        """Return to the usual pace with the next observation."""
        self._situation = None

    def paced(self, observation: Observation, version: object, *, hosts_notify: bool, is_behind: bool) -> Observation:
        """Return the observation with the interval for a quiet cluster, if it is one.

        `version` changes with each transition. `is_behind` means that definitions are due which were not read yet.
        """
        main, *others = observation.sources
        now = asyncio.get_running_loop().time()
        is_notified = main.pushed and hosts_notify
        statuses = {role.id: (role.status, role.owner) for role in observation.state.all(Role)}
        failing = {source.name for source in others if source.error}
        situation = version, statuses, observation.tasks, failing
        if situation != self._situation or not is_notified or not _is_at_rest(observation):
            self._situation = situation
            self._since = now
        if not is_notified:
            return observation
        seconds = max(main.every_s or 0, QUIET_INTERVAL_SECONDS)
        after_s = QUIET_WITH_FAULT_AFTER_SECONDS if failing or _has_troubled_role(observation) else QUIET_AFTER_SECONDS
        is_quiet = now - self._since >= after_s and not is_behind
        # The source always has the longer interval, so that pages do not change with the pace.
        sources = replace(main, every_s=seconds), *others
        return replace(observation, sources=sources, quiet_interval_s=seconds if is_quiet else None)


def _is_at_rest(observation: Observation) -> bool:
    if observation.sources[0].error:
        return False  # the view is not trusted, as without quorum
    if any(task.phase not in ENDINGS for task in observation.tasks.values()):
        return False
    return not any(role.target or role.status in MOVE_STATUSES for role in observation.state.all(Role))


def _has_troubled_role(observation: Observation) -> bool:
    return any(role.state is RoleState.PENDING or role.severity >= CRITICAL for role in observation.state.all(Role))
