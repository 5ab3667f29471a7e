import pytest_asyncio

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clusters.contract.ssh.errors import NotReached
from clusters.domain.state import State
from tests.contract.recorded_cluster import RecordedCluster


class StoredCluster(RecordedCluster):
    """The console stores each state, and has the last one after a restart."""

    stored = State()

    @property
    def services(self):
        return self._state.services

    async def look(self, cursor=""):
        seen = await super().look(cursor)
        self.stored = seen.state
        return seen

    def silence(self, *nodes):
        for connection in self._connections:
            if connection.node in nodes:
                connection.answer_with(NotReached(connection.node, reason="no power"))

    def _connect(self):
        async def last_seen():
            return self.stored

        super()._connect()
        self.backend = Libvirt(Pacemaker(self._connections, "lab", last_seen=last_seen), last_seen=last_seen)


@pytest_asyncio.fixture
async def cluster():
    """Three nodes with one running machine each, which were observed once."""
    created = StoredCluster()
    await created.look()
    yield created
    await created.close()
