"""The dialog of a start says when the machine fits on no node."""

from dataclasses import replace

import pytest

from clusters.domain.items import Role
from clusters.domain.states import RoleState
from clusters.presenters.current_state import state_of
from tests.support import sample_cluster


@pytest.mark.parametrize(("memory_mb", "warnings"), [(1024, 0), (4096 * 1024, 1)])
def test_a_start_without_room_is_announced(memory_mb, warnings, alice, cluster):
    role = replace(state_of(cluster).find(Role, "dc-01"), state=RoleState.OFFLINE, status="off", memory_mb=memory_mb)
    sample_cluster.store(cluster, instead=(role,))
    page = alice.get("/clusters/ams/do/start-role?kind=role&key=dc-01").content.decode()
    assert page.count("DC-01: No node") == warnings
