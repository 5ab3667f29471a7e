"""A large cluster is read by its changes. The result is that of the complete reading, with Pacemaker's own programs."""

import asyncio
import math
import random
from collections.abc import Callable
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.observing import fan_out, large_clusters
from clustermgr.backends.pacemaker.observing.large_clusters import (
    CLOCK,
    CONFIGURATION,
    DEEP,
    FENCINGS,
    MIN_NODES,
    SHALLOW,
    SHORT_MONITOR,
    LargeCluster,
)
from clustermgr.backends.pacemaker.observing.observer import Observer
from clustermgr.backends.pacemaker.observing.queries import CIB, MONITOR, STAMP
from clustermgr.backends.pacemaker.parsing.cib import RC_PENDING, read_stamp
from clustermgr.backends.pacemaker.parsing.monitor import read_fencings, read_monitor
from clusters.contract.ssh.errors import ProgramFailed
from clusters.contract.ssh.transport import Finished
from tests.backends.pacemaker import recordings
from tests.backends.pacemaker.changing_cib import ChangingCib, FileNode, assert_same_view
from tests.backends.pacemaker.pacemaker_programs import needs_pacemaker

pytestmark = needs_pacemaker

FILES = sorted([*recordings.FOLDER.glob("*.cib.xml"), *(Path(__file__).parents[1] / "cases").glob("*.cib.xml")])
ALWAYS = ("bundles-and-remotes", "migration-failed-blocked", "names-in-any-language", "quorum-ignored")
NODES, MACHINES = 8, 12
EVERYWHERE = range(1, NODES + 1)


