"""Actions on nodes: the programs that they run, and refusals."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.acting import maintenance
from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.parsing.monitor import Fencing
from clustermgr.backends.pacemaker.parsing.votes import QuorumDevice
from clusters.contract.backend import Question
from clusters.domain.commands import ConfirmNodeOff, FenceNode, StartNode
from clusters.domain.items import Node, Role
from clusters.domain.states import NodeState
from tests.backends.pacemaker import pacemaker_programs
from tests.backends.pacemaker.pacemaker_programs import build_cib, dummy, needs_pacemaker
from tests.backends.pacemaker.recordings import recorded_view


@pytest.mark.parametrize(("device", "services"), [
    (None, "corosync pacemaker"),
    (QuorumDevice("net", "witness"), "corosync corosync-qdevice pacemaker"),
])  # fmt: skip
def test_the_cluster_service_is_started_with_the_quorum_device(device: QuorumDevice | None, services: str) -> None:
    (argv,) = maintenance.start_node(StartNode("1"), replace(recorded_view("healthy"), device=device))
    assert " ".join(argv) == f"systemctl --no-block start {services}"


@pytest.mark.parametrize(("options", "option", "timeout"), [
    ({"stonith-action": "off", "stonith-timeout": "300s"}, "--fence", 300),
    ({"fencing-action": "off", "fencing-timeout": "300s"}, "--fence", 300),
    ({"fencing-action": "reboot", "stonith-action": "off", "fencing-timeout": "2min"}, "--reboot", 120),
    ({}, "--reboot", 60),
])  # fmt: skip
def test_fencing_uses_the_action_that_the_cluster_options_name(
    options: dict[str, str], option: str, timeout: int
) -> None:
    view = recorded_view("healthy")
    (argv,) = maintenance.fence(FenceNode("2"), replace(view, cib=replace(view.cib, options=options)))
    assert argv == ("stonith_admin", f"{option}=node2", f"--timeout={timeout}")


GONE = 'in_ccm="false" crmd="offline" join="down" expected="member"'
LOST = build_cib(
    dummy("web") + dummy("fence", kind='class="stonith" type="fence_lab"'),
    options={"stonith-enabled": "true"},
    states={"node2": GONE},
    running=(("web", "node2"), ("fence", "node1")),
)


def fencing_attempts(*results: str) -> tuple[Fencing, ...]:
    """Return attempts to fence node2 with these results, the latest last."""
    return tuple(
        Fencing("reboot", "node2", "node1", result, datetime(2027, 1, 1, 0, minute, tzinfo=UTC))
        for minute, result in enumerate(results)
    )


@pytest.mark.slow_variants
@needs_pacemaker
@pytest.mark.parametrize(("node", "fencings", "code"), [
    ("2", ("failed", "failed"), ""),
    ("2", (), "fencing-not-failed"),
    ("2", ("failed", "success"), "fencing-not-failed"),
    ("1", ("failed",), "node-not-lost"),
    ("9", (), "no-such-node"),
])  # fmt: skip
def test_a_node_is_confirmed_to_be_off_only_where_fencing_failed(
    node: str, fencings: Sequence[str], code: str, tmp_path: Path
) -> None:
    view = pacemaker_programs.read_view(LOST, tmp_path)
    view = replace(view, monitor=replace(view.monitor, fencings=fencing_attempts(*fencings)))
    assert maintenance.confirmation_refusal(node, view).code == code


@needs_pacemaker
async def test_the_forecast_of_a_confirmation_shows_which_roles_start(tmp_path: Path) -> None:
    backend = Pacemaker(pacemaker_programs.scheduler_nodes(LOST, tmp_path))
    await backend.observe("")
    answer = await backend.ask(Question("forecast", ConfirmNodeOff("2")))
    assert answer.state
    web, node = answer.state.find(Role, "web"), answer.state.find(Node, "2")
    assert web
    assert node
    assert (web.owner in ("1", "3"), node.state) == (True, NodeState.DOWN)
    assert "forecast-fences" not in [message.code for message in answer.messages]


def test_the_confirmation_is_sent_to_another_node() -> None:
    assert list(maintenance.confirm_off(ConfirmNodeOff("2"), recorded_view("healthy"))) == [
        ("stonith_admin", "--confirm=node2")
    ]
    assert maintenance.other_node(ConfirmNodeOff("1"), recorded_view("healthy")) != "1"
