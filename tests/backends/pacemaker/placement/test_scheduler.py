"""Forecasts by Pacemaker's scheduler. The answers are those of a real crm_simulate to the same questions."""

import subprocess
from collections.abc import Sequence
from datetime import UTC, datetime

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.forecasting.drafts import PROGRAM, Draft, draft_commands
from clustermgr.backends.pacemaker.forecasting.own_commands import MoveLive
from clustermgr.backends.pacemaker.forecasting.scheduler import read_plan
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput, parse_xml
from clusters.contract.backend import Answer, Question, Refused, Unreachable
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import (
    Command,
    EvictNode,
    FenceNode,
    InjectFault,
    MaintainNode,
    MoveRole,
    PauseNode,
    ResumeNode,
    StopNode,
    StopRole,
)
from clusters.domain.faults import Fault, FaultType
from clusters.domain.forecast import Forecast, RoleEffect, compare
from clusters.domain.items import Node, Role
from clusters.domain.messages import NOTHING, say
from clusters.domain.observing.move_methods import Method, methods_of
from clusters.domain.states import NodeState
from tests.backends.pacemaker.pacemaker_programs import needs_pacemaker
from tests.backends.pacemaker.recordings import NODES, RecordedNode, recorded_view, script, text
from vms.domain.commands import LiveMigrate
from vms.domain.items import Power, VirtualMachine

LOSE = {node: InjectFault(Fault(FaultType.POWER, node)) for node in ("1", "2")}


def recorded_forecast(recording: str) -> Finished:
    return Finished(0, text(f"healthy.{recording}.crm_simulate.xml"), "")


async def ask(recording: str, *commands: Command) -> tuple[Answer, list[RecordedNode], Pacemaker]:
    """Ask a healthy cluster, whose scheduler answers from the recording."""
    nodes = [RecordedNode(name, script("healthy"), default=recorded_forecast(recording)) for name in NODES]
    backend = Pacemaker(nodes)
    await backend.observe("")
    return await backend.ask(Question("forecast", commands[0], also=commands[1:])), nodes, backend


async def forecast(recording: str, *commands: Command, leaving: Sequence[str] = ()) -> Forecast:
    answer, _, backend = await ask(recording, *commands)
    assert answer.state
    before = (await backend.observe("")).state
    return compare(before, answer.state, methods_of(answer.transitions), leaving, answer.messages)


def outcomes_of(found: Forecast) -> list[tuple[str, RoleEffect, Method, str]]:
    return [(outcome.role, outcome.effect, outcome.method, outcome.target) for outcome in found.outcomes]


async def test_a_drain_live_migrates_to_the_node_that_the_scheduler_chose() -> None:
    found = await forecast("drain-node1", PauseNode("1"), leaving=["1"])
    assert outcomes_of(found) == [("vm1", RoleEffect.MOVES, Method.LIVE, "3")]


async def test_a_lost_node_is_fenced_and_its_machine_starts_elsewhere() -> None:
    found = await forecast("lose-node1", LOSE["1"])
    assert outcomes_of(found) == [("vm1", RoleEffect.MOVES, Method.RESTART, "3")]
    assert [message.code for message in found.findings][:2] == ["forecast-fences", "forecast-nodes-leave"]


async def test_losing_two_of_three_nodes_costs_quorum() -> None:
    found = await forecast("lose-two", *LOSE.values())
    assert "forecast-quorum-lost" in [message.code for message in found.findings]
    assert ("vm3", RoleEffect.STOPS, Method.UNKNOWN, "") in outcomes_of(found)


@pytest.mark.parametrize(("lost", "quorum"), [(["1"], "1"), (["1", "2"], "0")])
def test_the_question_to_the_scheduler_contains_the_quorum(lost: Sequence[str], quorum: str) -> None:
    work = draft_commands(
        text("healthy.cib.xml"), [LOSE[node] for node in lost], recorded_view("healthy"), datetime.now(UTC)
    )
    assert parse_xml(work.text, "cib").get("have-quorum") == quorum


async def test_a_node_is_drained_before_its_cluster_service_stops() -> None:
    answer, _, _ = await ask("stop-node1", StopNode("1"))
    assert answer.state
    node, role = answer.state.find(Node, "1"), answer.state.find(Role, "vm1")
    assert node
    assert role
    assert (node.state, role.owner) == (NodeState.DOWN, "3")


async def test_stopping_a_role_is_forecast_as_a_stop() -> None:
    assert outcomes_of(await forecast("stop-vm1", StopRole("vm1"))) == [("vm1", RoleEffect.STOPS, Method.UNKNOWN, "")]


async def test_the_forecast_of_a_live_migration_names_the_target_node() -> None:
    nodes = [RecordedNode(name, script("healthy"), default=recorded_forecast("move-vm1")) for name in NODES]
    backend = Libvirt(Pacemaker(nodes))
    await backend.observe("")
    answer = await backend.ask(Question("forecast", LiveMigrate("vm1", "2")))
    assert answer.state
    machine = answer.state.find(VirtualMachine, "vm1")
    assert machine
    assert (machine.owner, machine.power) == ("2", Power.RUNNING)


def lost_in(question: str) -> list[str]:
    """Names of the nodes that are no members in the configuration that the scheduler is given."""
    states = parse_xml(question, "cib").iterfind("status/node_state")
    return [state.get("uname", "") for state in states if state.get("in_ccm") == "false"]


class Forecaster(RecordedNode):
    """A node whose scheduler answers for the pause of node1, and for the loss of one more node."""

    fails = False

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        if not stdin or not (lost := lost_in(stdin)):
            return await super().run(argv, deadline_s, stdin)
        return Finished(1, "", "no such node") if self.fails else recorded_forecast(f"drain-node1-lose-{lost[0]}")


