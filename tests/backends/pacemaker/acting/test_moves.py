"""Moves: the constraint that is written, how it is found again, and when a move has ended."""

from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.backends.pacemaker.acting.commands import create_moves, move_refusal, withdraw_move
from clustermgr.backends.pacemaker.acting.move_results import is_delayed, move_task
from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.parsing.cib import ResourceOperation, read_cib
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.moves import (
    EXPIRES_AFTER,
    MoveConstraint,
    MoveKind,
    failback_key,
    is_console_move,
    read_moves,
)
from clustermgr.backends.pacemaker.state.overrides import delete
from clustermgr.backends.pacemaker.supervision import migration_block
from clusters.contract.backend import Refused
from clusters.domain.commands import MoveRole, PauseNode, ResumeNode, StartRole, StopNode
from clusters.domain.operations import Phase, Task
from tests.backends.pacemaker.recordings import KEY, NODES, RecordedNode, recorded_view, script, text

NOON = datetime(2026, 11, 22, 12, tzinfo=UTC)


def move_result(name: str) -> Task:
    """Return the result of the recorded move."""
    view = recorded_view(name)
    assert view.monitor.at
    return move_task(read_moves(view.cib)[0], view, view.monitor.at)


def earlier_move(
    name: str, node: str, role: str, before: timedelta, kind: MoveKind = MoveKind.LIVE
) -> tuple[MoveConstraint, View, datetime]:
    """Return a move that was requested some time before the recording."""
    view = recorded_view(name)
    now = view.monitor.at
    assert now
    return MoveConstraint("k", role, node, kind, until=now - before + EXPIRES_AFTER), view, now


def cib_with(move: MoveConstraint) -> str:
    return text("healthy.cib.xml").replace("</constraints>", move.xml() + "</constraints>")


@pytest.mark.parametrize("kind", list(MoveKind))
@pytest.mark.parametrize("away", [True, False])
@pytest.mark.parametrize("withdrawn", [True, False])
def test_a_move_is_read_back_from_its_constraint(kind: MoveKind, away: bool, withdrawn: bool) -> None:
    move = MoveConstraint("0f8a-1", "vm1", "node2", kind, away, NOON, withdrawn)
    assert read_moves(read_cib(cib_with(move))) == (move,)


def test_names_are_escaped_in_the_constraint() -> None:
    move = MoveConstraint("k", 'vm"><evil a="', "node&'<2", MoveKind.LIVE, until=NOON)
    assert read_moves(read_cib(cib_with(move))) == (move,)


def test_only_constraints_with_the_label_of_the_console_are_moves() -> None:
    assert is_console_move("console-live-to-abc")
    assert not [
        identity
        for identity in ("cli-prefer-vm1", "vm1-prefers", "console-live-to-", "x-console-live-to-a")
        if is_console_move(identity)
    ]


def test_names_are_arguments_and_never_shell_text() -> None:
    move = MoveConstraint("k", "$(reboot)", "node2", MoveKind.LIVE, until=NOON)
    for argv in (create_moves([(move, ())], recorded_view("healthy").cib), withdraw_move(move)):
        assert argv[0] == "cibadmin"
        assert argv[-1].startswith("<rsc_location")
    assert delete(move.id)[-2:-1] == ("--xpath",)


@pytest.mark.parametrize(
    ("name", "phase"),
    [
        ("move-under-way", Phase.RUNNING),
        ("move-hand-over-migrating", Phase.RUNNING),
        ("move-hand-over-stopping", Phase.RUNNING),
        ("move-arrived", Phase.SUCCEEDED),
    ],
)
def test_the_result_of_a_migration_is_recognized(name: str, phase: Phase) -> None:
    assert move_result(name).phase is phase


def test_a_blocked_migration_names_the_node_where_the_machine_runs() -> None:
    task = move_task(*earlier_move("migration-failed-blocked", "node2", "vm1", timedelta(seconds=10)))
    assert (task.phase, task.message.code) == (Phase.FAILED, "live-migration-failed-blocked")
    assert dict(task.message.params)["node"] == "node1"


def test_a_failed_migration_says_that_the_machine_was_restarted() -> None:
    task = move_task(*earlier_move("migration-failed-default", "node1", "vm3", timedelta(seconds=10)))
    assert (task.phase, task.message.code) == (Phase.FAILED, "live-migration-failed-recovered")


