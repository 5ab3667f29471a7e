"""Moves that Pacemaker would not carry out are refused before anything is changed; its scheduler is queried first."""

from collections.abc import Sequence
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from clustermgr.backends.pacemaker.acting import move_cancellation, move_results
from clustermgr.backends.pacemaker.acting.stalls import Stalled
from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.state.moves import MoveConstraint, MoveKind
from clusters.contract.ssh.errors import TimedOut
from clusters.contract.ssh.transport import Finished
from clusters.domain.messages import Message, from_parameter
from clusters.domain.operations import Phase, Task
from tests.backends.pacemaker.pacemaker_programs import (
    SchedulerNode,
    build_cib,
    dummy,
    meta,
    needs_pacemaker,
    pairs,
    read_view,
    scheduler_nodes,
)

pytestmark = needs_pacemaker

VM = dummy("vm", meta("vm", allow_migrate="true"))
OTHER = dummy("b")
TOGETHER = '<rsc_colocation id="with" rsc="vm" with-rsc="b" score="INFINITY"/>'
APART = '<rsc_colocation id="never" rsc="vm" with-rsc="b" score="-INFINITY"/>'
AFTER = '<rsc_order id="after" first="b" then="vm"/>'
BY_RULE = (
    '<rsc_location id="big" rsc="vm"><rule id="r" score="-INFINITY">'
    '<expression id="e" attribute="#uname" operation="ne" value="node1"/></rule></rsc_location>'
)
FAILED = {
    f"node{place}": pairs(f"f{place}", {"fail-count-vm#start_0": "INFINITY", "last-failure-vm#start_0": 1})
    for place in (2, 3)
}


def only(role: str, node: str) -> str:
    others = (member for member in ("node1", "node2", "node3") if member != node)
    return "".join(
        f'<rsc_location id="{role}-{other}" rsc="{role}" node="{other}" score="-INFINITY"/>' for other in others
    )


def sized(memory: int, owner: str) -> str:
    return f'<utilization id="{owner}-u">{pairs(f"{owner}-u", {"memory": memory})}</utilization>'


BIG = dummy("vm", meta("vm", allow_migrate="true") + sized(8, "vm"))
ROOM = {"node1": sized(8, "n1"), "node2": sized(4, "n2"), "node3": sized(4, "n3")}
HERE = [("vm", "node1")]


def with_stops_on_other_nodes(cib: str) -> str:
    """Record a stop on the other nodes: crm_mon reports failures only for nodes on which the resource ran."""
    here, mark, elsewhere = cib.partition('<node_state id="2"')
    for old, new in (("vm_monitor_0", "vm_stop_0"), ('"monitor"', '"stop"'), ('"7"', '"0"'), (":7", ":0")):
        elsewhere = elsewhere.replace(old, new)
    return here + mark + elsewhere


FULL = build_cib(BIG, options={"placement-strategy": "utilization"}, nodes=ROOM, running=HERE)
NO_POSSIBLE_NODE = {
    "why-node-failed": with_stops_on_other_nodes(build_cib(VM, transient=FAILED, running=HERE)),
    "why-node-forbidden": build_cib(VM, BY_RULE, running=HERE),
    "why-node-full": FULL,
    "why-together-must": build_cib(VM + OTHER, TOGETHER + only("b", "node1"), running=[*HERE, ("b", "node1")]),
}
OPT_IN = build_cib(
    VM,
    '<rsc_location id="l" rsc="vm" node="node1" score="1"/>',
    options={"symmetric-cluster": "false"},
    running=HERE,
)
CONFLICTING = build_cib(VM + OTHER, APART + only("b", "node2"), running=[*HERE, ("b", "node2")])


async def request_move(
    cib: str, folder: Path, target: str, kind: MoveKind = MoveKind.LIVE
) -> tuple[Task | None, list[str]]:
    """Request a move; return its result and the changes."""
    nodes = scheduler_nodes(cib, folder)
    backend = Pacemaker(nodes)
    await backend.observe("")
    await backend.move_role("op", "vm", target, kind)
    ended = (await backend.observe("")).tasks.get("op")
    return ended, [argv[-1] for node in nodes for argv in node.changes()]


def reason_codes(message: Message) -> set[str]:
    return {reason.code for reason in from_parameter(dict(message.params)["why"])}


@pytest.mark.slow_variants
@pytest.mark.parametrize("reason", NO_POSSIBLE_NODE)
@pytest.mark.parametrize(("target", "code"), [("", "no-better-node"), ("2", "would-not-be-placed-there")])
async def test_a_move_to_a_node_that_pacemaker_excludes_is_refused(
    reason: str, target: str, code: str, tmp_path: Path
) -> None:
    ended, changes = await request_move(NO_POSSIBLE_NODE[reason], tmp_path, target)
    assert ended
    assert (ended.phase, ended.message.code) == (Phase.FAILED, code)
    assert reason_codes(ended.message) == {reason}
    assert not changes


