"""Roles leave a node before it goes into standby or stops. Those that cannot leave keep running there."""

from collections.abc import Sequence
from pathlib import Path
from xml.etree.ElementTree import tostring

import pytest

from clustermgr.backends.pacemaker.acting.emptying import next_step
from clustermgr.backends.pacemaker.acting.patch_commands import PatchCommands
from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.observing.queries import CIB, MONITOR
from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clustermgr.backends.pacemaker.parsing.node_bans import NodeBan, Purpose
from clustermgr.backends.pacemaker.state import emptying
from clusters.contract.backend import Question, Refused
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import Failback, PatchNode, PauseNode, ResumeNode, StartRole, StopNode
from clusters.domain.forecast import RoleEffect, compare
from clusters.domain.items import Node
from clusters.domain.messages import NOTHING
from clusters.domain.operations import Phase
from clusters.domain.states import DrainState, NodeState
from tests.backends.pacemaker.pacemaker_programs import (
    NODES,
    build_cib,
    cluster_state,
    dummy,
    meta,
    needs_pacemaker,
    read_view,
    run_program,
    scheduler_nodes,
)

pytestmark = needs_pacemaker

PATTERN, WITHOUT_VM1 = "!^(volume-clone)$", "!^(vm1|volume-clone)$"
UNMANAGED = meta("vm1", is_managed="false")
MOUNTED = [("volume", node) for node in NODES]
ON_NODE1 = (("vm1", "node1"), ("vm2", "node1"))
STANDBY = [("crm_attribute", "--node=node1", "--name=standby", "--update=on")]
STOP = [("systemctl", "--no-block", "stop", "pacemaker", "corosync")]


def ban(purpose: Purpose = Purpose.PAUSE, pattern: str = PATTERN, key: str = "k") -> NodeBan:
    return NodeBan(key, "node1", purpose, pattern)


def cib(*running: tuple[str, str], vm1: str = "", bans: Sequence[NodeBan] = (), constraints: str = "", **more) -> str:
    """Return a cluster with two machines and the volume that they use."""
    resources = f'<clone id="volume-clone">{dummy("volume")}</clone>{dummy("vm1", vm1)}{dummy("vm2")}'
    written = "".join(tostring(emptying.constraint(removal), encoding="unicode") for removal in bans)
    return build_cib(resources, constraints + written, running=[*MOUNTED, *running], **more)


def steps(folder: Path, removal: NodeBan, text: str) -> list[tuple[str, ...]]:
    """Return the next programs, without the deletion of the constraint."""
    return [argv for argv in next_step(removal, read_view(text, folder)) if "--delete-all" not in argv]


@pytest.mark.parametrize("present", [(), (ban(),)], ids=["new", "changed"])
def test_a_written_constraint_has_a_new_epoch(tmp_path: Path, present: Sequence[NodeBan]) -> None:
    """The console reads the configuration again only then. Pacemaker 2.1.5 gives none to a new element that is passed
    without its section."""
    changed = ban(pattern=WITHOUT_VM1)
    run_program(cib(bans=present), tmp_path, *emptying.write(changed))
    written = read_cib((tmp_path / "cib.xml").read_text())
    assert (written.version, written.node_bans) == ((0, 2, 0), (changed,))


@pytest.mark.slow
@pytest.mark.parametrize(("purpose", "programs"), [(Purpose.PAUSE, STANDBY), (Purpose.STOP, STOP)])
def test_a_node_is_paused_or_stopped_when_its_roles_have_left(
    tmp_path: Path, purpose: Purpose, programs: list[tuple[str, ...]]
) -> None:
    removal = ban(purpose)
    assert steps(tmp_path, removal, cib(*ON_NODE1, bans=[removal])) == []
    assert steps(tmp_path, removal, cib(("vm1", "node2"), ("vm2", "node1"), bans=[removal])) == []
    assert steps(tmp_path, removal, cib(("vm1", "node2"), ("vm2", "node3"), bans=[removal])) == programs


@pytest.mark.parametrize("purpose", Purpose)
def test_a_node_stays_in_service_for_a_role_that_cannot_leave(tmp_path: Path, purpose: Purpose) -> None:
    removal = ban(purpose, WITHOUT_VM1)
    assert steps(tmp_path, removal, cib(("vm1", "node1"), ("vm2", "node2"), vm1=UNMANAGED, bans=[removal])) == []


def test_the_cluster_service_stops_during_maintenance_because_the_volumes_stay_mounted(tmp_path: Path) -> None:
    removal = ban(Purpose.STOP, "!^(vm1|vm2|volume-clone)$")
    assert steps(tmp_path, removal, cib(*ON_NODE1, bans=[removal], options={"maintenance-mode": "true"})) == STOP


