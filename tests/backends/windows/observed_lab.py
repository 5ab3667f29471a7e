"""A lab that the Windows backend observes. Like the controller, it observes whenever the backend wakes it."""

import asyncio
from contextlib import asynccontextmanager, suppress
from dataclasses import replace

from clustermgr.backends.windows.backend import Windows
from clustermgr.backends.windows.hyperv.mirror import HyperVMirror
from clustermgr.backends.windows.reads import Part
from clusters.contract.backend import BackendError, Question
from clusters.domain.items import Node, Role
from clusters.domain.messages import NOTHING
from clusters.domain.state import State
from tests.backends.windows.connecting import PATIENT, StoredPassword, until

NEVER = dict.fromkeys(PATIENT.intervals_s, 3600.0)
"""Intervals with which only notifications cause a read."""


class ObservedLab:
    """`observations` are all so far; `error` is that of the last attempt."""

    def __init__(self, lab, options, timing, stored):
        self.lab, self.observations, self.error = lab, [], NOTHING
        self.password = StoredPassword(lab.password)
        self._woken = asyncio.Event()

        async def last_seen():
            return stored

        self.backend = Windows(self.password.account(options), HyperVMirror, last_seen, timing)
        self.backend.watch(self._woken.set)

    @property
    def state(self):
        return self.observations[-1].state

    @property
    def main(self):
        return self.observations[-1].sources[0]

    def find(self, kind, name):
        return next((item for item in self.state.all(kind) if item.name == name), None)

    def owner(self, role):
        return self.state.find(Node, self.find(Role, role).owner).name

    def errors(self):
        return {source.name: source.error for source in self.observations[-1].sources if source.error}

    def reads(self, part):
        """Return the parameters of the calls for this part that the nodes have received."""
        calls = [steps[0][1] for node in self.lab.nodes.values() for steps in list(node.calls)]
        if part is Part.GROUPS:
            return [call for call in calls if call.get("Group") and "Part" not in call]
        return [call for call in calls if call.get("Part") == [part]]

    async def read_everything(self):
        await self.backend.ask(Question("reach"))
        await self._observe()

    async def follow(self):
        while True:
            self._woken.clear()
            await self._observe()
            with suppress(TimeoutError):
                async with asyncio.timeout(1):
                    await self._woken.wait()

    async def _observe(self):
        try:
            self.observations.append(
                await self.backend.observe(self.observations[-1].cursor if self.observations else "")
            )
            self.error = NOTHING
        except BackendError as error:
            self.error = error.message


@asynccontextmanager
async def observed(lab, options=None, stored=None, notified=True, **timing):
    """Observe during the block, which begins when everything was read."""
    timing = replace(PATIENT, **{"intervals_s": NEVER, "share_of_time": 1, **timing})
    console = ObservedLab(lab, options or lab.options(), timing, stored or State())
    try:
        async with asyncio.TaskGroup() as tasks:
            following = tasks.create_task(console.follow())
            await until(lambda: console.error or (console.observations and console.main.pushed == notified))
            await until(lambda: console.backend._observer.is_idle)
            yield console
            following.cancel()
    finally:
        await console.backend.close()
