"""A cluster with an outdated JEA endpoint is read, and refuses all actions."""

from unittest.mock import Mock

import pytest

from clustermgr.backends.windows.acting.limits import limited
from clustermgr.backends.windows.module_code import CURRENT_VERSION
from clustermgr.backends.windows.observing.source_status import SourceStatus
from clusters.contract.backend import Refused
from clusters.contract.member_checks import ENDPOINT_SOURCE, endpoint_refusal
from clusters.domain.commands import PauseNode, ShutDownNode, StartCluster, StopCluster, StopRole
from clusters.domain.items import Limits, Node, Role
from clusters.domain.limits import ANY, refuse_all
from clusters.domain.messages import NOTHING, say
from clusters.domain.operations import Phase
from clusters.domain.states import NodeState
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.loop_workers import hold_until
from tests.backends.windows.acting.two_machines import VM, lab_with
from tests.clusters.domain.verdicts.small_cluster import cluster

REFUSAL = say("windows-endpoint-old", node="N3")


def outdated_lab():
    lab = lab_with()
    lab.nodes["N3"].module_version = CURRENT_VERSION - 1
    return lab


def reported(console):
    return [source.error for source in console.observations[-1].sources if source.name == ENDPOINT_SOURCE]


async def stop_machine(console):
    return await console.carry_out(StopRole(console.id(Role, VM)))


async def test_actions_are_refused_until_the_endpoint_is_installed_again():
    async with controlled(outdated_lab()) as console:
        assert (console.owner(VM), reported(console)) == ("N1", [REFUSAL])
        for task in await stop_machine(console), await console.carry_out(StopCluster()):
            assert (task.phase, task.message) == (Phase.FAILED, REFUSAL)
        assert not console.lab.commands.calls
        with pytest.raises(Refused) as refused:
            await console.backend.open_screen(console.id(Role, VM), console.state)
        assert refused.value.message == REFUSAL
        console.lab.set(module_version=CURRENT_VERSION)
        await console.read_everything()
        assert not reported(console)
        assert (await stop_machine(console)).phase is Phase.SUCCEEDED


def test_the_refusal_replaces_the_limits_of_single_objects(monkeypatch):
    monkeypatch.setattr("clustermgr.backends.windows.acting.limits._of_the_cluster", lambda *_arguments: None)
    handlers = {StopRole: Mock(object_limits=lambda _state: [("role/web", say("no-quorum"))])}
    usual = limited(cluster(), handlers, [StopRole])
    outdated = limited(cluster(), handlers, [StopRole], endpoint_refusal=REFUSAL)
    assert [limits.id for limits in usual.all(Limits)] == ["role/web"]
    assert [limits.id for limits in outdated.all(Limits)] == [ANY]
    assert endpoint_refusal(outdated) == REFUSAL
    assert not endpoint_refusal(refuse_all(usual, say("windows-account-is-reader")))


async def test_a_connection_without_jea_has_no_outdated_endpoint():
    async with controlled(outdated_lab(), options={"endpoint": ""}) as console:
        assert not reported(console)
        assert not endpoint_refusal(console.state)


async def test_a_node_that_is_down_blocks_nothing_until_it_returns():
    async with controlled(outdated_lab()) as console:
        console.lab.run("stop-node N3\nsettle")
        await console.until(lambda: console.find(Node, "N3").state is NodeState.DOWN)
        assert (await stop_machine(console)).phase is Phase.SUCCEEDED
        console.lab.run("start-node N3\nsettle")
        await console.until(lambda: endpoint_refusal(console.state) == REFUSAL)


async def test_a_node_that_does_not_answer_blocks_nothing():
    async with controlled(outdated_lab()) as console:

        def cut(_moment, node, _steps):
            if node.name == "N3":
                raise ConnectionError

        console.wire = cut
        await console.read_everything()
        await console.until(lambda: not reported(console))
        assert (await stop_machine(console)).phase is Phase.SUCCEEDED


async def test_a_restart_forgets_no_outdated_endpoint_of_a_node_that_answers_late():
    async with controlled(outdated_lab()) as console:
        is_busy = True

        def delay(_moment, node, _steps):
            if node.name == "N3":
                hold_until(lambda: not is_busy)

        await console.restart(start_s=1)
        console.wire = delay
        await console.look()
        task = await stop_machine(console)
        seen = reported(console)
        console.lab.set(module_version=CURRENT_VERSION)
        is_busy = False
        assert (task.phase, task.message, seen) == (Phase.FAILED, REFUSAL, [REFUSAL])
        await console.until(lambda: not reported(console))


async def test_an_outdated_endpoint_is_forgotten_if_the_connection_no_longer_uses_one():
    async with controlled(outdated_lab()) as console:
        last_seen = console.observations[-1].state
    for endpoint, refusal in (("ClusterConsole", REFUSAL), ("", NOTHING)):
        status = SourceStatus(Mock(endpoint=endpoint))
        status.recall_endpoints(last_seen)
        assert status.endpoint_refusal == refusal


async def test_a_stopped_cluster_can_be_started():
    async with controlled(outdated_lab()) as console:
        console.lab.run("stop-cluster\nsettle")
        await console.until(lambda: console.state.cluster.has_quorum is False)
        await console.read_everything()
        assert (await console.carry_out(StartCluster())).phase is Phase.SUCCEEDED
        await console.until(lambda: endpoint_refusal(console.state) == REFUSAL)


@pytest.mark.slow_variants
@pytest.mark.parametrize(("kind", "phase"), [(PauseNode, Phase.SUCCEEDED), (ShutDownNode, Phase.FAILED)])
async def test_an_operation_from_before_the_upgrade_reads_its_result_and_takes_no_further_step(kind, phase):
    async with controlled(lab_with()) as console:
        key = await console.begin(kind(console.id(Node, "N1")))
        await console.until(lambda: console.lab.commands.calls)
        console.lab.nodes["N3"].module_version = CURRENT_VERSION - 1
        await console.restart()
        task = await console.end(key)
        assert task.phase is phase
        assert "Stop-" not in str(console.lab.commands.calls)
        assert (REFUSAL.code in str(task.message)) == (phase is Phase.FAILED)
