"""The dialogs that shut down and start a Windows cluster say what the lab then does."""

import pytest

from clusters.domain.actions import registry
from clusters.domain.actions.definition import Tier
from clusters.domain.commands import CLUSTER, StartCluster, StopCluster, StopRole
from clusters.domain.impacts.of_cluster import fenced_by_start, silent_nodes
from clusters.domain.items import Role
from clusters.presenters.confirmation.role_groups import groups_of_shutdown, groups_of_start
from clusters.presenters.words.sentences import sentence
from tests.backends.windows.acting.controlled_lab import controlled
from tests.winlab.lab import Lab
from vms.domain.commands import SetOfflineAction
from vms.domain.items import OfflineAction

pytestmark = pytest.mark.slow


def lines(table):
    return [(group.way.name, [role.name for role in group.roles]) for group in table.groups]


def refusal(console, action):
    return sentence(registry.check_action(registry.ACTIONS[action], console.state, [CLUSTER], Tier.OPERATOR).refusal)


async def test_the_lines_follow_the_offline_actions_and_the_start_knows_what_ran():
    async with controlled(Lab.sized(nodes=3, machines=3)) as console:
        await console.carry_out(SetOfflineAction(console.id(Role, "VM-0001"), OfflineAction.TURN_OFF))
        await console.carry_out(SetOfflineAction(console.id(Role, "VM-0002"), OfflineAction.SAVE))
        await console.carry_out(StopRole(console.id(Role, "VM-0003")))
        assert lines(groups_of_shutdown(console.state, ())) == [
            ("TURN_OFF", ["VM-0001"]),
            ("SAVE", ["VM-0002"]),
            ("NOT_RUNNING", ["VM-0003"]),
        ]
        await console.carry_out(StopCluster())
        starting, staying = lines(groups_of_start(console.state))
        assert (sorted(starting[1]), staying) == (["VM-0001", "VM-0002"], ("STAY_OFF", ["VM-0003"]))
        assert (refusal(console, "start-cluster"), silent_nodes(console.state)) == ("", [])
        assert refusal(console, "stop-cluster") == "The cluster is already shut down."

        console.lab.run("fail power N3\nsettle")
        await console.until(lambda: [node.name for node in silent_nodes(console.state)] == ["N3"])
        assert (refusal(console, "start-cluster"), fenced_by_start(console.state)) == ("", [])
        assert "These nodes do not respond: N3." in refusal(console, "stop-cluster")
        await console.carry_out(StartCluster())
        assert silent_nodes(console.state) == []
