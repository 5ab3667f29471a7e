"""A live migration has ended only when its role is online on the target."""

from dataclasses import replace
from datetime import UTC, datetime
from types import SimpleNamespace

import pytest

from clustermgr.backends.windows.acting.checks import View
from clustermgr.backends.windows.hyperv.procedures.migrating.live_migration import ARRIVED_THERE, Migration
from clustermgr.backends.windows.procedures.role_moves import MovePlan
from clusters.domain.items import Node, Role
from clusters.domain.state import State
from clusters.domain.states import NodeState, RoleState, RoleType

BEFORE = Role("web", "web", RoleType.VIRTUAL_MACHINE, owner="1", state=RoleState.ONLINE)
NODES = [Node("1", "N1", state=NodeState.UP), Node("2", "N2", state=NodeState.UP)]


@pytest.mark.parametrize("state", [RoleState.ONLINE, RoleState.PENDING, RoleState.OFFLINE, RoleState.FAILED])
def test_a_role_on_the_target_has_arrived_only_if_it_is_online(state):
    migration = Migration(SimpleNamespace(), MovePlan(BEFORE, "2", datetime(2026, 1, 5, tzinfo=UTC)), "web")
    view = View(State.of([*NODES, replace(BEFORE, owner="2", state=state)]))
    assert (migration.end(view) == ARRIVED_THERE) is (state is RoleState.ONLINE)