async def test_the_loss_of_each_other_node_is_calculated_after_the_forecast() -> None:
    nodes = [Forecaster(name, script("healthy"), default=recorded_forecast("drain-node1")) for name in NODES]
    backend = Pacemaker(nodes)
    await backend.observe("")
    answer = await backend.ask(Question("forecast", PauseNode("1")))
    assert answer.messages == ()
    assert answer.next_loss
    assert await answer.next_loss() == say("forecast-next-failure-fits")


async def test_another_loss_is_unknown_if_the_scheduler_fails() -> None:
    nodes = [Forecaster(name, script("healthy"), default=recorded_forecast("drain-node1")) for name in NODES]
    for node in nodes:
        node.fails = True
    backend = Pacemaker(nodes)
    await backend.observe("")
    answer = await backend.ask(Question("forecast", PauseNode("1")))
    assert answer.state
    assert answer.next_loss
    assert await answer.next_loss() == NOTHING


async def test_a_forecast_changes_nothing() -> None:
    _, nodes, _ = await ask("drain-node1", PauseNode("1"))
    assert [argv for node in nodes for argv in node.changes()] == []


async def test_a_command_without_a_forecast_says_so() -> None:
    answer, _, _ = await ask("drain-node1", EvictNode("1"))
    assert (answer.state, answer.messages[0].code) == (None, "scheduler-cannot-simulate")


async def test_a_forecast_for_a_missing_node_says_so() -> None:
    answer, _, _ = await ask("drain-node1", PauseNode("'] | //*"))
    assert answer.messages[0].code == "no-such-node"


async def test_truncated_output_of_the_scheduler_gives_an_error() -> None:
    whole = recorded_forecast("drain-node1").out
    nodes = [RecordedNode(name, script("healthy"), default=Finished(0, whole[: len(whole) // 2], "")) for name in NODES]
    backend = Pacemaker(nodes)
    await backend.observe("")
    answer = await backend.ask(Question("forecast", PauseNode("1")))
    assert (answer.state, answer.messages[0].code) == (None, "answer-unreadable")


async def test_a_failed_forecast_contains_the_error_of_the_scheduler() -> None:
    nodes = [RecordedNode(name, script("healthy"), default=Finished(1, "", "invalid input\n")) for name in NODES]
    backend = Pacemaker(nodes)
    await backend.observe("")
    with pytest.raises(Refused) as caught:
        await backend.ask(Question("forecast", PauseNode("1")))
    assert "invalid input" in dict(caught.value.message.params)["reason"]


async def test_a_partition_without_quorum_gives_no_forecast() -> None:
    backend = Pacemaker([RecordedNode("node3", script("partitioned-minority"))])
    await backend.observe("")
    with pytest.raises(Unreachable):
        await backend.ask(Question("forecast", PauseNode("1")))


def test_the_question_contains_only_the_requested_changes() -> None:
    view = recorded_view("standby")
    assert view.monitor.at
    work = draft_commands(text("standby.cib.xml"), [ResumeNode("1"), MoveRole("vm2", "3")], view, view.monitor.at)
    before, after = (parse_xml(cib, "cib") for cib in (text("standby.cib.xml"), work.text))
    standby = "configuration/nodes/node[@id='1']/instance_attributes/nvpair[@name='standby']"
    assert before.find(standby) is not None
    assert after.find(standby) is None
    added = {element.get("id") for element in after.iter()} - {element.get("id") for element in before.iter()}
    assert all(name and name.startswith("console-") for name in added)


@pytest.mark.parametrize("cut", [0, 100, 1500, 4000])
def test_a_truncated_forecast_is_an_error(cut: int) -> None:
    with pytest.raises(UnreadableOutput):
        read_plan(recorded_forecast("lose-node1").out[:cut])


def drafted(command: Command) -> Draft:
    """The question about the healthy cluster."""
    view = recorded_view("healthy")
    assert view.monitor.at
    return draft_commands(text("healthy.cib.xml"), [command], view, view.monitor.at)


def test_the_question_says_whether_a_move_is_live() -> None:
    forbidden = "configuration/resources/primitive[@id='vm1']/meta_attributes/nvpair[@value='false']"
    assert drafted(MoveRole("vm1", "2")).top.find(forbidden) is not None
    assert drafted(MoveLive("vm1", "2")).top.find(forbidden) is None


def test_fencing_is_forecast_as_the_loss_of_the_node() -> None:
    assert lost_in(drafted(FenceNode("2")).text) == ["node2"]


@needs_pacemaker
def test_a_lost_node_gives_the_same_forecast_as_the_node_fail_option() -> None:
    work = drafted(FenceNode("2"))
    ours = subprocess.run(PROGRAM, input=work.text, capture_output=True, text=True, check=True, timeout=30).stdout
    cib, argv = text("healthy.cib.xml"), (*PROGRAM, "--node-fail=node2")
    theirs = subprocess.run(argv, input=cib, capture_output=True, text=True, check=True, timeout=30).stdout
    assert [read_plan(ours).operations, read_plan(ours).fencings] == [
        read_plan(theirs).operations,
        read_plan(theirs).fencings,
    ]
    assert read_plan(ours).fencings


def test_maintenance_is_forecast_with_its_node_attribute() -> None:
    kept = drafted(MaintainNode("1", on=True)).top.find(
        "configuration/nodes/node[@id='1']//nvpair[@name='maintenance']"
    )
    assert kept is not None
    assert kept.get("value") == "true"