def test_a_role_leaves_as_soon_as_it_can(tmp_path: Path) -> None:
    removal = ban(pattern=WITHOUT_VM1)
    (program,) = steps(tmp_path, removal, cib(("vm1", "node1"), bans=[removal]))
    assert program == emptying.write(ban())


def test_the_file_system_of_a_role_that_cannot_leave_stays_with_it(tmp_path: Path) -> None:
    together = '<rsc_colocation id="c" rsc="vm1" with-rsc="vm2" score="INFINITY"/>'
    view = read_view(cib(*ON_NODE1, vm1=UNMANAGED, constraints=together), tmp_path)
    assert emptying.plan_ban("k", "1", Purpose.PAUSE, view).pattern == "!^(vm1|vm2|volume-clone)$"


def test_a_node_without_standby_is_paused_for_the_role_that_stays(tmp_path: Path) -> None:
    removal = ban(pattern=WITHOUT_VM1)
    for running, drain, code in (
        (ON_NODE1, DrainState.DRAINING, ""),
        ((("vm1", "node1"), ("vm2", "node2")), DrainState.FAILED, "drain-held"),
    ):
        node = cluster_state(cib(*running, vm1=UNMANAGED, bans=[removal]), tmp_path).find(Node, "1")
        assert node
        assert (node.state, node.paused, node.drain, node.information.code) == (NodeState.PAUSED, True, drain, code)


def test_a_stop_that_has_expired_does_not_change_the_node(tmp_path: Path) -> None:
    view = read_view(cib(), tmp_path)
    assert view.monitor.at
    old = NodeBan("k", "node1", Purpose.STOP, PATTERN, view.monitor.at)
    node = cluster_state(cib(bans=[old]), tmp_path).find(Node, "1")
    assert node
    assert (node.state, node.drain) == (NodeState.UP, DrainState.NONE)


async def test_the_forecast_shows_that_the_role_stays_and_its_volume_too(tmp_path: Path) -> None:
    backend = Pacemaker(scheduler_nodes(cib(*ON_NODE1, vm1=UNMANAGED), tmp_path))
    before = (await backend.observe("")).state
    answer = await backend.ask(Question("forecast", PauseNode("1")))
    assert answer.state
    outcomes = {outcome.role: outcome.effect for outcome in compare(before, answer.state, leaving={"1"}).outcomes}
    assert outcomes == {"vm1": RoleEffect.STAYS, "vm2": RoleEffect.MOVES}
    node = answer.state.find(Node, "1")
    assert node
    assert node.paused


class Cluster:
    """A cluster whose state changes between observations."""

    def __init__(self, folder: Path, text: str, own: str = "") -> None:
        self._folder, self.nodes = folder, scheduler_nodes(text, folder)
        self.backend = Pacemaker(self.nodes, own=own)
        self._epoch = 1

    def becomes(self, text: str) -> None:
        self._epoch += 1
        text = text.replace(' epoch="1"', f' epoch="{self._epoch}"')
        monitor = run_program(text, self._folder, *MONITOR)
        for node in self.nodes:
            node.answers = {MONITOR: Finished(0, monitor, ""), CIB: Finished(0, text, "")}

    def programs(self) -> list[tuple[str, tuple[str, ...]]]:
        """Return the programs that change the state of a node, with the node that ran them."""
        changing = [
            (node.node, argv) for node in self.nodes for argv in node.calls if argv[0] in ("crm_attribute", "systemctl")
        ]
        return [node for node in changing if "--name=console-drained" not in node[1]]


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "leaving",
    [{"bans": [ban(Purpose.STOP)]}, {"transient": {"node1": '<nvpair id="s" name="shutdown" value="1700000000"/>'}}],
    ids=["by a console", "by the system"],
)
async def test_no_change_is_sent_through_a_node_that_is_about_to_stop(tmp_path: Path, leaving) -> None:
    cluster = Cluster(tmp_path, cib(), own="own-")
    await cluster.backend.observe("")
    assert cluster.backend.view.node == "node1"
    cluster.becomes(cib(**leaving))
    await cluster.backend.observe("")
    await cluster.backend.submit("own-1", StartRole("vm1"))
    assert [bool(node.changes()) for node in cluster.nodes] == [False, True, False]


