"""Shared storage that hangs on one host or on all: it delays no observation, and the last values stay."""

import asyncio
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt import storage as module
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.host_queries import DOMSTATS
from clustermgr.backends.pacemaker.libvirt.readings.folders import FOLDER_AGE
from clustermgr.backends.pacemaker.libvirt.storage import RETRY_AFTER, Storage
from clusters.contract.backend import Observation
from clusters.contract.ssh.errors import TimedOut
from clusters.contract.ssh.transport import Finished
from clusters.domain.items import ClusterInfo
from tests.backends.pacemaker.recordings import NODES, RecordedNode, script, text
from vms.domain.items import Power, VirtualMachine

pytestmark = pytest.mark.usefixtures("idle_clock")
NOON = datetime(2026, 11, 22, 12, tzinfo=UTC)
FOLDER = "/srv/ClusterStorage/Volume1"
XML = text("vm2.dumpxml.xml")
SAVED = f"{FOLDER}/vm1/vm1.state"
SHORT_TIMEOUT_SECONDS = 0.05  # how long observations wait for a host that hangs
ONE, TWO = "/srv/one.xml", "/srv/two.xml"


class StorageHost(RecordedNode):
    """A node with these files; reading those in `hangs` hangs until `cut` is set."""

    def __init__(self, node: str, name: str = "vm-stopped") -> None:
        super().__init__(node, {**script(name), DOMSTATS: Finished(0, "", "")})
        self.files: dict[str, str] = {}
        self.queries: list[str] = []
        self.hangs: tuple[str, ...] = ()
        self.cut = asyncio.Event()  # set when the deadline of the query is over

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        program, *_, path = argv
        if program not in ("cat", "ls") or tuple(argv) in self.answers:
            return await super().run(argv, deadline_s, stdin)
        self.queries.append(path)
        if path in self.hangs:
            await self.cut.wait()
            raise TimedOut(self.node, program=program, seconds="8.0")
        if program == "cat":
            return Finished(0, self.files[path], "") if path in self.files else Finished(1, "", "No such file\n")
        folders = {file.rpartition("/")[0] for file in self.files}
        return Finished(
            0, "\n".join(argument for argument in argv if argument in self.files or argument in folders), ""
        )


class StorageHosts:
    """Hosts with the same storage, and a clock that the test moves."""

    def __init__(self) -> None:
        self.now = NOON
        self.hosts = {node: StorageHost(node) for node in NODES}
        for host in self.hosts.values():
            host.files = {ONE: XML, TWO: XML.replace("vm2", "two"), SAVED: "memory"}
        self.storage = Storage(self.hosts, lambda: self.now)

    async def read(self, *paths: str, files: tuple[str, ...] = (), seconds: float = 0.0) -> None:
        self.now += timedelta(seconds=seconds)
        await self.storage.read(paths, lambda: files, NODES)

    async def cut(self, *nodes: str) -> None:
        """End the query that hangs on the host, as its deadline does."""
        for node in nodes:
            self.hosts[node].cut.set()
            await asyncio.wait([self.storage._reading[node]])

    def names(self, *paths: str) -> list[str]:
        found = (self.storage.configuration(path) for path in paths)
        return [path.name if path else "" for path in found]

    def errors(self) -> dict[str, str]:
        return {source.name: source.error.code for source in self.storage.sources()}


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> StorageHosts:
    monkeypatch.setattr(module, "WAIT_SECONDS", SHORT_TIMEOUT_SECONDS)
    monkeypatch.setattr(module, "SHORT_WAIT_SECONDS", SHORT_TIMEOUT_SECONDS)
    return StorageHosts()


async def test_files_are_read_through_one_host(cluster: StorageHosts) -> None:
    await cluster.read(ONE, TWO, files=(SAVED, "/srv/other.state"))
    assert cluster.names(ONE, TWO) == ["vm2", "two"]
    assert (cluster.storage.is_saved(SAVED), cluster.storage.is_saved("/srv/other.state")) == (True, False)
    assert [host.queries != [] for host in cluster.hosts.values()] == [True, False, False]


