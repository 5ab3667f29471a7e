"""The Pacemaker backend, over nodes that replay recordings of a real cluster."""

import asyncio
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker import backend as module
from clustermgr.backends.pacemaker.acting.operation_tracker import CANNOT_BE_CANCELLED
from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.observing import fan_out, observer
from clustermgr.backends.pacemaker.observing.queries import CIB, MONITOR
from clusters.contract.backend import MAIN_SOURCE, Observation, Question, Refused, Unreachable
from clusters.contract.ssh.errors import NotReached, ServiceStopped
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import EvictNode, MoveRole, PauseNode, ResumeNode, StartRole, StopRole
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.operations import Phase, Task
from clusters.domain.states import NodeState
from tests.backends.pacemaker.recordings import KEY, NODES, RecordedNode, script


def cluster(*names: str) -> tuple[Pacemaker, list[RecordedNode]]:
    """Return three nodes that replay these recordings. A single name is for all nodes."""
    recordings = names if len(names) == 3 else names * 3
    nodes = [RecordedNode(node, script(name)) for node, name in zip(NODES, recordings, strict=True)]
    return Pacemaker(nodes, "lab"), nodes


def replay(nodes: Sequence[RecordedNode], name: str) -> None:
    for node in nodes:
        node.answers = script(name)


def changes(nodes: Sequence[RecordedNode]) -> list[tuple[str, ...]]:
    return [argv for node in nodes for argv in node.changes()]


async def observe_recording(backend: Pacemaker, nodes: Sequence[RecordedNode], name: str) -> Observation:
    replay(nodes, name)
    return await backend.observe("")


async def test_the_view_of_the_majority_is_shown_when_a_node_is_cut_off() -> None:
    backend, _ = cluster("partitioned-unclean-majority", "partitioned-unclean-majority", "partitioned-minority")
    observation = await backend.observe("")
    states = {node.name: node.state for node in observation.state.nodes()}
    assert states == {"node1": NodeState.UP, "node2": NodeState.UP, "node3": NodeState.ISOLATED}
    assert observation.state.cluster.has_quorum is True


async def test_a_newer_configuration_without_quorum_is_not_used() -> None:
    """The recorded minority counts more updates than the majority (88.12 against 88.5), as minorities may."""
    backend, _ = cluster("partitioned-minority", "partitioned-unclean-majority", "partitioned-unclean-majority")
    await backend.observe("")
    assert backend.view
    assert backend.view.node in ("node2", "node3")


async def test_without_quorum_no_role_is_shown_as_running() -> None:
    backend, nodes = cluster("healthy")
    await backend.observe("")
    for node in nodes[:2]:
        node.error = NotReached(node.node, reason="cut")
    nodes[2].answers = script("partitioned-minority")
    observation = await backend.observe("")
    assert observation.state.cluster.has_quorum is False
    assert {role.status for role in observation.state.all(Role)} == {"unknown"}
    assert [source.error.code for source in observation.sources if source.name == MAIN_SOURCE] == [
        "no-view-with-quorum"
    ]


async def test_quorum_is_unknown_while_the_cluster_has_no_coordinator() -> None:
    backend, _ = cluster("no-coordinator", "no-coordinator", "partitioned-minority")
    observation = await backend.observe("")
    assert observation.state.cluster.has_quorum is None
    assert {node.state for node in observation.state.nodes()} == {NodeState.UNKNOWN}
    assert backend.refusal(StopRole, Key("role", "vm1")) == say("no-coordinator-yet", nodes="node1, node2")


async def test_nodes_with_a_coordinator_and_quorum_overrule_the_others() -> None:
    backend, _ = cluster("no-coordinator", "healthy", "healthy")
    observation = await backend.observe("")
    assert observation.state.cluster.has_quorum is True
    assert {node.state for node in observation.state.nodes()} == {NodeState.UP}


async def test_the_state_is_unknown_if_two_partitions_claim_quorum() -> None:
    backend, nodes = cluster("partitioned-unclean-majority", "partitioned-unclean-majority", "partitioned-minority")
    claims = script("partitioned-minority")
    claims[MONITOR] = Finished(0, claims[MONITOR].out.replace('with_quorum="false"', 'with_quorum="true"'), "")
    claims[CIB] = Finished(0, claims[CIB].out.replace('have-quorum="0"', 'have-quorum="1"'), "")
    nodes[2].answers = claims
    observation = await backend.observe("")
    assert observation.state.cluster.has_quorum is None
    assert backend.refusal(StopRole, Key("role", "vm1")).code == "two-views-with-quorum"


