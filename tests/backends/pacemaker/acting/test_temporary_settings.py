"""Settings that an action changes temporarily: how they are written, recognized and removed."""

import asyncio
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime

import pytest

from clustermgr.backends.pacemaker.acting.move_results import find_unit
from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.parsing.cib import Cib, read_cib
from clustermgr.backends.pacemaker.parsing.document import Element, parse_xml
from clustermgr.backends.pacemaker.state import overrides
from clustermgr.backends.pacemaker.state.moves import MoveConstraint, MoveKind, read_moves
from clustermgr.backends.pacemaker.state.overrides import Override
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import PauseNode, StopRole
from clusters.domain.operations import Phase
from tests.backends.pacemaker.recordings import KEY, NODES, RecordedNode, recorded_view, script, text
from tests.backends.pacemaker.test_backend import changes, cluster

NOON = datetime(2026, 11, 22, 12, tzinfo=UTC)
SAVE = {"offline-action": "save"}


def written_change(wanted: Override, cib: Cib, label: str = "console-quick-to-op-1") -> Element:
    """Return the XML of a change, as cibadmin receives it."""
    return parse_xml(overrides.create([(label, [wanted], NOON, None)], cib)[-1], "configuration")


def overrides_for_move(kind: MoveKind, role: str, stopping: Mapping[str, str]) -> tuple[Override, ...]:
    view = recorded_view("healthy")
    unit = find_unit(view, role)
    assert unit
    return overrides.of_move(MoveConstraint("op-1", role, "node2", kind, until=NOON), unit, view.cib, stopping)


def test_a_live_migration_changes_nothing_but_its_constraint() -> None:
    assert not overrides_for_move(MoveKind.LIVE, "vm1", {})


def test_a_quick_migration_disables_migration_and_saves_at_the_stop() -> None:
    assert overrides_for_move(MoveKind.QUICK, "vm1", SAVE) == (Override("vm1", {"allow-migrate": "false"}, SAVE),)


def test_the_stop_operation_of_the_resource_is_extended() -> None:
    change = written_change(Override("vm1", stop=SAVE), recorded_view("healthy").cib)
    operation = change.find("resources/primitive[@id='vm1']/operations/op")
    assert operation is not None
    assert (operation.get("id"), operation.get("name")) == ("vm1-stop", None)


def test_a_resource_without_a_stop_operation_gets_a_temporary_one() -> None:
    cib = read_cib(text("healthy.cib.xml").replace('name="stop"', 'name="notify"'))
    operation = written_change(Override("vm1", stop=SAVE), cib).find("resources/primitive/operations/op")
    assert operation is not None
    assert (operation.get("id"), operation.get("name")) == ("console-quick-to-op-1--op-0", "stop")


def test_a_member_of_a_group_is_changed_inside_its_group() -> None:
    change = written_change(Override("web-ip", {"a": "b"}), recorded_view("groups-and-clones").cib)
    assert change.find("resources/group[@id='web']/primitive[@id='web-ip']/meta_attributes") is not None


@pytest.mark.parametrize("label", ["console-quick-to-op-1", "console-move-from-op-1", "console-off-at-op-1"])
def test_temporary_settings_are_recognized(label: str) -> None:
    assert overrides.labels(with_override(label)) == {label: "op-1"}


def test_a_temporary_setting_is_not_shown_as_a_setting() -> None:
    assert with_override("console-move-to-op-1").meta("vm1", "allow-migrate") == "true"


def with_override(label: str) -> Cib:
    """Return the healthy configuration with a temporary setting that has this label."""
    pair = '<nvpair id="x" name="allow-migrate" value="false"/>'
    leftover = f'<meta_attributes id="{label}--meta-0">{pair}</meta_attributes><meta_attributes id="vm1-'
    return read_cib(text("healthy.cib.xml").replace('<meta_attributes id="vm1-', leftover, 1))


@pytest.mark.parametrize(("own", "removed"), [("dead", True), ("op-other-", False)], ids=["ours", "another's"])
async def test_temporary_settings_are_removed_after_some_observations(own: str, removed: bool) -> None:
    _, nodes = cluster("healthy")
    backend, label = Pacemaker(nodes, own=own), "console-off-at-dead"
    leftover = f'<meta_attributes id="{label}--stop-0"/><meta_attributes id="vm1-'
    for _ in range(8):
        await observe_with(nodes, leftover)
        await backend.observe("")
    assert changes(nodes)[:1] == ([overrides.delete(label)] if removed else [])


async def test_a_stop_does_not_use_temporary_settings_of_an_earlier_one() -> None:
    _, nodes = cluster("healthy")
    backend, label = Pacemaker(nodes, own="op"), "console-off-at-op-earlier"
    await observe_with(nodes, f'<meta_attributes id="{label}--stop-0"/><meta_attributes id="vm1-')
    await backend.observe("")
    await backend.submit("op-later", StopRole("vm2"))
    assert changes(nodes)[0] == overrides.delete(label)


async def test_settings_that_are_being_written_are_not_removed() -> None:
    gate = asyncio.Event()
    nodes: list[RecordedNode] = [SlowNode(node, gate) for node in NODES]
    backend, label = Pacemaker(nodes, own="op"), "console-off-at-op-now"
    await backend.observe("")
    stopping = asyncio.create_task(backend.stop_role("op-now", "vm1", {"offline-action": "turnoff"}))
    for _ in range(8):
        await observe_with(nodes, f'<meta_attributes id="{label}--stop-0"/><meta_attributes id="vm1-')
        await backend.observe("")
    gate.set()
    await stopping
    assert overrides.delete(label) not in changes(nodes)
    assert any("--parameter-value=Stopped" in argv for argv in changes(nodes))


class SlowNode(RecordedNode):
    """A node on which the second program of a stop hangs until `gate` is set."""

    def __init__(self, node: str, gate: asyncio.Event) -> None:
        super().__init__(node, script("healthy"))
        self.gate = gate

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        if any("target-role" in word for word in argv):
            await self.gate.wait()
        return await super().run(argv, deadline_s, stdin)


async def test_a_drain_after_a_quick_migration_is_live() -> None:
    backend, nodes = cluster("move-arrived")
    assert (await backend.observe("")).tasks[KEY].phase is Phase.SUCCEEDED
    (move,) = read_moves(recorded_view("move-arrived").cib)
    (owner,) = (node.id for node in recorded_view("move-arrived").monitor.nodes if node.name == move.node)
    await backend.submit("pause", PauseNode(owner))
    assert changes(nodes)[0] == overrides.delete(move.id)


async def observe_with(nodes: list[RecordedNode], leftover: str) -> None:
    """Observe the healthy cluster with these settings left behind."""
    for node in nodes:
        answers = {**node.answers}
        for question, answer in answers.items():
            if question[0] == "cibadmin" and "console-off" not in answer.out:
                changed = answer.out.replace('<meta_attributes id="vm1-', leftover, 1)
                answers[question] = type(answer)(answer.code, changed, answer.err)
        node.answers = answers
