"""Adds to a state what the cluster cannot do with its objects. This is the most expensive part of an observation."""

import asyncio
from collections.abc import Mapping

from clustermgr.backends.pacemaker.observing.reuse import Kept
from clusters.domain.actions import registry
from clusters.domain.commands import CLUSTER, StartCluster
from clusters.domain.limits import ANY, Can, as_limits, refusals_by_command, with_limits
from clusters.domain.messages import NOTHING
from clusters.domain.operations import ENDINGS, Task
from clusters.domain.state import State


class LastLimits:
    def __init__(self, can: Can) -> None:
        self._can = can
        self._kept = Kept[State]()

    async def add_to(self, state: State, tasks: Mapping[str, Task], further_inputs: object) -> State:
        """Return the state with limits. Unchanged, it is the same object, for which the controller runs no query."""
        is_busy = any(task.phase not in ENDINGS for task in tasks.values())  # some limits depend on open operations
        inputs = None if is_busy else (further_inputs, state.kinds)
        if (kept := self._kept.get(inputs)) is not None:
            return kept
        refusals = []
        for of_command in refusals_by_command(state, registry.commands(), self._can):
            refusals.append(of_command)
            await asyncio.sleep(0)  # a thread would read the operations while they change
        # The start needs no trusted view. Named without a reason, it is accepted while the main source has an error.
        if not state.cluster.has_quorum and not self._can(StartCluster, CLUSTER):
            refusals.append((StartCluster.name, {ANY: NOTHING}))
        return self._kept.keep(inputs, with_limits(state, as_limits(refusals)))
