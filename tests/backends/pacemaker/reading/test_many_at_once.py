"""One program serves many machines, files and folders, with the same result as a program for each."""

import shlex
from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.backends.pacemaker.libvirt.host_queries import ALONE_FOR, DOMSTATS, HostQueries
from clustermgr.backends.pacemaker.libvirt.readings.definition_queries import read_definitions
from clustermgr.backends.pacemaker.libvirt.readings.folders import Folders
from clustermgr.backends.pacemaker.libvirt.storage import CONFIGURATION_AGE, MAX_CONFIGURATIONS, UNREAD_AGE, Storage
from clusters.contract.ssh.errors import NotReached, ProgramMissing, TimedOut
from clusters.contract.ssh.transport import Finished, Local, Query
from tests.backends.pacemaker.machines.test_libvirt import machine_statistics
from tests.backends.pacemaker.recordings import RecordedNode

NOON = datetime(2026, 11, 22, 12, tzinfo=UTC)
MINUTE = CONFIGURATION_AGE + timedelta(seconds=1)


def definition(name, memory_mb=1, inside=""):
    return f"<domain><name>{name}</name><memory unit='MiB'>{memory_mb}</memory>{inside}</domain>\n"


class Clock:
    now = NOON

    def __call__(self):
        return self.now


class Disk(Local):
    """Runs the real programs on files of the test. `failures` replace the results of programs, by a word of theirs."""

    def __init__(self):
        super().__init__("node1")
        self.programs, self.failures = [], {}

    async def run(self, argv, deadline_s, stdin=""):
        assert isinstance(argv, Query)
        self.programs.append(argv[0])
        failure = next((self.failures[word] for word in argv if word in self.failures), None)
        if isinstance(failure, Exception):
            raise failure
        return failure or await super().run(argv, deadline_s, stdin)


class Files:
    def __init__(self, folder, names=("a", "b", "c")):
        self.clock, self.host = Clock(), Disk()
        self.storage = Storage({"node1": self.host}, self.clock)
        self.paths = [folder / name / "vm.xml" for name in names]
        for path in self.paths:
            path.parent.mkdir()
            path.write_text(definition("vm"))

    async def read(self, after=timedelta()):
        """Return the memory of each machine, and the programs that have run."""
        self.clock.now += after
        self.host.programs.clear()
        await self.storage.read([str(path) for path in self.paths], tuple, ["node1"])
        for reading in self.storage._reading.values():
            await reading
        domains = (self.storage.configuration(str(path)) for path in self.paths)
        return [domain and domain.memory_mb for domain in domains], self.host.programs


async def test_only_changed_files_are_read_again(tmp_path):
    files = Files(tmp_path)
    await files.read()
    assert await files.read(MINUTE) == ([1, 1, 1], ["sha256sum"])
    files.paths[1].write_text(definition("vm", 2))  # of the same size
    assert await files.read(MINUTE / 3) == ([1, 1, 1], [])
    assert await files.read(MINUTE) == ([1, 2, 1], ["sha256sum", "cat"])
    assert await files.read(10 * MINUTE) == ([1, 2, 1], ["sha256sum", "find", "df"])


async def test_files_with_unusual_names_show_their_changes(tmp_path):
    files = Files(tmp_path, ("a b", "it's", "back\\slash", "two\nlines", "é$(x)"))
    await files.read()
    for path in files.paths:
        path.write_text(definition("vm", 2))
    assert (await files.read(MINUTE))[0] == [2] * 5


async def test_unreadable_files_keep_their_values_cost_one_program_and_show_when_they_are_back(tmp_path):
    files = Files(tmp_path)
    await files.read()
    for path in files.paths:
        path.unlink()
    await files.read(MINUTE)
    assert await files.read(UNREAD_AGE) == ([1, 1, 1], ["sha256sum"])
    files.paths[2].write_text(definition("vm", 2))
    assert (await files.read(UNREAD_AGE))[0] == [1, 1, 2]


@pytest.mark.slow_variants
@pytest.mark.parametrize("failure", [Finished(1, "", "refused"), ProgramMissing("node1", program="sha256sum")])
async def test_each_file_is_read_if_they_cannot_be_compared(tmp_path, failure):
    files = Files(tmp_path)
    files.host.failures["sha256sum"] = failure
    for path in files.paths[:2]:
        path.unlink()
    await files.read()
    for path in files.paths:
        path.write_text(definition("vm", 2))
    assert (await files.read(MINUTE))[0] == [2, 2, 2]


