"""What every backend guarantees for commands that it cannot carry out: a refusal with a reason, and no change."""

import pytest

from clusters.domain import commands as clusters
from clusters.domain.commands import Command
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import Limits
from clusters.domain.keys import Key
from clusters.domain.limits import Refusals
from clusters.domain.observing.changes import diff
from clusters.domain.states import RoleType
from tests.contract.cluster_under_test import ClusterUnderTest, UnsupportedCommand
from tests.contract.parameters import for_every_cluster, has_text, reason_of_failure
from vms.domain import commands as vms
from vms.domain.items import OfflineAction

GHOST = "ghost"
GHOSTS: tuple[Command, ...] = (
    clusters.MoveRole(GHOST), clusters.StartRole(GHOST), clusters.StopRole(GHOST),
    clusters.SetRole(GHOST, (("priority", "high"),)), clusters.SetResource(GHOST, (("locked", "on"),)),
    clusters.BringOnline(GHOST), clusters.TakeOffline(GHOST), clusters.SimulateFailure(GHOST),
    clusters.PauseNode(GHOST), clusters.ResumeNode(GHOST), clusters.StartNode(GHOST), clusters.StopNode(GHOST),
    clusters.ShutDownNode(GHOST), clusters.EvictNode(GHOST), clusters.SetNode(GHOST, (("assigned_vote", "0"),)),
    clusters.SetWitness("disk", GHOST), clusters.MoveDisk(GHOST), clusters.SetDisk(GHOST, (("shared", "on"),)),
    clusters.SetNetwork(GHOST, (("use", "none"),)), clusters.SetMigrationNetworks((GHOST,)),
    clusters.SetCluster(((GHOST, "1"),)), clusters.InjectFault(Fault(FaultType.POWER, GHOST)),
    clusters.AddAffinityRule(GHOST, (("members", f"{GHOST},{GHOST}2"),)),
    clusters.SetAffinityRule(GHOST, (("strength", "enforced"),)), clusters.RemoveAffinityRule(GHOST),
    clusters.AddStartSet(GHOST, (("members", GHOST),)), clusters.ChangeStartSet(GHOST, ()),
    clusters.RemoveStartSet(GHOST), clusters.SetSite(GHOST, "A"),
    clusters.CreateRole("new", RoleType.FILE_SERVER, disk=GHOST), clusters.RemoveRole(GHOST),
    clusters.RemoveResource(GHOST), clusters.AddResource(GHOST, clusters.NewResource.SERVICE, "Spooler"),
    clusters.SetDependencies(GHOST, (("depends_on", ""),)), clusters.AddShare(GHOST, "Projects", GHOST),
    clusters.RemoveShare(GHOST, "Projects"), clusters.BringDiskOnline(GHOST), clusters.TakeDiskOffline(GHOST),
    clusters.AddDisk(GHOST), clusters.RemoveDisk(GHOST), clusters.RepairDisk(GHOST, GHOST),
    clusters.SetStorageMaintenance(GHOST),
    clusters.AssignDisk(GHOST, GHOST), clusters.MoveCore(GHOST), clusters.MaintainNode(GHOST, True),
    clusters.CleanUp(GHOST), clusters.FenceNode(GHOST), clusters.ConfirmNodeOff(GHOST),
    clusters.ManageRole(GHOST, False), clusters.PatchNode(GHOST), vms.LiveMigrate(GHOST), vms.QuickMigrate(GHOST),
    vms.CancelMigration(GHOST), vms.SaveMachine(GHOST), vms.ShutDownMachine(GHOST), vms.TurnOffMachine(GHOST),
    vms.SetOfflineAction(GHOST, OfflineAction.SAVE), vms.SetMachine(GHOST, (("cpus", "2"),)),
    vms.ChangeOutside(GHOST, (("cpus", "2"),)), vms.RefreshConfiguration(GHOST), vms.ResetMonitored(GHOST),
    vms.RemoveMachine(GHOST), vms.AddMachine(GHOST), vms.PauseMachine(GHOST), vms.ResumeMachine(GHOST),
    vms.PauseReplication(GHOST), vms.ResumeReplication(GHOST), vms.Resynchronize(GHOST),
    vms.StartTestFailover(GHOST), vms.StopTestFailover(GHOST),
    vms.ResetMachine(GHOST), vms.DeleteSavedState(GHOST), vms.RepairMachine(GHOST), vms.RemoveAnswerFile(GHOST),
    vms.CreateMachine("new", node=GHOST), vms.DeleteMachine(GHOST), vms.CreateCheckpoint(GHOST),
    vms.ApplyCheckpoint(GHOST, GHOST), vms.DeleteCheckpoint(GHOST, GHOST), vms.RenameCheckpoint(GHOST, GHOST, "new"),
    vms.MoveStorage(GHOST, GHOST), vms.EvacuateVolume(GHOST), vms.CloneMachine(GHOST, "new"),
)  # fmt: skip
"""Every command that has a subject, with a subject that does not exist."""


NOT_ABOUT_ONE = {
    clusters.StartCluster, clusters.StopCluster, clusters.ClearFault, clusters.SetClock, clusters.SetLife,
    clusters.MaintainCluster, vms.DiscardMachine, clusters.AddNode,
    clusters.RenameCluster, clusters.CreateWindowsReport, clusters.StartUpdating,
}  # fmt: skip


def test_every_command_is_tested() -> None:
    """No backend gets a restart."""
    assert {type(command) for command in GHOSTS} | NOT_ABOUT_ONE | {vms.RestartMachine} == {
        *clusters.COMMANDS,
        *vms.COMMANDS,
    }


@for_every_cluster
async def test_an_unsupported_command_is_refused_with_a_reason(cluster: ClusterUnderTest) -> None:
    before = await cluster.look_completely()
    assert has_text(await reason_of_failure(cluster, "contract-unheard", UnsupportedCommand()))
    assert diff(before.state, (await cluster.look(before.cursor)).state) == ()


@for_every_cluster
async def test_every_observation_contains_limits_with_reasons(cluster: ClusterUnderTest) -> None:
    state = (await cluster.look()).state
    refused = [reason for limits in state.all(Limits) for _, reason in limits.refuses]
    assert refused
    assert not [reason for reason in refused if not has_text(reason)]


@for_every_cluster
async def test_a_command_that_is_refused_in_general_is_refused_when_submitted(cluster: ClusterUnderTest) -> None:
    before = await cluster.look()
    refusals = Refusals(before.state)
    refused = [command for command in GHOSTS if refusals.reason(type(command), Key("role", GHOST))]
    assert refused
    assert [
        command
        for command in refused
        if not has_text(await reason_of_failure(cluster, f"contract-{command.name}", command))
    ] == []


@pytest.mark.thorough_variants
@for_every_cluster
async def test_commands_on_missing_objects_are_refused(cluster: ClusterUnderTest) -> None:
    before = await cluster.look_completely()
    done = [
        command
        for command in GHOSTS
        if not has_text(await reason_of_failure(cluster, f"contract-{command.name}", command))
    ]
    assert done == []
    assert diff(before.state, (await cluster.look(before.cursor)).state) == ()
