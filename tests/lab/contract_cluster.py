"""The lab for the contract tests: three real nodes with real guests, and connections that a test can interrupt."""

import asyncio

from clustermgr.backends.pacemaker.options import transports
from clusters.contract.backend import Observation
from clusters.domain.commands import StartRole, StopRole
from clusters.domain.items import Role
from clusters.domain.states import RoleState
from tests.contract.pacemaker_cluster import PacemakerCluster
from tests.lab.lab_cluster import Lab
from vms.domain.commands import LiveMigrate

PAUSE_SECONDS = 0.3
MAX_OBSERVATIONS = 60


class LabCluster(PacemakerCluster):
    """The lab, whose machine vm1 can run on each node."""

    stop = StopRole("vm1")

    def __init__(self, lab: Lab) -> None:
        super().__init__(lambda: tuple(transports(lab.options())))
        self._lab = lab
        self.move = LiveMigrate("vm1", "")

    async def look_completely(self) -> Observation:
        """The first observation only begins to read what the hosts offer."""
        await self.look()
        await self.backend._offers.finish()
        return await self.look()

    async def pass_time(self) -> None:
        """Wait for a moment."""
        await asyncio.sleep(PAUSE_SECONDS)

    async def close(self) -> None:
        """Restore the cluster if the test has changed it."""
        self.mend()
        if self.acts():
            await self._tidy_up()
        await super().close()

    async def _tidy_up(self) -> None:
        """Start the guest, and wait until the console has removed its temporary settings and Pacemaker is idle."""
        await self.restart()
        role = (await self.look()).state.find(Role, "vm1")
        if role is not None and role.state is not RoleState.ONLINE:
            await self.submit("contract-again", StartRole("vm1"))
            await self.end("contract-again")
        for _ in range(MAX_OBSERVATIONS):
            if not self._lab.temporary_settings():
                break
            await self.pass_time()
            await self.recover("")
        self._lab.run(
            "exec", "node1", "crm_resource", "--resource", "vm1", "--meta", "--delete-parameter", "target-role"
        )
        self._lab.settle()