async def test_a_file_that_hangs_does_not_hold_up_the_others(tmp_path):
    files = Files(tmp_path)
    await files.read()
    files.host.failures[str(files.paths[0])] = TimedOut("node1", program="cat", seconds="8")
    files.paths[2].write_text(definition("vm", 2))
    await files.read(MINUTE)
    assert [source.error.code for source in files.storage.sources()] == ["storage-hangs"]
    await files.read(MINUTE)
    assert (await files.read(MINUTE))[0] == [1, 1, 2]


async def test_a_replaced_file_is_read_although_it_is_the_same_again(tmp_path):
    files = Files(tmp_path)
    await files.read()
    files.storage.forget(str(files.paths[0]), definition("vm", 2))
    assert (await files.read(MINUTE))[0] == [1, 1, 1]


async def test_storage_that_hangs_everywhere_does_not_keep_the_fast_pace(tmp_path):
    files = Files(tmp_path, [f"vm{number}" for number in range(MAX_CONFIGURATIONS + 1)])
    files.host.failures["cat"] = TimedOut("node1", program="cat", seconds="8")
    await files.read()
    assert files.storage.is_behind
    await files.read()
    assert not files.storage.is_behind


async def test_a_missing_folder_does_not_hide_the_others(tmp_path):
    host = Disk()
    folders = Folders(Clock())
    await folders.locate(host, [str(tmp_path / "gone"), "/proc"])
    assert folders.local == {"/proc"}


async def test_folders_get_their_own_answers():
    node, folders = RecordedNode("node1"), Folders(Clock())
    test = ("-maxdepth", "0", "!", "-writable")
    node.answers = {
        ("find", "-H", "/a", "/b", "/c", *test): Finished(0, "/b\n/c\n", ""),
        ("df", "--output=fstype", "--", "/a", "/b", "/c"): Finished(0, "Type\nnfs4\next4\ngfs2\n", ""),
        ("find", "-H", "/b", "/c", *test): Finished(0, "/c\n", ""),
    }
    await folders.locate(node, ["/a", "/b", "/c"])
    assert (folders.read_only, folders.local) == ({"/b", "/c"}, {"/b"})
    await folders.locate(node, ["/a", "/b", "/c"])
    assert folders.read_only == {"/c"}


class Hypervisor(RecordedNode):
    """Runs the commands of a line one after the other, as virsh does, also after one has failed."""

    def __init__(self, *names):
        super().__init__("node1", {DOMSTATS: Finished(0, "".join(map(machine_statistics, names)), "")})
        self.definitions = {name: definition(name) for name in names}
        self.dumps, self.hangs, self.meanwhile = [], "", lambda: None

    async def run(self, argv, deadline_s, stdin=""):
        if self.error or not any("dumpxml" in word for word in argv):
            return await super().run(argv, deadline_s, stdin)
        commands = [list(argv[4:])] if len(argv) > 5 else [shlex.split(one) for one in argv[4].split("; ")]
        self.dumps.append([command[-1] for command in commands if command[0] == "dumpxml"])
        if self.hangs in self.dumps[-1]:
            raise TimedOut(self.node, program="virsh", seconds="8")
        outputs = [one[-1] if one[0] == "echo" else self.definitions.get(one[-1], "") for one in commands]
        self.meanwhile()
        return Finished(0, "\n".join(outputs) + "\n", "")


async def memory_of(queries, host):
    host.dumps.clear()
    return {name: domain.memory_mb for name, domain in (await queries.query(host)).running.items()}


async def test_one_virsh_reads_all_definitions_and_again_after_a_minute():
    clock, host = Clock(), Hypervisor("a", "b c", "d")
    queries = HostQueries(clock)
    assert (await memory_of(queries, host), host.dumps) == ({"a": 1, "b c": 1, "d": 1}, [["a", "b c", "d"]])
    host.definitions["d"] = definition("d", 2)
    assert ((await memory_of(queries, host))["d"], host.dumps) == (1, [])
    clock.now += MINUTE
    assert ((await memory_of(queries, host))["d"], len(host.dumps)) == (2, 1)