async def test_a_file_is_missing_only_if_its_folder_can_be_read(cluster: StorageHosts) -> None:
    files = (SAVED, f"{FOLDER}/vm1/other.state", "/not/mounted/vm9.state")
    await cluster.read(files=files)
    assert [cluster.storage.is_missing(file) for file in files] == [False, True, False]
    refused = Finished(2, f"{FOLDER}/vm1", f"ls: cannot access '{files[1]}': Permission denied\n")
    cluster.hosts["node1"].answers = {("ls", "-d", "--", f"{FOLDER}/vm1", files[1]): refused}
    await cluster.read(files=files[1:2])
    assert not cluster.storage.is_missing(files[1])


async def test_a_folder_is_local_only_if_its_file_system_is(cluster: StorageHosts) -> None:
    question = ("df", "--output=fstype", "--", "/srv")
    for kind, local in (("Type\next4\n", True), ("Type\nnfs4\n", False), ("", False)):
        cluster.hosts["node1"].answers = {question: Finished(0, kind, "")}
        await cluster.read(ONE, seconds=FOLDER_AGE.total_seconds() + 1)
        assert cluster.storage.is_local("/srv") is local


async def test_another_host_is_used_if_one_hangs(cluster: StorageHosts) -> None:
    cluster.hosts["node1"].hangs = (ONE, SAVED)
    await cluster.read(ONE, files=(SAVED,))
    assert (cluster.names(ONE), cluster.storage.is_saved(SAVED)) == ([""], None)
    await cluster.read(ONE, files=(SAVED,))
    assert (cluster.names(ONE), cluster.storage.is_saved(SAVED)) == (["vm2"], True)
    await cluster.storage.close()


async def test_a_host_that_hangs_gets_no_further_queries_for_a_while(cluster: StorageHosts) -> None:
    host = cluster.hosts["node1"]
    host.hangs = (ONE, TWO)
    await cluster.read(ONE, TWO)
    await cluster.cut("node1")
    await cluster.read(ONE, TWO)
    await cluster.read(ONE, TWO, seconds=RETRY_AFTER.total_seconds() - 1)
    assert len(host.queries) == 1


async def test_a_host_whose_storage_hangs_is_reported_until_it_answers(cluster: StorageHosts) -> None:
    host = cluster.hosts["node1"]
    await cluster.read(ONE)
    host.hangs = (ONE,)
    await cluster.read(ONE, seconds=61)
    await cluster.cut("node1")
    assert cluster.errors() == {"storage node1": "storage-hangs"}
    assert [source.seen_at for source in cluster.storage.sources()] == [NOON]
    host.hangs = ()
    await cluster.read(ONE)
    assert cluster.errors() == {"storage node1": "storage-hangs"}
    await cluster.read(ONE, seconds=RETRY_AFTER.total_seconds())
    assert cluster.errors() == {}


async def test_the_last_values_stay_while_all_hosts_hang(cluster: StorageHosts) -> None:
    await cluster.read(ONE, files=(SAVED,))
    for host in cluster.hosts.values():
        host.hangs = (ONE, SAVED)
    for _ in range(4):
        await cluster.read(ONE, files=(SAVED,), seconds=61)
    assert (cluster.names(ONE), cluster.storage.is_saved(SAVED)) == (["vm2"], True)
    assert [len(host.queries) for host in cluster.hosts.values()] == [3, 1, 0]
    await cluster.storage.close()


async def test_the_saved_state_is_unknown_after_the_machine_was_running(cluster: StorageHosts) -> None:
    await cluster.read(files=(SAVED,))
    await cluster.read()
    for host in cluster.hosts.values():
        host.hangs = (SAVED,)
    await cluster.read(files=(SAVED,))
    assert cluster.storage.is_saved(SAVED) is None
    await cluster.storage.close()