@pytest.mark.slow
async def test_in_an_opt_in_cluster_a_move_allows_its_target_node(tmp_path: Path) -> None:
    ended, changes = await request_move(OPT_IN, tmp_path, "")
    assert ended
    assert reason_codes(ended.message) == {"why-node-not-allowed"}
    assert not changes
    _, changes = await request_move(OPT_IN, tmp_path, "2")
    assert "console-live-to-op" in changes[0]


@pytest.mark.slow
async def test_a_move_to_the_node_of_a_conflicting_role_is_refused(tmp_path: Path) -> None:
    ended, _ = await request_move(CONFLICTING, tmp_path, "2")
    assert ended
    assert reason_codes(ended.message) == {"why-apart-must"}
    assert (await request_move(CONFLICTING, tmp_path, "3"))[1]
    assert (await request_move(CONFLICTING, tmp_path, ""))[1]


@pytest.mark.slow
async def test_a_live_migration_that_would_be_a_restart_is_refused(tmp_path: Path) -> None:
    cib = build_cib(VM + OTHER, TOGETHER + AFTER, running=[*HERE, ("b", "node1")])
    ended, changes = await request_move(cib, tmp_path, "2")
    assert ended
    assert (ended.phase, ended.message.code) == (Phase.FAILED, "would-be-restarted")
    assert not changes
    _, changes = await request_move(cib, tmp_path, "2", MoveKind.MOVE)
    assert "console-move-to-op" in changes[0]


class NodeWithoutScheduler(SchedulerNode):
    """A node whose scheduler does not answer in time."""

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        if argv[0] == "crm_simulate":
            raise TimedOut(self.node)
        return await super().run(argv, deadline_s, stdin)


@pytest.mark.slow_variants
@pytest.mark.parametrize(("target", "code", "change_count"), [("", "best-node-unknown", 0), ("2", "", 1)])
async def test_without_the_scheduler_only_a_move_to_a_chosen_node_is_possible(
    target: str, code: str, change_count: int, tmp_path: Path
) -> None:
    nodes = [
        NodeWithoutScheduler(node.node, node.answers) for node in scheduler_nodes(build_cib(VM, running=HERE), tmp_path)
    ]
    backend = Pacemaker(nodes)
    await backend.observe("")
    await backend.move_role("op", "vm", target, MoveKind.LIVE)
    ended = (await backend.observe("")).tasks.get("op", Task(Phase.RUNNING))
    assert ended.message.code == code
    assert len([argv for node in nodes for argv in node.changes()]) == change_count


@pytest.mark.slow
async def test_of_several_waiting_moves_only_those_without_capacity_are_refused(tmp_path: Path) -> None:
    machines = "".join(dummy(name, sized(4, name)) for name in ("a", "b", "vm"))
    capacity = {"node1": sized(12, "n1"), "node2": sized(8, "n2"), "node3": sized(0, "n3")}
    where = [(name, "node1") for name in ("a", "b", "vm")]
    cib = build_cib(machines, options={"placement-strategy": "utilization"}, nodes=capacity, running=where)
    nodes = scheduler_nodes(cib, tmp_path)
    backend = Pacemaker(nodes)
    await backend.observe("")
    plans = [backend._plan_move(name, name, "2", MoveKind.MOVE, {}) for name in ("a", "b", "vm")]
    await backend._write_moves([plan for plan in plans if plan])
    refused = [key for key, task in (await backend.observe("")).tasks.items() if task.phase is Phase.FAILED]
    assert len(refused) == 1
    (made,) = [argv[-1] for node in nodes for argv in node.changes()]
    assert sum(f"console-move-to-{name}" in made for name in ("a", "b", "vm")) == 2


def results_of_move_away(folder: Path, **facts: Any) -> tuple[Task, Task]:
    """Return the result of a move away from node1, as observed and as shown to users."""
    until = datetime.now(UTC) + timedelta(hours=23)
    move = MoveConstraint("op", "vm", "node1", MoveKind.LIVE, away=True, until=until)
    view = read_view(build_cib(VM, move.xml(), **facts), folder)
    assert view.monitor.at
    return move_results.move_task(move, view, view.monitor.at), move_cancellation.cancellable_task(
        move, False, view, view.monitor.at
    )


def test_a_move_fails_if_pacemaker_stopped_the_role_instead(tmp_path: Path) -> None:
    result, cancellable = results_of_move_away(tmp_path)
    assert isinstance(result, Stalled)
    assert result.message.code == "stopped-instead"
    assert cancellable == Task(Phase.RUNNING)


def test_a_role_that_runs_on_another_node_was_moved(tmp_path: Path) -> None:
    result, _ = results_of_move_away(tmp_path, running=[("vm", "node2")])
    assert result.phase is Phase.SUCCEEDED