@pytest.mark.parametrize("name", ["x; destroy a", "x'y", 'x"y', "x\\y", "x\ny", "#x", "--help", "x;"])
async def test_a_name_never_becomes_a_command_of_virsh(name):
    host = Hypervisor("a", name, "b")
    assert list(await read_definitions(host, ["a", name, "b"])) == ["a", "b"]
    assert host.dumps == [["a", "b"]]


async def test_a_definition_cannot_pass_for_that_of_another_machine():
    host = Hypervisor("a", "b", "c")
    host.definitions["a"] = definition("a", inside=f"<!--\n</domain>\n\n{definition('b', 9)}-->")
    del host.definitions["b"]  # it has just stopped
    read = await read_definitions(host, ["a", "b", "c"])
    assert {name: domain.name for name, domain in read.items()} == {"a": "a", "c": "c"}


async def test_a_machine_that_hangs_does_not_hold_up_the_definitions_of_others():
    clock, host = Clock(), Hypervisor("a", "b", "c")
    queries = HostQueries(clock)
    host.hangs = "b"
    for _ in range(2):
        await memory_of(queries, host)
    assert await memory_of(queries, host) == {"a": 1, "c": 1}
    host.hangs = ""
    clock.now += ALONE_FOR
    assert (list(await memory_of(queries, host)), len(host.dumps)) == (["a", "b", "c"], 1)


async def test_a_change_during_the_reading_is_not_lost():
    def change():
        host.definitions["a"], host.meanwhile = definition("a", 2), lambda: None
        queries.forget("a")

    queries, host = HostQueries(Clock()), Hypervisor("a", "b")
    host.meanwhile = change
    assert (await memory_of(queries, host))["a"] == 2


async def test_a_host_that_fails_while_definitions_are_due_does_not_keep_the_fast_pace():
    queries, host = HostQueries(Clock()), Hypervisor(*(f"#{number}" for number in range(MAX_CONFIGURATIONS + 1)))
    await queries.query(host)
    assert queries.behind == {"node1"}
    host.error = NotReached("node1", reason="off")
    with pytest.raises(NotReached):
        await queries.query(host)
    assert not queries.behind


async def test_a_name_that_virsh_takes_for_the_id_of_another_machine_gets_no_definition_at_once():
    host = Hypervisor("a", "1")
    host.definitions["1"] = definition("a")
    assert list(await read_definitions(host, ["a", "1"])) == ["a"]


@pytest.mark.parametrize("program", ["sha256sum", "cat"])
async def test_a_file_that_is_replaced_during_its_reading_is_read_again(tmp_path, monkeypatch, program):
    async def run_and_replace(argv, deadline_s, stdin=""):
        finished = await run(argv, deadline_s, stdin)
        if argv[0] == program and str(path) in argv and "2" not in path.read_text():
            files.clock.now += timedelta(seconds=1)
            path.write_text(definition("vm", 2))
            files.storage.forget(str(path))
        return finished

    files = Files(tmp_path)
    path, run = files.paths[0], files.host.run
    if program == "sha256sum":
        await files.read()
    monkeypatch.setattr(files.host, "run", run_and_replace)
    assert (await files.read(MINUTE))[0][0] in (None, 2)
    assert (await files.read())[0] == [2, 1, 1]


async def test_files_that_were_read_at_different_times_become_due_together(tmp_path):
    files = Files(tmp_path)
    late = files.paths.pop()
    await files.read()
    files.paths.append(late)
    await files.read(MINUTE / 3)
    assert (await files.read(MINUTE * 2 / 3))[1] == ["sha256sum"]
    assert (await files.read(MINUTE / 2))[1] == []


async def test_a_folder_stays_read_only_while_it_cannot_be_tested():
    node, folders = RecordedNode("node1", default=Finished(1, "", "Stale file handle")), Folders(Clock())
    folders.read_only = {"/a", "/b", "/c"}
    node.answers = {("find", "-H", "/b", "-maxdepth", "0", "!", "-writable"): Finished(0, "", "")}
    await folders.locate(node, ["/a", "/b", "/c"])
    assert folders.read_only == {"/a", "/c"}


async def test_a_relative_folder_never_becomes_an_option_of_find():
    node = RecordedNode("node1")
    await Folders(Clock()).locate(node, ["-delete", "/a"])
    assert [argv[2:-4] for argv in node.calls if argv[0] == "find"] == [("/a",)]