def test_of_several_failures_of_a_move_the_first_is_shown() -> None:
    move, view, now = earlier_move("healthy", "node2", "vm1", timedelta(minutes=1), MoveKind.MOVE)
    # Each node counts its calls separately.
    failures = [
        ResourceOperation("vm1", node, "start", 1, call, now - timedelta(seconds=ago))
        for node, call, ago in (("node3", 7, 10), ("node2", 90, 20), ("node2", 91, 20), ("node1", 8, 5))
    ]
    view = replace(view, cib=replace(view.cib, operations={"vm1": tuple(failures)}))
    message = move_task(move, view, now).message
    assert (message.code, dict(message.params)["node"]) == ("move-failed", "node2")


def test_failures_before_the_move_are_ignored() -> None:
    move, view, now = earlier_move("migration-failed-default", "node1", "vm3", timedelta(seconds=0))
    later = replace(move, until=now + EXPIRES_AFTER + timedelta(minutes=5))
    assert move_task(later, view, now).phase is Phase.RUNNING


def test_a_role_that_was_restarted_on_the_target_was_not_live_migrated() -> None:
    task = move_task(*earlier_move("host-crashed-fenced", "node3", "vm2", timedelta(minutes=1)))
    assert (task.phase, task.message.code) == (Phase.FAILED, "moved-by-restart")
    assert (
        move_task(*earlier_move("host-crashed-fenced", "node3", "vm2", timedelta(minutes=1), MoveKind.MOVE)).phase
        is Phase.SUCCEEDED
    )


def test_a_move_fails_if_its_target_fails_before_it_begins() -> None:
    task = move_task(*earlier_move("host-crashed-fenced", "node2", "vm1", timedelta(seconds=5)))
    assert (task.phase, task.message.code) == (Phase.FAILED, "target-not-available")


def test_a_failback_waits_until_the_node_is_resumed() -> None:
    move, view, now = earlier_move("standby", "node1", "vm2", timedelta(seconds=1))
    assert move_task(move, view, now).phase is Phase.FAILED
    assert move_task(replace(move, key=failback_key(0, "k")), view, now).phase is Phase.RUNNING


def test_a_move_fails_if_its_role_was_removed() -> None:
    assert move_task(*earlier_move("healthy", "node2", "ghost", timedelta())).message.code == "role-gone"


def test_a_move_expires_with_its_constraint() -> None:
    move, view, now = earlier_move("healthy", "node2", "vm1", timedelta())
    assert move_task(move, view, now + EXPIRES_AFTER).message.code == "move-not-performed"


def test_a_migration_warns_if_its_failure_would_restart_the_machine() -> None:
    assert (
        move_task(*earlier_move("healthy", "node1", "vm3", timedelta())).message.code == "failed-migration-would-reboot"
    )
    assert not move_task(*earlier_move("healthy", "node2", "vm1", timedelta())).message


@pytest.mark.parametrize(("by_rule", "warned"), [(frozenset(), False), (frozenset({"on-fail"}), True)])
def test_default_operation_settings_can_prevent_the_restart(by_rule: frozenset[str], warned: bool) -> None:
    move, view, now = earlier_move("healthy", "node1", "vm3", timedelta())
    cib = replace(view.cib, op_defaults={"on-fail": "block"}, op_defaults_by_rule=by_rule)
    assert bool(move_task(move, replace(view, cib=cib), now).message) is warned


def test_a_move_that_is_withdrawn_before_it_began_is_cancelled() -> None:
    move, view, now = earlier_move("healthy", "node2", "vm1", timedelta(seconds=9))
    assert move_task(replace(move, withdrawn=True), view, now).phase is Phase.CANCELLED


def test_a_move_is_delayed_only_after_pacemaker_had_time_to_begin() -> None:
    assert is_delayed(*earlier_move("healthy", "node2", "vm1", timedelta(seconds=9)))
    assert not is_delayed(*earlier_move("healthy", "node2", "vm1", timedelta(seconds=1)))
    assert not is_delayed(*earlier_move("move-under-way", "node1", "big", timedelta(seconds=9)))


# moves that are requested from the backend


def cluster(name: str) -> tuple[Pacemaker, list[RecordedNode]]:
    nodes = [RecordedNode(node, script(name)) for node in NODES]
    return Pacemaker(nodes), nodes


def replay(nodes: list[RecordedNode], name: str, change: Callable[[str], str] = str) -> None:
    for node in nodes:
        changed = {argv: replace(answer, out=change(answer.out)) for argv, answer in script(name).items()}
        node.answers = changed


def change_programs(nodes: list[RecordedNode]) -> list[tuple[str, ...]]:
    return [argv[:2] for node in nodes for argv in node.changes()]


