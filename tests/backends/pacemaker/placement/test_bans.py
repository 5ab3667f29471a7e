"""Bans of nodes: how long they apply, and to which moves."""

import re
from datetime import timedelta
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.acting.move_results import find_unit
from clustermgr.backends.pacemaker.acting.targets import forbidden_nodes, target_refusal
from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.moves import MoveConstraint, MoveKind
from clusters.contract.backend import Refused
from clusters.domain.items import Role
from clusters.domain.messages import Message
from clusters.domain.operations import Phase
from clusters.domain.states import RoleState
from tests.backends.pacemaker.pacemaker_programs import (
    SchedulerNode,
    build_cib,
    cluster_state,
    dummy,
    needs_pacemaker,
    read_view,
    run_program,
    scheduler_nodes,
)

pytestmark = needs_pacemaker

FUTURE, PAST = "2099-01-01 00:00:00Z", "2020-01-01 00:00:00Z"
CLONE = f'<clone id="cl">{dummy("a")}</clone>'


def cib_with_ban(folder: Path, role: str, resources: str, end: str, *nodes: str) -> str:
    """Return a CIB in which crm_resource has banned node3 until `end`, and the role runs on these nodes."""
    cib = build_cib(resources, running=[("a", node) for node in nodes])
    run_program(cib, folder, "crm_resource", f"--resource={role}", "--ban", "--node=node3", "--lifetime=PT1H")
    return re.sub(r'\bend="[^"]*"', f'end="{end}"', (folder / "cib.xml").read_text())


def move_refusal(view: View, target: str, *ended_moves: str) -> Message:
    unit = find_unit(view, "a")
    assert unit
    return target_refusal(unit, target, ended_moves, view)


@pytest.mark.slow_variants
@pytest.mark.parametrize(("end", "code", "excluded"), [(FUTURE, "target-forbidden", {"node3"}), (PAST, "", set())])
def test_a_ban_excludes_its_node_until_it_expires(end: str, code: str, excluded: set[str], tmp_path: Path) -> None:
    view = read_view(cib_with_ban(tmp_path, "a", dummy("a"), end, "node1"), tmp_path)
    assert {ban.node for ban in view.monitor.bans} == excluded
    assert move_refusal(view, "3").code == code


@pytest.mark.slow_variants
@pytest.mark.parametrize(("end", "reasons"), [(FUTURE, ["why-never"]), (PAST, [])])
def test_a_ban_is_one_placement_reason_until_it_expires(end: str, reasons: list[str], tmp_path: Path) -> None:
    role = cluster_state(cib_with_ban(tmp_path, "a", dummy("a"), end, "node1"), tmp_path).find(Role, "a")
    assert role
    assert [message.code for message in role.placement_reasons] == reasons


@pytest.mark.slow_variants
@pytest.mark.parametrize(("end", "state"), [(FUTURE, RoleState.ONLINE), (PAST, RoleState.PARTIAL)])
def test_a_clone_is_incomplete_once_a_ban_on_it_has_expired(end: str, state: RoleState, tmp_path: Path) -> None:
    role = cluster_state(cib_with_ban(tmp_path, "cl", CLONE, end, "node1", "node2"), tmp_path).find(Role, "cl")
    assert role
    assert role.state is state


def test_a_rule_with_a_finite_negative_score_does_not_exclude_a_node(tmp_path: Path) -> None:
    rule = '<rule id="r" score="-500"><expression id="e" attribute="#uname" operation="ne" value="node1"/></rule>'
    weak = f'<rsc_location id="weak" rsc="a">{rule}</rsc_location>'
    role = cluster_state(build_cib(dummy("a"), weak, running=[("a", "node1")]), tmp_path).find(Role, "a")
    assert role
    assert [message.code for message in role.placement_reasons] == ["why-rule", "why-avoids", "why-avoids"]
    assert role.failed_nodes == ()


def cluster_after_move(folder: Path, key: str = "first") -> tuple[Pacemaker, list[SchedulerNode], str]:
    """Return a cluster in which a role moved from node3 to the best node an hour ago."""
    plain = build_cib(dummy("a"), running=[("a", "node1")])
    at = read_view(plain, folder).monitor.at
    assert at
    move = MoveConstraint(key, "a", "node3", MoveKind.MOVE, away=True, until=at + timedelta(hours=23))
    cib = plain.replace("<constraints>", f"<constraints>{move.xml()}")
    nodes = scheduler_nodes(cib, folder)
    return Pacemaker(nodes), nodes, cib


async def test_a_role_can_move_back_right_after_a_move_to_the_best_node(tmp_path: Path) -> None:
    backend, nodes, _ = cluster_after_move(tmp_path)
    assert (await backend.observe("")).tasks["first"].phase is Phase.SUCCEEDED
    await backend.move_role("second", "a", "3", MoveKind.MOVE)
    deleted, created = (argv for node in nodes for argv in node.changes())
    assert "console-move-from-first" in " ".join(deleted)
    assert 'id="console-move-to-second"' in created[-1]


async def test_a_ban_by_another_console_excludes_its_node(tmp_path: Path) -> None:
    _, nodes, cib = cluster_after_move(tmp_path, "theirs")
    backend = Pacemaker(nodes, own="ours")
    await backend.observe("")
    with pytest.raises(Refused) as caught:
        await backend.move_role("ours-1", "a", "3", MoveKind.MOVE)
    assert caught.value.message.code == "role-is-moving"
    unit = find_unit(read_view(cib, tmp_path), "a")
    assert unit
    assert forbidden_nodes(unit, (), read_view(cib, tmp_path)) == {"node3"}