async def test_a_file_that_hangs_on_all_hosts_does_not_block_other_files(cluster: StorageHosts) -> None:
    for host in cluster.hosts.values():
        host.hangs = (ONE,)
    await cluster.read(ONE, TWO, files=(SAVED,))
    await cluster.cut("node1")
    await cluster.read(ONE, TWO, files=(SAVED,))
    assert (cluster.names(ONE, TWO), cluster.storage.is_saved(SAVED)) == (["", "two"], True)
    await cluster.storage.close()


async def test_a_host_without_the_storage_does_not_change_the_values(cluster: StorageHosts) -> None:
    await cluster.read(ONE, files=(SAVED,))
    cluster.hosts["node1"].hangs = (ONE, SAVED, "/srv/new.state")
    cluster.hosts["node2"].files = {}
    await cluster.read(ONE, files=(SAVED, "/srv/new.state"), seconds=61)
    await cluster.read(ONE, files=(SAVED, "/srv/new.state"))
    assert cluster.hosts["node2"].queries
    assert cluster.names(ONE) == ["vm2"]
    assert [cluster.storage.is_saved(file) for file in (SAVED, "/srv/new.state")] == [True, None]
    await cluster.storage.close()


async def test_a_file_that_changes_while_it_is_read_is_read_again(
    cluster: StorageHosts, monkeypatch: pytest.MonkeyPatch
) -> None:
    host, gate = cluster.hosts["node1"], asyncio.Event()

    async def run_slowly(argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        answer = await StorageHost.run(host, argv, deadline_s, stdin)
        await gate.wait()
        return answer

    monkeypatch.setattr(host, "run", run_slowly)
    await cluster.read(ONE)
    cluster.now += timedelta(seconds=1)
    cluster.storage.forget(ONE)
    gate.set()
    await asyncio.wait(cluster.storage._reading.values())
    assert cluster.names(ONE) == [""]
    await cluster.read(ONE)
    assert cluster.names(ONE) == ["vm2"]


async def test_an_unreachable_host_is_not_reported_as_hanging_storage(cluster: StorageHosts) -> None:
    cluster.hosts["node1"].hangs = (ONE,)
    await cluster.read(ONE)
    await cluster.cut("node1")
    await cluster.storage.read((ONE,), tuple, NODES[1:])
    assert cluster.errors() == {}


async def observe_quickly(backend: Libvirt) -> Observation:
    """Observe within a moment: nothing may delay it."""
    async with asyncio.timeout(1):
        return await backend.observe("")


async def test_hanging_storage_is_reported_beside_a_complete_state(cluster: StorageHosts) -> None:
    backend = Libvirt(Pacemaker(cluster.hosts.values()), lambda: cluster.now)
    for host in cluster.hosts.values():
        host.hangs = (SAVED,)
    observation = await observe_quickly(backend)
    machine, info = observation.state.find(VirtualMachine, "vm1"), observation.state.find(ClusterInfo, "self")
    assert machine
    assert info
    assert (machine.power, info.has_quorum) == (Power.UNKNOWN, True)
    cluster.hosts["node1"].cut.set()
    observation = await observe_quickly(backend)
    assert {source.name for source in observation.sources if source.error} == {"storage node1"}
    await backend.close()


async def test_a_host_that_does_not_return_one_definition_is_not_asked_for_others(
    cluster: StorageHosts, monkeypatch: pytest.MonkeyPatch
) -> None:
    host = StorageHost("node1", "healthy")
    running = "".join(f"Domain: 'vm{number}'\n  state.state=1\n  state.reason=1\n\n" for number in (1, 2, 3))
    host.answers = {**host.answers, DOMSTATS: Finished(0, running, "")}
    queried = []

    async def hang(argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        if "dumpxml" in argv:
            queried.append(argv[-1])
            raise TimedOut("node1", program="virsh", seconds="8.0")
        return await StorageHost.run(host, argv, deadline_s, stdin)

    monkeypatch.setattr(host, "run", hang)
    backend = Libvirt(Pacemaker([host]), lambda: cluster.now)
    await observe_quickly(backend)
    await observe_quickly(backend)
    assert queried == ["vm2", "vm3"]  # their roles have other owners, which makes them urgent
    await backend.close()
