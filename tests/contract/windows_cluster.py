"""The Windows backend for contract tests, with real sessions on the nodes of the Windows lab."""

from dataclasses import replace
from functools import partial

from clustermgr.backends.windows.acting.executor import Acting
from clustermgr.backends.windows.backend import Windows
from clustermgr.backends.windows.hyperv.mirror import HyperVMirror
from clustermgr.server.backend_table.real import COMMANDS, WINDOWS_HANDLERS
from clusters.contract.backend import Observation, Question
from clusters.domain.commands import Command, StopRole
from clusters.domain.state import State
from tests.backends.windows.acting.stored_journals import StoredJournals
from tests.backends.windows.connecting import PATIENT, StoredPassword
from tests.contract.cluster_under_test import ClusterWithSources
from tests.winlab.ids import group_id
from tests.winlab.lab import Lab
from vms.domain.commands import LiveMigrate

STEP_SECONDS = 10
IMPATIENT = replace(PATIENT, patience_s=0.1, unreachable_s=0.1, start_s=0.2)
HEALTHY = {
    "cuts_replies": False, "garbles_replies": False, "is_silent": False, "denied": (), "failing": (), "hanging": (),
}  # fmt: skip


class WindowsCluster(ClusterWithSources):
    stop = StopRole(group_id("VM-0001"))
    move = LiveMigrate(group_id("VM-0001"))

    def __init__(self) -> None:
        self._lab = lab = Lab.sized(nodes=2, machines=3).start()
        self._stored, self._timing, self._next_timing = State(), PATIENT, PATIENT
        self._journals, self._has_read = StoredJournals(), False
        self.backend = self._console()
        self.failures = {
            "cut": partial(lab.set, cuts_replies=True),
            "stopped": self._stop_winrm,
            "garbled": partial(lab.set, garbles_replies=True),
            "silent": partial(self._make_slow, is_silent=True),
            "refusing": partial(lab.set, denied={"cluster"}),
            "failing": partial(lab.set, failing={"nodes"}),
            "hung": self.hang,
        }

    async def look(self, cursor: str = "") -> Observation:
        """Observe when all is read: the backend reads in the background, and a test must not depend on its pace."""
        if self._timing is not self._next_timing:
            await self.restart()
        if not self._has_read:
            await self.backend.ask(Question("reach"))
        self._has_read = False
        observation = await super().look(cursor)
        self._stored = observation.state
        return observation

    async def submit(self, key: str, command: Command) -> None:
        """Store the operation like the console, and wait until its first call is answered."""
        self._journals.open[key] = command
        self._has_read = True
        await super().submit(key, command)
        await self.backend._executor._jobs[key].has_looked.wait()

    async def pass_time(self) -> None:
        self._lab.advance(STEP_SECONDS)

    async def restart(self) -> None:
        await self.backend.close()
        self._timing = self._next_timing
        self.backend = self._console()

    def acts(self) -> int:
        return len(self._lab.commands.calls)

    def hang(self) -> None:
        self._make_slow(hanging={"Get-WsfcSnapshot"})

    def interrupt_source(self) -> frozenset[str]:
        self._lab.set(failing={"volumes"})
        return frozenset({"storage"})

    def mend(self) -> None:
        self._lab.set(**HEALTHY)
        self._next_timing = PATIENT
        for node in self._lab.nodes.values():
            node.start_service()

    async def close(self) -> None:
        await super().close()
        self._lab.stop()

    def _console(self) -> Windows:
        async def last_seen() -> State:
            return self._stored

        account = StoredPassword(self._lab.password).account(self._lab.options())
        acting = Acting(WINDOWS_HANDLERS, COMMANDS, self._journals)
        return Windows(account, HyperVMirror, last_seen, self._timing, acting)

    def _stop_winrm(self) -> None:
        for node in self._lab.nodes.values():
            node.stop_service()

    def _make_slow(self, **faults: object) -> None:
        """Only then does the console have short time limits, which a busy computer would exceed."""
        self._lab.set(**faults)
        self._next_timing = self.backend._timing = IMPATIENT