async def test_an_older_configuration_is_not_used() -> None:
    backend, nodes = cluster("standby")
    await backend.observe("")
    replay(nodes, "healthy")
    nodes[0].error = nodes[1].error = NotReached("node1", reason="cut")
    observation = await backend.observe("")
    assert next(source.error.code for source in observation.sources) == "view-older-than-seen"


async def test_a_restored_configuration_is_used_once_all_nodes_have_it() -> None:
    backend, nodes = cluster("standby")
    await backend.observe("")
    observation = await observe_recording(backend, nodes, "healthy")
    assert observation.state.cluster.has_quorum is True


async def test_an_unreachable_node_is_an_outdated_source_and_not_down() -> None:
    backend, nodes = cluster("healthy")
    await backend.observe("")
    nodes[2].error = NotReached("node3", reason="no route")
    observation = await backend.observe("")
    assert {node.state for node in observation.state.nodes()} == {NodeState.UP}
    assert {source.name: source.error.code for source in observation.sources}["node3"] == "unreachable"


@pytest.mark.usefixtures("idle_clock")
async def test_a_node_that_hangs_does_not_delay_the_others(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(fan_out, "ANSWER_TIMEOUT_SECONDS", 0.05)
    monkeypatch.setattr(fan_out, "SHORT_TIMEOUT_SECONDS", 0.01)
    backend, nodes = cluster("healthy")
    never_set = asyncio.Event()

    async def hang(argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        await never_set.wait()
        return Finished(0, "", "")

    monkeypatch.setattr(nodes[0], "run", hang)
    observation = await backend.observe("")
    assert {source.name: source.error.code for source in observation.sources}["node1"] == "timed-out"
    assert len(observation.state.nodes()) == 3
    await backend.close()


async def test_a_cluster_without_reachable_nodes_is_unreachable_with_a_reason() -> None:
    backend, nodes = cluster("healthy")
    for node in nodes:
        node.error = ServiceStopped(node.node)
    with pytest.raises(Unreachable) as caught:
        await backend.observe("")
    assert caught.value.message.code == "cluster-service-stopped"


async def test_events_are_reported_once() -> None:
    backend, _ = cluster("vm-failed-1")
    first = await backend.observe("")
    assert {entry.code for entry in first.log} == {1069, 90001, 90002}
    assert (await backend.observe(first.cursor)).log == ()


async def test_events_have_the_same_id_after_a_restart_of_the_console() -> None:
    first = await cluster("vm-failed-1")[0].observe("")
    again = await cluster("vm-failed-1")[0].observe(first.cursor)
    assert {entry.native_id for entry in again.log} >= {entry.native_id for entry in first.log if entry.code == 1069}


async def test_a_finished_migration_names_its_operation() -> None:
    backend, nodes = cluster("move-under-way")
    first = await backend.observe("")
    replay(nodes, "move-arrived")
    observation = await backend.observe(first.cursor)
    moved = [
        (transition.key.id, transition.before, transition.after, transition.cause, transition.operation)
        for transition in observation.transitions
    ]
    assert moved == [("big", "2", "1", "user", KEY)]


async def test_an_unsupported_command_is_refused_with_a_reason() -> None:
    backend, _ = cluster("healthy")
    await backend.observe("")
    assert backend.refusal(EvictNode, Key("node", "1")).code == "not-with-pacemaker"
    assert not backend.refusal(StopRole, Key("role", "vm1"))
    with pytest.raises(Refused):
        await backend.submit("k", EvictNode("1"))


async def test_before_the_first_observation_no_command_is_sent() -> None:
    backend, _ = cluster("healthy")
    assert not backend.refusal(StopRole, Key("role", "vm1"))
    assert backend.refusal(EvictNode, Key("node", "1")).code == "not-with-pacemaker"
    with pytest.raises(Unreachable):
        await backend.submit("k", StopRole("vm1"))


async def test_stopping_a_role_succeeds_when_it_has_stopped() -> None:
    backend, nodes = cluster("healthy")
    await backend.observe("")
    await backend.submit("k", StopRole("vm1"))
    expected = ("crm_resource", "--resource=vm1", "--meta", "--set-parameter=target-role", "--parameter-value=Stopped")
    assert changes(nodes) == [expected]
    assert (await backend.observe("")).tasks == {"k": Task(Phase.RUNNING, against_cancelling=CANNOT_BE_CANCELLED)}
    assert (await observe_recording(backend, nodes, "vm-stopped")).tasks["k"].phase is Phase.SUCCEEDED


async def test_a_command_that_is_submitted_twice_is_sent_once() -> None:
    backend, nodes = cluster("healthy")
    await backend.observe("")
    for _ in range(2):
        await backend.submit("k", StopRole("vm1"))
    assert len(changes(nodes)) == 1


async def test_starting_a_failed_role_cleans_up_its_failures_first() -> None:
    backend, nodes = cluster("vm-start-failed-everywhere")
    await backend.observe("")
    await backend.submit("k", StartRole("vm3"))
    assert [argv[1] for argv in changes(nodes)] == ["--cleanup", "--resource=vm3"]


async def test_pausing_a_node_lets_its_roles_leave_and_ends_in_standby() -> None:
    backend, nodes = cluster("healthy")
    await backend.observe("")
    await backend.submit("k", PauseNode("1"))
    record, ban = changes(nodes)
    assert record == ("crm_attribute", "--node=node1", "--name=console-drained", "--update=vm1")
    assert 'id="console-pause-from-k"' in ban[-1]
    assert (await observe_recording(backend, nodes, "standby")).tasks["k"].phase is Phase.SUCCEEDED


async def test_a_pause_without_a_drain_is_refused() -> None:
    backend, _ = cluster("healthy")
    await backend.observe("")
    with pytest.raises(Refused) as caught:
        await backend.submit("k", PauseNode("1", drain=False))
    assert caught.value.message.code == "pause-always-drains"


async def test_a_resume_lets_running_migrations_finish_first() -> None:
    backend, nodes = cluster("migrating")
    await backend.observe("")
    await backend.submit("k", ResumeNode("2"))
    first, *rest = changes(nodes)
    assert 'id="console-live-to-onward-2-k" rsc="vm2"' in first[-1]
    assert 'value="node1"' in first[-1]
    assert [argv[2] for argv in rest] == ["--name=standby"]


async def test_a_node_is_not_resumed_while_a_migration_has_an_unknown_target() -> None:
    backend, nodes = cluster("migrating")
    for node in nodes:
        answer = node.answers[CIB]
        node.answers = {**node.answers, CIB: replace(answer, out=answer.out.replace("migrate_target", "x"))}
    await backend.observe("")
    assert backend.refusal(ResumeNode, Key("node", "2")) == say("role-is-leaving", role="vm2")
    assert not backend.refusal(ResumeNode, Key("node", "1"))


async def test_resuming_a_node_ends_its_standby_as_the_last_change() -> None:
    """Roles start to migrate as soon as the standby ends."""
    backend, nodes = cluster("standby")
    await backend.observe("")
    await backend.submit("k", ResumeNode("1"))
    assert changes(nodes) == [
        ("crm_attribute", "--node=node1", "--name=console-drained", "--delete"),
        ("crm_attribute", "--node=node1", "--name=standby", "--delete"),
    ]


async def test_a_refusal_contains_the_error_of_the_cluster() -> None:
    backend, nodes = cluster("healthy")
    await backend.observe("")
    for node in nodes:
        node.default = Finished(1, "", "Error performing operation: No such device or address\n")
    with pytest.raises(Refused) as caught:
        await backend.submit("k", StopRole("vm1"))
    assert "No such device" in dict(caught.value.message.params)["reason"]


async def test_a_move_that_is_not_live_disables_migration_in_the_same_change() -> None:
    backend, nodes = cluster("healthy")
    await backend.observe("")
    await backend.submit("op-1", MoveRole("vm1", "2"))
    ((program, verb, *_, text),) = changes(nodes)
    assert (program, verb) == ("cibadmin", "--modify")
    assert 'id="console-move-to-op-1"' in text
    assert 'name="allow-migrate" value="false"' in text
    assert "offline-action" not in text


async def test_the_reach_question_lists_unreachable_nodes() -> None:
    backend, nodes = cluster("healthy")
    assert [message.code for message in (await backend.ask(Question("reach"))).messages] == ["all-nodes-answer"]
    nodes[1].error = NotReached("node2", reason="no route")
    assert [message.code for message in (await backend.ask(Question("reach"))).messages] == ["unreachable"]


async def test_the_cluster_is_observed_more_often_during_migrations() -> None:
    assert (await cluster("migrating")[0].observe("")).interval_s == observer.BUSY_INTERVAL_SECONDS
    assert (await cluster("healthy")[0].observe("")).interval_s == observer.INTERVALS_SECONDS[0]


async def test_closing_the_backend_closes_all_connections() -> None:
    backend, nodes = cluster("healthy")
    await backend.close()
    assert all(node.closed for node in nodes)


def test_only_one_module_runs_the_fencing_program() -> None:
    sources = {path.name: path.read_text() for path in Path(module.__file__).parent.rglob("*.py")}
    history = '("stonith_admin", "--history=*", "--verbose", "--output-as=xml")'  # only reads
    sources["large_clusters.py"] = sources["large_clusters.py"].replace(history, "", 1)
    assert [name for name, source in sources.items() if "stonith_admin" in source or "--fence" in source] == [
        "maintenance.py"
    ]