async def test_a_restarted_console_completes_its_pause_if_the_operation_is_still_open(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path, cib(bans=[ban(key="own-1")]), own="own-")
    await cluster.backend.observe("")
    assert cluster.programs() == []
    await cluster.backend.submit("own-1", PauseNode("1"))
    await cluster.backend.observe("")
    assert [argv for _, argv in cluster.programs()] == STANDBY


async def test_the_pause_of_another_console_is_left_alone(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path, cib(bans=[ban(key="other-1")]), own="own-")
    await cluster.backend.observe("")
    assert cluster.programs() == []


async def test_a_resume_ends_every_pause(tmp_path: Path) -> None:
    pause = ban(key="other-1")
    cluster = Cluster(tmp_path, cib(("vm1", "node1"), vm1=UNMANAGED, bans=[pause]), own="own-")
    await cluster.backend.observe("")
    await cluster.backend.submit("own-2", ResumeNode("1", Failback.NONE))
    assert emptying.delete(pause) in [argv for node in cluster.nodes for argv in node.changes()]
    assert (await cluster.backend.observe("")).tasks["own-2"].phase is Phase.RUNNING
    cluster.becomes(cib(("vm1", "node1"), vm1=UNMANAGED))
    assert (await cluster.backend.observe("")).tasks["own-2"].phase is Phase.SUCCEEDED


@pytest.mark.slow
async def test_the_cluster_service_is_stopped_on_the_node_itself_when_it_is_empty(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path, cib(("vm1", "node1")))
    await cluster.backend.observe("")
    await cluster.backend.submit("k", StopNode("1"))
    cluster.becomes(cib(("vm1", "node1"), bans=[ban(Purpose.STOP)]))
    await cluster.backend.observe("")
    assert cluster.programs() == []
    cluster.becomes(cib(("vm1", "node2"), bans=[ban(Purpose.STOP)]))
    await cluster.backend.observe("")
    assert cluster.programs() == [("node1", STOP[0])]


@pytest.mark.slow
async def test_the_cluster_service_does_not_stop_if_a_role_becomes_unable_to_leave(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path, cib(("vm1", "node1")))
    await cluster.backend.observe("")
    await cluster.backend.submit("k", StopNode("1"))
    cluster.becomes(cib(("vm1", "node1"), vm1=UNMANAGED, bans=[ban(Purpose.STOP)]))
    task = (await cluster.backend.observe("")).tasks["k"]
    assert (task.phase, task.message.code) == (Phase.FAILED, "service-not-stopped")
    cluster.becomes(cib(("vm1", "node2"), bans=[ban(Purpose.STOP)]))
    await cluster.backend.observe("")
    assert cluster.programs() == []


async def test_the_cluster_service_is_needed_by_a_role_that_cannot_leave(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path, cib(("vm1", "node1"), vm1=UNMANAGED))
    await cluster.backend.observe("")
    with pytest.raises(Refused) as refused:
        await cluster.backend.submit("k", StopNode("1"))
    assert refused.value.message.code == "service-needed"


def test_every_role_is_kept_away_if_there_are_no_clones(tmp_path: Path) -> None:
    view = read_view(build_cib(dummy("web")), tmp_path)
    assert emptying.plan_ban("k", "1", Purpose.PAUSE, view).pattern == ".*"


def test_the_patch_command_does_not_run_while_a_role_cannot_leave(tmp_path: Path) -> None:
    view = read_view(cib(("vm1", "node1"), vm1=UNMANAGED, bans=[ban(pattern=WITHOUT_VM1)]), tmp_path)
    with pytest.raises(Refused) as refused:
        PatchCommands(("patch",), {}).begin(PatchNode("1"), view, NOTHING)
    assert refused.value.message.code == "patch-command-needs-drain"


@pytest.mark.slow
async def test_cancelling_a_drain_lets_roles_return_before_the_node_is_in_standby(tmp_path: Path) -> None:
    cluster = Cluster(tmp_path, cib(*ON_NODE1))
    await cluster.backend.observe("")
    await cluster.backend.submit("k", PauseNode("1"))
    cluster.becomes(cib(("vm1", "node2"), ("vm2", "node1"), bans=[ban()]))
    cluster.backend._queue._now = lambda: float("inf")  # the roles have had time to start moving
    await cluster.backend.observe("")
    await cluster.backend.cancel("k")
    assert emptying.delete(ban()) in [argv for node in cluster.nodes for argv in node.changes()]
    cluster.becomes(cib(("vm1", "node2"), ("vm2", "node1")))
    task = (await cluster.backend.observe("")).tasks["k"]
    assert (task.phase, task.message.code) == (Phase.CANCELLED, "drain-cancelled")
    assert STANDBY[0] not in [argv for _, argv in cluster.programs()]
