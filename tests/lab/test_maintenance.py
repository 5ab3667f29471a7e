"""Maintenance mode and unmanaged roles on the real cluster, and changes by others."""

import pytest

from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clusters.domain.commands import MaintainCluster, ManageRole, SetRole
from clusters.domain.items import Resource, Role
from clusters.domain.log import Cause
from clusters.domain.states import RoleState
from tests.lab.lab_cluster import Lab
from tests.lab.machines.test_machine_actions import do
from tests.lab.test_backend import until

pytestmark = pytest.mark.lab


async def test_maintenance_mode_applies_to_the_whole_cluster(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    await backend.observe("")
    seen = await do(backend, "all-off", MaintainCluster(on=True))
    assert seen.state.cluster.hint.code == "cluster-maintenance-mode"
    role = seen.state.find(Role, "vm1")
    assert role
    assert role.state is RoleState.ONLINE
    seen = await do(backend, "all-on", MaintainCluster(on=False))
    assert not seen.state.cluster.hint
    lab.settle()


async def test_management_of_one_machine_can_be_disabled(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    await backend.observe("")
    for on in (False, True):
        seen = await do(backend, f"manage-{on}", ManageRole("vm1", on=on))
        resource = seen.state.find(Resource, "vm1")
        assert resource
        assert resource.locked is not on
    lab.settle()


async def test_failure_limits_are_settings_of_the_cluster(lab: Lab, backend: Libvirt, restored_settings: None) -> None:
    await backend.observe("")
    seen = await do(backend, "limits", SetRole("vm1", (("failover_period_h", "3"), ("failback", "off"))))
    role = seen.state.find(Role, "vm1")
    assert role
    assert role.failover_period_h == 3
    await until(backend, lambda seen: not lab.temporary_settings())  # only a console that observes removes them


async def test_a_manual_move_is_shown_as_made_outside_the_console(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    await backend.observe("")
    lab.run("exec", "node2", "crm_resource", "--move", "--resource", "vm2", "--node", "node3")
    observations = await until(backend, lambda seen: any(transition.what == "owner" for transition in seen.transitions))
    lab.settle()
    lab.run("exec", "node2", "crm_resource", "--clear", "--resource", "vm2")
    (moved,) = [transition for seen in observations for transition in seen.transitions if transition.what == "owner"]
    assert (moved.key.id, moved.cause, moved.evidence.code) == ("vm2", Cause.OUTSIDE, "evidence-constraint")
