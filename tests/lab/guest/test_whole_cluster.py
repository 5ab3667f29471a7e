"""A Debian guest keeps its files when its cluster is shut down, loses its power, and is started again."""

import pytest

from clusters.domain.commands import StartCluster, StopCluster
from clusters.domain.operations import SUCCEEDED
from clusters.domain.values.role_statuses import RoleStatus
from tests.lab.whole_cluster.power_work import Operator, boot, cut_power, fenced_nodes, restore
from vms.domain.commands import SetOfflineAction
from vms.domain.items import OfflineAction

pytestmark = [pytest.mark.lab, pytest.mark.timeout(2400)]  # the first test may build the image

ACTIONS = {
    "vm1": OfflineAction.SHUT_DOWN,
    "vm2": OfflineAction.TURN_OFF,
}


@pytest.mark.parametrize("action", OfflineAction, ids=lambda action: action.name.lower())
async def test_the_guest_keeps_its_files(lab, guest, action):
    operator = Operator(lab)
    machines = {**ACTIONS, "web": action}
    try:
        for name, own in machines.items():
            await operator.carry_out(SetOfflineAction(name, own))
        before = guest.look()
        key = await operator.die_during(StopCluster(), before="stop corosync")
        await operator.restart()
        assert await operator.carry_out(StopCluster(), key) == SUCCEEDED
        cut_power(lab)
        boot(lab)
        await operator.restart()
        await operator.until(lambda seen: seen.state.cluster.has_quorum is False)
        is_saved = action is OfflineAction.SAVE
        expected = [RoleStatus.OFF, RoleStatus.OFF, RoleStatus.SAVED if is_saved else RoleStatus.OFF]
        assert [operator.status(name) for name in machines] == expected
        assert await operator.carry_out(StartCluster()) == SUCCEEDED
        await operator.until_running(machines)
        after = guest.look()
        assert after.files > before.files
        assert (after.boot == before.boot) is is_saved
        assert fenced_nodes(lab) == []
    finally:
        await operator.restart()
        restore(lab)
        for name in ACTIONS:
            lab.run("exec", "node1", "crm_resource", f"--resource={name}", "--delete-parameter=offline_action")
        await operator.until(lambda seen: not lab.temporary_settings())
        await operator.backend.close()