@pytest.fixture(autouse=True)
def always_large(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(large_clusters, "MIN_RECORDS", 0)


@pytest.fixture
def no_timeouts(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let an observer wait for the real programs, also on a busy computer."""
    for name in ("VIEW_TIMEOUT_SECONDS", "FIRST_FALLBACK_AFTER_SECONDS", "ANSWER_TIMEOUT_SECONDS"):
        monkeypatch.setattr(f"{Observer.__module__}.{name}", 900.0)
    monkeypatch.setattr(fan_out, "ANSWER_TIMEOUT_SECONDS", 900.0)


@pytest.fixture
def node(tmp_path: Path) -> FileNode:
    node = FileNode("node1", file=tmp_path / "cib.xml")
    ChangingCib(NODES, MACHINES).write(node.file)
    return node


def whole_nodes(node: FileNode) -> int:
    """Return how many histories were read completely."""
    return sum(output.count("<node_state ") for argv, output in node.sent if argv[:-1] == DEEP)


def programs(*nodes: FileNode) -> list[tuple[str, ...]]:
    return [argv for node in nodes for argv, _ in node.sent]


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(
    "file",
    [
        pytest.param(file, id=file.name, marks=() if file.name.startswith(ALWAYS) else pytest.mark.thorough)
        for file in FILES
    ],
)
async def test_each_recording_is_read_as_by_the_complete_reading(file: Path, node: FileNode) -> None:
    # `cibadmin` 2.1.5 writes no valid XML for a special character after one that is not ASCII.
    node.file.write_text((await asyncio.to_thread(file.read_text)).replace("Büro &amp; Lager", "Lager &amp; Büro"))
    await assert_same_view(LargeCluster(MIN_NODES), node)


@pytest.mark.thorough
async def test_usual_changes_are_read_without_the_records_that_are_known(node: FileNode) -> None:
    cib, large = ChangingCib(NODES, MACHINES), LargeCluster(NODES)
    changes: list[tuple[Callable[[], None], int]] = [
        (lambda: None, NODES),
        (lambda: cib.migrate("vm0", 5), 0),
        (lambda: cib.migrate("vm1", 6, [1]), 0),
        (lambda: cib.fail("vm2", 7, is_recorded=False), 0),
        (lambda: cib.add(RC_PENDING), 0),
        (lambda: cib.probe(cib.machines[-1], EVERYWHERE), 0),
        (lambda: cib.clean_up("vm3", EVERYWHERE), 1),
        (lambda: cib.restart(4), 0),
    ]
    for change, expected in changes:
        change()
        cib.write(node.file)
        await assert_same_view(large, node)
        assert whole_nodes(node) == expected
        assert not {CIB, MONITOR} & set(programs(node))
    (excerpt,) = (output for argv, output in node.sent if argv[:-1] == SHALLOW)
    assert excerpt.count('id="vm4_last_0"') == 2  # on its owner, and on the restarted node


@pytest.mark.thorough
async def test_a_wrong_guess_about_deleted_records_is_corrected(node: FileNode) -> None:
    cib, large = ChangingCib(NODES, MACHINES), LargeCluster(NODES)
    await assert_same_view(large, node)
    cib.clean_up("vm9", [1, 3, 4, 5])
    cib.clean_up("vm8", [6, 7, 8])
    cib.write(node.file)
    cib.write(node.file)
    await assert_same_view(large, node)
    assert whole_nodes(node) == 4


@pytest.mark.thorough
@pytest.mark.parametrize("seed", range(8))
async def test_random_changes_are_read_as_by_the_complete_reading(node: FileNode, seed: int) -> None:
    cib, large, dice = ChangingCib(NODES, MACHINES), LargeCluster(NODES), random.Random(seed)
    for _ in range(25):
        for _ in range(dice.choice([1, 1, 2, 5])):
            cib.change_at_random(dice)
        cib.write(node.file)
        await assert_same_view(large, node)


@pytest.mark.thorough
async def test_a_configuration_that_changes_after_the_stamp_is_read_again(node: FileNode) -> None:
    cib, large = ChangingCib(NODES, MACHINES), LargeCluster(NODES)
    await assert_same_view(large, node)
    cib.write(node.file)
    cib.write(node.file)
    stamp = read_stamp((await node.run(STAMP, 1)).out)
    cib.set_mode(2, "standby")
    cib.write(node.file)
    view = await large.read(node, stamp)
    assert view
    assert view[1].attributes == {("2", "standby"): "on"}
    assert [found.name for found in view[0].nodes if found.standby] == ["node2"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("program", "answer"),
    [
        pytest.param(CONFIGURATION, Finished(4, "", "Permission denied"), marks=pytest.mark.thorough),
        pytest.param(SHORT_MONITOR, Finished(0, "<pacemaker-result", ""), marks=pytest.mark.thorough),
        (FENCINGS, Finished(1, "", "This command is not allowed")),
    ],
)
@pytest.mark.usefixtures("no_timeouts")
async def test_a_node_that_refuses_a_program_is_read_completely(
    node: FileNode, program: tuple[str, ...], answer: Finished
) -> None:
    node.answers = {program: answer}
    observer = Observer([node])
    for _ in range(3):  # the first reading shows how many nodes there are
        views, errors = await observer.gather()
        assert (len(views["node1"].monitor.nodes), errors) == (NODES, {})
    assert (programs(node).count(program), programs(node).count(MONITOR)) == (1, 3)


@pytest.mark.slow
async def test_crm_mon_runs_again_for_the_same_version_only_after_some_time(
    node: FileNode, monkeypatch: pytest.MonkeyPatch
) -> None:
    large, stamp = LargeCluster(NODES), read_stamp((await node.run(STAMP, 1)).out)
    monkeypatch.setattr(large_clusters, "MONITOR_VALID_SECONDS", math.inf)
    monkeypatch.setattr(large_clusters, "VALID_SECONDS", math.inf)
    await large.read(node, stamp)
    history = recordings.text("host-crashed-fenced.stonith_history.xml")
    node.answers, node.sent = {FENCINGS: Finished(0, history, "")}, []
    view = await large.read(node, stamp)
    assert view
    assert [fencing.target for fencing in view[0].fencings] == ["node2"]
    assert programs(node) == [FENCINGS, CLOCK]
    monkeypatch.setattr(large_clusters, "MONITOR_VALID_SECONDS", -1)
    await large.read(node, stamp)
    assert programs(node)[2:] == [FENCINGS, CLOCK, SHORT_MONITOR]


async def test_a_busy_node_is_not_read_completely(node: FileNode) -> None:
    node.answers = {CONFIGURATION: Finished(124, "", "Timer expired")}
    with pytest.raises(ProgramFailed):
        await LargeCluster(NODES).read(node, read_stamp((await node.run(STAMP, 1)).out))


@pytest.mark.slow
async def test_the_records_of_a_connection_to_a_remote_node_are_kept(node: FileNode) -> None:
    text = node.file.read_text()
    machine = '<primitive id="vm1" class="ocf" provider="heartbeat" type="VirtualDomain"'
    node.file.write_text(text.replace(machine, '<primitive id="vm1" class="ocf" provider="pacemaker" type="remote"'))
    await assert_same_view(LargeCluster(NODES), node)
    assert [node.stdin.count(f'<lrm_resource id="{name}"') for name in ("vm1", "vm2")] == [NODES, 1]


async def test_a_cluster_with_few_records_is_read_completely(node: FileNode, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(large_clusters, "MIN_RECORDS", 1000)
    large, stamp = LargeCluster(NODES), read_stamp((await node.run(STAMP, 1)).out)
    assert [await large.read(node, stamp), await large.read(node, stamp)] == [None, None]
    assert [argv[:-1] for argv in programs(node)[1:]] == [SHALLOW]


@pytest.mark.slow
@pytest.mark.usefixtures("no_timeouts")
async def test_the_newest_node_answers_for_all_with_the_same_coordinator(node: FileNode) -> None:
    def stamp(updates: int, coordinator: int) -> Finished:
        text = node.file.read_text().partition(">")[0].replace('dc-uuid="1"', f'dc-uuid="{coordinator}"')
        return Finished(0, text.replace('num_updates="5"', f'num_updates="{updates}"') + "/>", "")

    nodes = [FileNode(f"node{number}", {STAMP: stamp(5, 1)}, file=node.file) for number in EVERYWHERE]
    observer = Observer(nodes)
    await observer.gather()
    for found, updates, coordinator in zip(nodes, (1, 2, 3, 5, 4, 3, 2, 1), (1, 1, 1, 1, 1, 1, 1, 8), strict=True):
        found.answers, found.sent = {STAMP: stamp(updates, coordinator)}, []
    views, errors = await observer.gather()
    assert (len(views), errors) == (NODES, {})
    asked = {found.node for found in nodes if FENCINGS in programs(found)}
    assert asked == {"node4", "node8"}


def test_the_fencing_history_is_that_of_crm_mon() -> None:
    fencings = read_fencings(recordings.text("host-crashed-fenced.stonith_history.xml"))
    assert fencings
    assert fencings == read_monitor(recordings.text("host-crashed-fenced.crm_mon.xml")).fencings