async def test_a_live_migration_is_one_constraint_with_the_key_of_its_operation() -> None:
    backend, nodes = cluster("healthy")
    await backend.observe("")
    await backend.move_role("op-1", "vm1", "2", MoveKind.LIVE)
    (argv,) = [argv for node in nodes for argv in node.changes()]
    assert argv[:2] == ("cibadmin", "--create")
    assert 'id="console-live-to-op-1" rsc="vm1"' in argv[-1]


async def test_a_move_to_the_best_node_is_a_ban_of_the_current_one() -> None:
    backend, nodes = cluster("healthy")
    for node in nodes:
        node.default = replace(node.default, out=text("healthy.drain-node1.crm_simulate.xml"))
    await backend.observe("")
    await backend.move_role("op-1", "vm1", "", MoveKind.LIVE)
    (argv,) = [argv for node in nodes for argv in node.changes()]
    assert 'id="console-live-from-op-1"' in argv[-1]
    assert 'score="-INFINITY"' in argv[-1]
    assert 'value="node1"' in argv[-1]


async def test_a_restarted_console_continues_a_move_that_is_in_progress() -> None:
    backend, nodes = cluster("move-under-way")
    assert (await backend.observe("")).tasks[KEY].phase is Phase.RUNNING
    await backend.move_role(KEY, "big", "1", MoveKind.LIVE)
    assert change_programs(nodes) == []


