"""A drain that would stop a role is refused."""

from collections.abc import Sequence
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.acting.commands import HANDLERS
from clustermgr.backends.pacemaker.backend import Pacemaker
from clusters.contract.backend import Question, Refused
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import PauseNode
from clusters.domain.commands.proof import accepting
from clusters.domain.forecast import Forecast, RoleEffect, compare
from clusters.domain.messages import from_parameter, say
from clusters.domain.operations import Phase
from clusters.domain.requests.judged_forecasts import judged
from tests.backends.pacemaker import pacemaker_programs
from tests.backends.pacemaker.pacemaker_programs import (
    SchedulerNode,
    build_cib,
    dummy,
    needs_pacemaker,
    operation_record,
    pairs,
)

pytestmark = needs_pacemaker
FAILED = pairs("failed", {"fail-count-web#start_0": "INFINITY", "last-failure-web#start_0": "1"})
DRAIN = PauseNode("2")
AGENT = 'class="ocf" provider="pacemaker" type="Dummy"'
STOPPED = operation_record("web", AGENT, True).replace("start", "stop")


class NodeWithoutScheduler(SchedulerNode):
    """A node whose scheduler does not answer."""

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        if argv[0] == "crm_simulate":
            return Finished(1, "", "crm_simulate: killed")
        return await super().run(argv, deadline_s, stdin)


async def cluster(
    folder: Path, *failed: str, node_class: type[SchedulerNode] = SchedulerNode
) -> tuple[Pacemaker, list[SchedulerNode]]:
    """Return a cluster whose role runs on node2 and has failed too often on some other nodes."""
    cib = build_cib(dummy("web"), running=[("web", "node2")], transient=dict.fromkeys(failed, FAILED))
    for place, node in enumerate(pacemaker_programs.NODES, 1):
        if node in failed:  # Pacemaker stops a role after a failed start
            head, found, tail = cib.partition(f'<lrm id="{place}">')
            cib = head + found + tail.replace(operation_record("web", AGENT, False), STOPPED, 1)
    nodes = [node_class(node.node, node.answers) for node in pacemaker_programs.scheduler_nodes(cib, folder)]
    backend = Pacemaker(nodes)
    await backend.observe("")
    return backend, nodes


@pytest.mark.parametrize("node_class", [SchedulerNode, NodeWithoutScheduler])
async def test_a_drain_that_would_stop_a_role_is_refused_with_the_reason(
    tmp_path: Path, node_class: type[SchedulerNode]
) -> None:
    backend, nodes = await cluster(tmp_path, "node1", "node3", node_class=node_class)
    with pytest.raises(Refused) as refused:
        await backend.submit("k", DRAIN)
    params = dict(refused.value.message.params)
    assert (refused.value.message.code, params["roles"]) == ("drain-would-stop", "web")
    *why, offer = from_parameter(params["why"])
    assert (offer, params["accept"]) == (say("request-again-to-accept", accept="owners"), "owners")
    assert {(message.code, dict(message.params)["node"]) for message in why} == {
        ("why-node-failed", "node1"), ("why-node-failed", "node3"),
    }  # fmt: skip
    assert [argv for node in nodes for argv in node.changes()] == []


@pytest.mark.slow_variants
@pytest.mark.parametrize("node_class", [SchedulerNode, NodeWithoutScheduler])
async def test_a_drain_begins_if_another_node_can_take_the_role(
    tmp_path: Path, node_class: type[SchedulerNode]
) -> None:
    backend, nodes = await cluster(tmp_path, "node1", node_class=node_class)
    await backend.submit("k", DRAIN)
    assert any("console-pause-from-k" in argv[-1] for node in nodes for argv in node.changes())


@pytest.mark.slow_variants
@pytest.mark.parametrize("node_class", [SchedulerNode, NodeWithoutScheduler])
async def test_only_the_limit_owners_lets_a_drain_stop_a_role(tmp_path: Path, node_class: type[SchedulerNode]) -> None:
    backend, nodes = await cluster(tmp_path, "node1", "node3", node_class=node_class)
    with pytest.raises(Refused, match="drain-would-stop"):
        await backend.submit("k", accepting(DRAIN, ["memory"]))
    with pytest.raises(Refused, match="drain-would-stop") as refused:
        await backend.submit("k", PauseNode("2", needs_proof=True, accept=("owners",)))
    assert "accept" not in dict(refused.value.message.params)
    await backend.submit("k", accepting(DRAIN, ["owners"]))
    assert any("console-pause-from-k" in argv[-1] for node in nodes for argv in node.changes())


OFF = pacemaker_programs.meta("log", target_role="Stopped")


@pytest.mark.slow_variants
@pytest.mark.parametrize(("resources", "running"), [
    (f'<group id="g">{dummy("web")}{dummy("log", OFF)}</group>', ["web"]),
    (dummy("web") + dummy("log", OFF), ["web", "log"]),
    (dummy("web"), ["web", "removed"]),
])  # fmt: skip
async def test_stopped_roles_do_not_prevent_a_drain(tmp_path: Path, resources: str, running: list[str]) -> None:
    cib = build_cib(resources, running=[(name, "node2") for name in running])
    if "removed" in running:
        head, found, tail = cib.partition('<lrm id="2"><lrm_resources>')
        cib = head + found + operation_record("removed", AGENT, True) + tail
    nodes = pacemaker_programs.scheduler_nodes(cib, tmp_path)
    backend = Pacemaker(nodes)
    await backend.observe("")
    await backend.submit("k", DRAIN)
    assert any("console-pause-from-k" in argv[-1] for node in nodes for argv in node.changes())


async def test_the_forecast_names_the_role_and_the_reason(tmp_path: Path) -> None:
    backend, _ = await cluster(tmp_path, "node1", "node3")
    answer = await backend.ask(Question("forecast", DRAIN))
    assert answer.state
    (off,) = compare((await backend.observe("")).state, answer.state, leaving={"2"}).outcomes
    assert (off.role, off.effect, off.reason.code) == ("web", RoleEffect.STOPS, "no-other-node-can-run")
    assert [dict(message.params)["node"] for message in from_parameter(dict(off.reason.params)["why"])] == [
        "node1",
        "node3",
    ]


async def test_a_forecast_that_stops_a_role_offers_the_limit_and_predicts_no_refusal(tmp_path: Path) -> None:
    backend, _ = await cluster(tmp_path, "node1", "node3")
    state = (await backend.observe("")).state
    answer = await backend.ask(Question("forecast", DRAIN))
    assert "would-be-refused" not in {message.code for message in answer.messages}
    (off,) = compare(state, answer.state, leaving={"2"}).outcomes
    assert "owners" in judged(Forecast((), outcomes=(off,)), state, [DRAIN]).limits


def test_a_drain_does_not_succeed_if_a_role_stopped(tmp_path: Path) -> None:
    """The drain began, and then no other node could run the role."""
    own = pairs("n2", {"console-drained": "web", "standby": "on"})
    paused = {"node2": f'<instance_attributes id="n2">{own}</instance_attributes>'}
    for running, phase, code in (
        ((), Phase.RUNNING, "drain-stopped-roles"),
        ((("web", "node1"),), Phase.SUCCEEDED, ""),
    ):
        task = HANDLERS[PauseNode].task(
            DRAIN, pacemaker_programs.read_view(build_cib(dummy("web"), nodes=paused, running=running), tmp_path)
        )
        assert (task.phase, task.message.code) == (phase, code)
