"""A lab that the Windows backend controls.

async with controlled(Lab.sized()) as console:
    task = await console.carry_out(StopRole(console.id(Role, "VM-0001")))
"""

import asyncio
from contextlib import asynccontextmanager, nullcontext
from dataclasses import replace
from functools import partial
from itertools import count

from clustermgr.backends.windows.acting.executor import Acting
from clustermgr.backends.windows.backend import Windows
from clustermgr.backends.windows.hyperv.mirror import HyperVMirror
from clustermgr.backends.windows.hyperv.procedures.unused_files import unused_files
from clustermgr.connections.services.former_nodes import without_addresses
from clustermgr.server.backend_table.real import COMMANDS, WINDOWS_HANDLERS
from clusters.contract.backend import BackendError, Question, Refused
from clusters.domain.items import Node, Role, key_of
from clusters.domain.messages import NOTHING
from clusters.domain.operations import ENDINGS, Phase, Task
from clusters.domain.state import State
from tests.backends.windows.acting.direct import direct_sessions
from tests.backends.windows.acting.stored_journals import StoredJournals
from tests.backends.windows.connecting import PATIENCE_SECONDS, PATIENT, StoredPassword
from tests.backends.windows.observed_lab import NEVER
from tests.support.jumping_time import tick
from tests.winlab.lab import USER

QUICK = replace(
    PATIENT, intervals_s=NEVER, share_of_time=1, retry_s=0.02, poll_s=0.1, begin_s=0.05, unanswered_s=0.3, check_s=0.02,
    longest_check_s=0.05, no_effect_s=0.05,
)  # fmt: skip
"""Short waits, because the lab's clock usually runs 200 times as fast as that of the event loop."""
TICK_SECONDS = 0.01  # of the event loop, between two observations


class ControlledLab:
    """The lab's clock moves only in `end` and `until`. `tasks[key]` are all different reports of an operation."""

    def __init__(self, lab, options, timing, account=None):
        self._account = account
        self.confirmed = {}
        self.lab, self.store, self.tasks, self.error = lab, StoredJournals(), {}, NOTHING
        self.state, self.observations, self.may_send = State(), [], True
        self.wire = lambda moment, node, steps: None  # see `direct_sessions`
        self._options, self._timing, self._keys = options, timing, count(1)
        self.backend = self._new_backend()

    def find(self, kind, name):
        """Return the item with this name in the console's state, or None. A machine is found by its role's name."""
        if kind.kind == "vm" or "name" not in kind.__dataclass_fields__:
            return (role := self.find(Role, name)) and self.state.find(kind, role.id)
        return next((item for item in self.state.all(kind) if item.name == name), None)

    def id(self, kind, name):
        return self.find(kind, name).id

    def owner(self, role):
        return self.state.find(Node, self.find(Role, role).owner).name

    async def look(self):
        """Observe once, like the controller."""
        try:
            seen = await self.backend.observe(self.observations[-1].cursor if self.observations else "")
        except BackendError as error:
            self.error = error.message
            return
        self.observations.append(seen)
        self.state, self.error = seen.state, NOTHING
        for key, task in seen.tasks.items():
            self._note(key, task)
        for key in self.store.open.keys() - seen.tasks.keys():
            await self._submit(key)

    async def read_everything(self, *details):
        """Read the whole cluster, and the details of the roles with these names, as their pages do."""
        await self.backend.ask(Question("reach"))
        await self.look()
        for name in details:
            await self.backend.ask(Question("details", subject=key_of(self.find(Role, name))))
        if details:
            await self.read_everything()

    async def begin(self, command, confirmed=None, key=""):
        """Submit a command, and return its key."""
        key = key or f"operation-{next(self._keys)}"
        self.store.open[key] = command
        self.confirmed[key] = confirmed
        await self._submit(key)
        return key

    async def end(self, key, step_s=2.0):
        """Let the lab run until the operation has ended, and return its task. `state` is that of the same moment."""
        await self.until(lambda: key not in self.store.open, step_s)
        return self.tasks[key][-1]

    async def carry_out(self, command, step_s=2.0):
        return await self.end(await self.begin(command), step_s)

    async def until(self, condition, step_s=0.0):
        """Observe until the condition holds, and move the lab's clock by `step_s` between two observations."""
        try:
            async with asyncio.timeout(PATIENCE_SECONDS):
                await self.look()
                while not (result := condition()):
                    await tick(TICK_SECONDS)
                    await self.between_observations()
                    if step_s:
                        self.lab.advance(step_s)
                    await self.look()
                return result
        except TimeoutError:
            raise AssertionError(f"never happened: {self.error}, {self.tasks}") from None

    async def between_observations(self):
        """Tests replace it."""

    async def restart(self, **timing):
        """End the console without letting it store anything more, and start another one."""
        self._timing = replace(self._timing, **timing)
        stored = dict(self.store.journals)
        await self.backend.close()
        self.store.journals = stored
        self.backend = self._new_backend()

    async def remove_address(self, name):
        """Do what follows from an eviction in the console."""
        self._options = without_addresses(self._options, [name])
        await self.restart()

    async def _submit(self, key):
        try:
            await self.backend.submit(key, self.store.open[key], self.confirmed.get(key))
        except Refused as refused:
            self._note(key, Task(Phase.FAILED, message=refused.message))

    def _note(self, key, task):
        if task not in self.tasks.setdefault(key, [])[-1:]:
            self.tasks[key].append(task)
        if task.phase in ENDINGS:
            self.store.open.pop(key, None)

    def _new_backend(self):
        async def last_seen():
            return self.state

        account = (self._account or StoredPassword(self.lab.password).account)(self._options)
        mirror = partial(HyperVMirror, lists_files=True)
        acting = Acting(WINDOWS_HANDLERS, COMMANDS, self.store, self.may_send)
        return Windows(account, mirror, last_seen, self._timing, acting, find_unused=unused_files)


@asynccontextmanager
async def controlled(lab, *, over_network=False, options=None, account=None, **timing):
    """Control a lab that is not started yet. The block begins when everything was read. `options` are changes."""
    with lab if over_network else nullcontext():
        nodes = {} if over_network else {"nodes": {name: {"host": "127.0.0.1"} for name in lab.nodes}}
        all_options = (lab.options() if over_network else {"user": USER, "endpoint": "WsfcConsole"}) | nodes
        console = ControlledLab(lab, all_options | (options or {}), replace(QUICK, **timing), account)
        loop = asyncio.get_running_loop()
        with nullcontext() if over_network else direct_sessions(lab, lambda *call: console.wire(*call), loop):
            try:
                await console.until(lambda: console.observations or console.error)
                await console.read_everything()
                yield console
            finally:
                await console.backend.close()