async def test_a_constraint_that_exists_already_is_no_error(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(migration_block, "is_useful", lambda view: False)  # these nodes give all programs one answer
    backend, nodes = cluster("healthy")
    await backend.observe("")
    for node in nodes:
        node.default = replace(node.default, code=108, err="File exists")
    await backend.move_role("op-1", "vm1", "2", MoveKind.LIVE)
    assert change_programs(nodes) == [("cibadmin", "--create")]


async def test_the_constraint_of_a_move_is_removed_some_time_after_its_end(monkeypatch: pytest.MonkeyPatch) -> None:
    backend, nodes = cluster("move-arrived")
    assert (await backend.observe("")).tasks[KEY].phase is Phase.SUCCEEDED
    assert change_programs(nodes) == []
    monkeypatch.setattr("clustermgr.backends.pacemaker.backend.KEEP_ENDED_SECONDS", 0.0)
    backend, nodes = cluster("move-arrived")
    await backend.observe("")
    assert (await backend.observe("")).tasks[KEY].phase is Phase.SUCCEEDED
    assert ("cibadmin", "--delete-all") in change_programs(nodes)


@pytest.mark.parametrize(("own", "removed"), [("5f0c", True), ("op-other-", False)], ids=["ours", "another's"])
async def test_constraints_of_another_console_are_never_removed(
    monkeypatch: pytest.MonkeyPatch, own: str, removed: bool
) -> None:
    monkeypatch.setattr("clustermgr.backends.pacemaker.backend.KEEP_ENDED_SECONDS", 0.0)
    _, nodes = cluster("move-arrived")
    backend = Pacemaker(nodes, own=own)
    for _ in range(2):
        assert (await backend.observe("")).tasks[KEY].phase is Phase.SUCCEEDED
    assert (("cibadmin", "--delete-all") in change_programs(nodes)) is removed


async def test_a_role_that_another_console_moves_cannot_be_moved() -> None:
    _, nodes = cluster("move-arrived")
    backend = Pacemaker(nodes, own="op-other-")
    await backend.observe("")
    with pytest.raises(Refused) as caught:
        await backend.move_role("op-other-1", "big", "3", MoveKind.LIVE)
    assert caught.value.message.code == "role-is-moving"
    assert backend.cancel_refusal("big").code == "move-not-from-console"
    assert change_programs(nodes) == []


async def test_no_constraint_is_removed_during_a_migration(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("clustermgr.backends.pacemaker.backend.KEEP_ENDED_SECONDS", 0.0)
    backend, nodes = cluster("move-arrived")
    other = 'id="vm2" resource_agent="ocf:lab:VirtualMachine" role='
    for node in nodes:
        node.answers = {
            argv: replace(answer, out=answer.out.replace(f'{other}"Started"', f'{other}"Migrating"'))
            for argv, answer in node.answers.items()
        }
    for _ in range(2):
        assert (await backend.observe("")).tasks[KEY].phase is Phase.SUCCEEDED
    assert change_programs(nodes) == []


async def test_the_result_of_a_move_is_known_after_its_constraint_was_removed() -> None:
    backend, nodes = cluster("move-arrived")
    await backend.observe("")
    replay(nodes, "healthy")
    assert (await backend.observe("")).tasks[KEY].phase is Phase.SUCCEEDED


async def test_a_move_to_the_current_node_succeeds_without_a_change() -> None:
    backend, nodes = cluster("healthy")
    await backend.observe("")
    await backend.move_role("op-1", "vm1", "1", MoveKind.LIVE)
    assert change_programs(nodes) == []
    assert (await backend.observe("")).tasks["op-1"].phase is Phase.SUCCEEDED


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("name", "role", "target", "code"),
    [
        ("healthy", "ghost", "2", "role-unknown"),
        ("healthy", "vm1", "9", "no-such-node"),
        ("healthy", "fence-lab", "2", "fencing-device-stays"),
        ("groups-and-clones", "storage-clone", "2", "runs-on-many-nodes"),
        ("groups-and-clones", "web", "1", "migration-not-allowed"),
        ("vm-stopped", "vm1", "2", "role-not-running"),
        ("migrating", "vm2", "1", "role-is-moving"),
        ("migration-failed-blocked", "vm1", "2", "resource-blocked-now"),
        ("migration-failed-default", "vm3", "2", "move-constraint-left"),
        ("orphan-unmanaged-maintenance", "vm3", "2", "resource-unmanaged"),
        ("orphan-unmanaged-maintenance", "vm1", "3", "target-not-available"),
        ("standby", "vm2", "1", "target-not-available"),
        ("host-crashed-fenced", "vm1", "2", "target-not-available"),
        ("move-under-way", "big", "3", "role-is-moving"),
    ],
)
async def test_an_impossible_move_is_refused_with_a_reason(name: str, role: str, target: str, code: str) -> None:
    backend, nodes = cluster(name)
    await backend.observe("")
    with pytest.raises(Refused) as caught:
        await backend.move_role("op-1", role, target, MoveKind.LIVE)
    assert caught.value.message.code == code
    assert change_programs(nodes) == []


@pytest.mark.parametrize("value", ["Y", "on", "TRUE"])
def test_every_spelling_that_allows_migration_is_read(value: str) -> None:
    allowed = text("healthy.cib.xml").replace(
        'name="allow-migrate" value="true"', f'name="allow-migrate" value="{value}"'
    )
    assert not move_refusal("vm1", replace(recorded_view("healthy"), cib=read_cib(allowed)), live=True)


async def test_a_delayed_move_can_be_cancelled() -> None:
    backend, nodes = cluster("healthy")
    view = recorded_view("healthy")
    assert view.monitor.at
    waiting = MoveConstraint(
        "op-1", "vm1", "node2", MoveKind.LIVE, until=view.monitor.at - timedelta(seconds=30) + EXPIRES_AFTER
    )
    replay(nodes, "healthy", lambda out: out.replace("</constraints>", waiting.xml() + "</constraints>"))
    await backend.observe("")
    await backend.cancel("op-1")
    await backend.observe("")
    assert change_programs(nodes) == [("cibadmin", "--modify")]


async def test_the_constraint_of_a_failed_move_is_removed_before_its_failure() -> None:
    """Otherwise Pacemaker would migrate the machine again."""
    backend, nodes = cluster("migration-failed-blocked")
    view = recorded_view("migration-failed-blocked")
    assert view.monitor.at
    failed = MoveConstraint(
        "op-1", "vm1", "node2", MoveKind.LIVE, until=view.monitor.at - timedelta(seconds=10) + EXPIRES_AFTER
    )
    replay(
        nodes, "migration-failed-blocked", lambda out: out.replace("</constraints>", failed.xml() + "</constraints>")
    )
    assert (await backend.observe("")).tasks["op-1"].phase is Phase.FAILED
    for node in nodes:
        node.calls.clear()  # the console's own clean-up, which has no effect on a recording
    await backend.submit("op-2", StartRole("vm1"))
    assert [argv[1] for node in nodes for argv in node.changes()] == [
        "--delete-all",
        "--refresh",  # the target has the record of an earlier migration
        "--refresh",
        "--cleanup",
        "--resource=vm1",
    ]


@pytest.mark.parametrize("command", [MoveRole("vm1", "2"), PauseNode("1"), ResumeNode("1"), StopNode("1")], ids=str)
async def test_the_block_is_written_before_a_change_that_can_migrate_machines(command) -> None:
    backend, nodes = cluster("healthy")
    await backend.observe("")
    await backend.submit("op-1", command)
    first, *rest = [argv for node in nodes for argv in node.calls if argv[0] in ("cibadmin", "crm_attribute")]
    assert 'name="on-fail" value="block"' in first[-1]
    assert rest
