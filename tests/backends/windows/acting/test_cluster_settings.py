"""Settings of the cluster that are refused, or that Windows stores only in part."""

import pytest

from clusters.domain.commands import SetCluster, SetMigrationNetworks, SetNetwork, SetNode, SetSite, SetWitness
from clusters.domain.commands.quorum import present_settings
from clusters.domain.items import Network, Node
from clusters.domain.operations import Phase
from tests.backends.windows.acting.controlled_lab import controlled
from tests.winlab.lab import Lab

pytestmark = pytest.mark.slow


async def test_what_cannot_be_carried_out_is_refused_before_any_call():
    async with controlled(Lab.sized("2016", nodes=2, machines=1)) as console:
        node, network = console.id(Node, "N1"), console.id(Network, "Heartbeat")
        refused = {
            SetWitness("cloud", account="contoso01", voters=(node,)): "cloud-witness-needs-key",
            SetWitness("share", dynamic=False): "share-needed",
            SetCluster((("SameSubnetDelay", "500"), ("MoveTypeThreshold", "1000"))): "windows-property-read-only",
            SetCluster((("MaximumParallelMigrations", "2"),)): "no-such-property",
            SetNode(node, (("assigned_vote", "0"), ("cpus", "2"))): "no-such-property",
            SetNetwork(network, (("metric", "5"), ("name", " management"))): "network-name-in-use",
            SetMigrationNetworks(()): "migrations-need-network",
        }
        assert {command: (await console.carry_out(command)).message.code for command in refused} == refused
        assert console.lab.commands.calls == []


async def test_votes_change_without_touching_a_cloud_witness():
    lab = Lab.sized(nodes=3, machines=1)
    lab.run("set witness cloud account=contoso01")
    async with controlled(lab) as console:
        voters = (console.id(Node, "N1"), console.id(Node, "N2"))
        assert (await console.carry_out(SetWitness("cloud", voters=voters))).phase is Phase.SUCCEEDED
        assert present_settings(console.state).voters == voters
        assert lab.commands.count("Set-ClusterQuorum") == 0


async def test_a_failure_after_the_first_step_says_that_the_quorum_has_changed():
    async with controlled(Lab.sized(nodes=3, machines=1)) as console:
        console.lab.commands.refused = {"DynamicQuorum": 5}
        task = await console.carry_out(SetWitness("none", dynamic=False))
        assert (task.phase, task.message.code) == (Phase.FAILED, "windows-quorum-partly-changed")
        assert present_settings(console.state).type == "none"


async def test_a_setting_that_windows_ignores_is_no_success():
    async with controlled(Lab.sized(nodes=2, machines=1)) as console:
        console.lab.commands.ignored = {"Set-ClusterParameter", "Set-ClusterQuorum", "SameSubnetDelay"}
        for command, phase in (
            (SetMigrationNetworks((console.id(Network, "Management"),)), Phase.UNKNOWN),
            (SetWitness("none"), Phase.UNKNOWN),
            (SetCluster((("SameSubnetDelay", "500"), ("SameSubnetThreshold", "30"))), Phase.FAILED),
        ):
            assert (await console.carry_out(command)).phase is phase, command
        assert dict(console.state.cluster.properties)["SameSubnetThreshold"] == "30"


async def test_a_site_is_a_name_in_any_letter_case():
    async with controlled(Lab.sized(nodes=2, machines=1)) as console:
        for node, site in (("N1", "Köln '*; $(x)"), ("N2", " KÖLN '*; $(X) ")):
            assert (await console.carry_out(SetSite(console.id(Node, node), site))).phase is Phase.SUCCEEDED
        assert {node.site for node in console.state.nodes()} == {"Köln '*; $(x)"}
        assert console.lab.commands.count("New-ClusterFaultDomain") == 1
