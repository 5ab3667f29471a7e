"""Each condition that decides whether a role or a setting is a part of an impact. `web` and `files` run on N1."""

from dataclasses import replace

import pytest

from clusters.domain import commands
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.registry import spec_of
from clusters.domain.impacts.overwrites import overwrites
from clusters.domain.items import Disk, Resource
from clusters.domain.requests.confirmed import part_for
from clusters.domain.states import DiskUse, NodeState, ResourceState, RoleState, RoleType, WitnessKind
from clusters.domain.values.impact import Down, RoleInterruption, of_interruptions
from clusters.domain.values.traits import Trait
from tests.clusters.domain.verdicts.small_cluster import WEB, WINDOWS, WITNESS, cluster, node

FILES = replace(WEB, id="files", name="files", type=RoleType.OTHER, memory_mb=0)
SHARE = Resource("share", "share", role="files", state=ResourceState.ONLINE)
FAILS_BACK = replace(FILES, failback=True, preferred_owners=("N2",))
STOPPED = node("N2", state=NodeState.DOWN)
ALWAYS_DRAINS = replace(WINDOWS, traits=(Trait.ALWAYS_DRAINS,), properties=(("DrainOnShutdown", "0"),))
ANY_ROLE = ""


@pytest.mark.parametrize(("command", "items", "expected"), [
    (commands.PauseNode("N1", drain=False), (), set()),
    (commands.PauseNode("N1", drain=False), (ALWAYS_DRAINS,), {"files"}),
    (commands.PauseNode("N1"), (replace(FILES, state=RoleState.OFFLINE, persistent_online=False),), set()),
    (commands.PauseNode("N1"), (replace(SHARE, possible_owners=("N1", "N2")),), {"files"}),
    (commands.PauseNode("N1"), (replace(SHARE, possible_owners=("N1",)),), set()),
    (commands.StopNode("N1"), (), {"files", "web"}),
    (commands.ShutDownNode("N1"), (replace(WINDOWS, properties=(("DrainOnShutdown", "1"),)),), {"files"}),
    (commands.ShutDownNode("N1"), (ALWAYS_DRAINS,), {"files"}),
    (commands.StartNode("N2"), (STOPPED,), set()),
    (commands.StartNode("N2"), (STOPPED, FAILS_BACK), {"files"}),
    (commands.StartNode("N2"), (replace(STOPPED, paused=True), FAILS_BACK), set()),
    (commands.StartNode("N2", force_quorum=True), (STOPPED,), {ANY_ROLE}),
    (commands.StartCluster(), (STOPPED, FAILS_BACK), {"files"}),
    (commands.StartCluster(), (FAILS_BACK,), set()),
    (commands.StartCluster(), (replace(STOPPED, paused=True), FAILS_BACK), set()),
    (commands.SetDisk("vol", (("maintenance", "on"),)), (), {"web"}),
    (commands.SetDisk("vol", (("maintenance", "off"),)), (), set()),
    (commands.SetDisk("vol", (("maintenance", "on"),)), (Disk("vol", "vol", use=DiskUse.AVAILABLE),), set()),
    (commands.TakeDiskOffline("gone"), (), set()),
    (commands.SimulateFailure("share"), (SHARE,), {"files"}),
    (commands.SimulateFailure("share"), (replace(SHARE, state=ResourceState.OFFLINE),), set()),
    (commands.SimulateFailure("gone"), (), set()),
])  # fmt: skip
def test_the_interrupted_roles(command, items, expected):
    assert {one.role for one in spec_of(command).interrupts(command, cluster(FILES, *items))} == expected


@pytest.mark.parametrize(("command", "expected"), [
    (commands.SetSite("N1", "east"), ("site", "", "east")),
    (commands.SetNode("N1", (("name", "first"),)), ("name", "N1", "first")),
    (commands.SetWitness(WitnessKind.NONE), ("witness", WITNESS.name, "")),
    (commands.SetWitness(WitnessKind.NONE, voters=("N2", "N1")), ("voters", "N1,N2,N3", "N1,N2")),
    (commands.SetWitness(WitnessKind.NONE, dynamic=False), ("dynamic_quorum", "on", "off")),
])  # fmt: skip
def test_the_overwritten_values(command, expected):
    assert expected in list(overwrites(command, cluster(replace(WINDOWS, dynamic_quorum=True))))


def test_the_operation_of_a_node_keeps_what_was_confirmed_for_the_roles_of_another():
    confirmed = of_interruptions([RoleInterruption("role/files", Down.SHUT_DOWN)])
    assert part_for(confirmed, Assessment([commands.PauseNode("N2")], cluster(FILES))) == confirmed
