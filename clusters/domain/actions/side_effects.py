"""The rows of `field_effects` for the commands of `clusters`."""

from functools import cache

from clusters.domain import commands
from clusters.domain.actions import role_interruptions as roles
from clusters.domain.actions.field_effects import declare
from clusters.domain.actions.roles import POLICIES


@cache
def add_side_effects() -> None:
    """Add the rows once, however often this is called."""
    _of_nodes()
    _of_roles()
    _of_storage()
    _of_cluster()


def _of_nodes() -> None:
    declare(commands.PauseNode, "node target", drain=roles.drained_anyway)
    declare(commands.ResumeNode, "node", failback=roles.failed_back)
    declare(commands.StartNode, "node force_quorum prevent_quorum clear_quarantine")
    declare(commands.StopNode, node=roles.offline_with_node)
    declare(commands.ShutDownNode, "node restart")
    declare(commands.SetNode, "node assigned_vote")
    declare(commands.SetSite, "node", site=roles.moved_by_site)
    declare(commands.AddNode, "server cpus memory_mb hardware site version without_networks has_storage")
    declare(commands.MaintainNode, "node", on=roles.node_managed_again)
    declare(commands.PatchNode, "node return_minutes")
    for command in (commands.EvictNode, commands.FenceNode, commands.ConfirmNodeOff):
        declare(command, "node")


def _of_roles() -> None:
    declare(commands.StartRole, "role")
    declare(commands.StopRole, role=roles.taken_offline)
    declare(commands.MoveRole, "target", role=roles.taken_offline)
    declare(
        commands.SetRole,
        "role name priority failover_threshold failover_period_h retry_period_s failback failback_from_h failback_to_h "
        "apart_always",
        preferred_owners=roles.other_owner_preferred,
        anti_affinity=roles.separated,
    )
    declare(commands.ManageRole, "role", on=roles.role_managed_again)
    declare(commands.CleanUp, role=roles.tried_again)
    declare(commands.CreateRole, "new_role role_type runs access_name address disk node priority")
    declare(commands.RemoveRole, "role")
    declare(commands.AddShare, "role share disk folder")
    declare(commands.RemoveShare, "role share")
    declare(commands.AddResource, "role resource_type runs address")
    declare(commands.RemoveResource, "resource")
    declare(commands.BringOnline, "resource")
    declare(commands.TakeOffline, resource=roles.machine_taken_offline)
    declare(commands.SimulateFailure, resource=roles.failed_machine)
    declare(commands.SetResource, " ".join(("resource", *POLICIES)), possible_owners=roles.owner_excluded)
    declare(commands.SetDependencies, "resource depends_on depends_on_any")


def _of_storage() -> None:
    declare(commands.MoveDisk, "target", disk=roles.moved_with_disk)
    declare(commands.SetDisk, "disk shared redirected", maintenance=roles.offline_with_disk)
    declare(commands.BringDiskOnline, "disk")
    declare(commands.TakeDiskOffline, disk=roles.offline_with_disk)
    declare(commands.AddDisk, "unclustered")
    declare(commands.RemoveDisk, "disk")
    declare(commands.RepairDisk, "disk replacement")
    declare(commands.AssignDisk, "disk", assigned_role=roles.disk_taken_away)


def _of_cluster() -> None:
    for command in (commands.StartCluster, commands.StopCluster, commands.StartUpdating, commands.CreateWindowsReport):
        declare(command)
    # Any property but those of the load balancing counts as interrupting.
    declare(commands.SetCluster, "values")
    declare(commands.MaintainCluster, on=roles.cluster_managed_again)
    declare(commands.MoveCore, "target")
    declare(commands.RenameCluster, "new_name")
    declare(commands.SetWitness, "type disk share account voters dynamic disk_only")
    declare(commands.SetNetwork, "network name metric", use=roles.addresses_lost)
    declare(commands.SetMigrationNetworks, "networks")
    for rule in (commands.AddAffinityRule, commands.SetAffinityRule):
        declare(rule, "rule", **dict.fromkeys(("rule_type", "strength", "members"), roles.moved_by_rule))
    declare(commands.RemoveAffinityRule, "rule")
    for start_set in (commands.AddStartSet, commands.ChangeStartSet):
        declare(start_set, "start_set members providers trigger startup_delay_s")
    declare(commands.RemoveStartSet, "start_set")
    # Only simulated clusters have these. A fault stands for an event that nobody requests or approves.
    declare(commands.InjectFault, "fault")
    declare(commands.ClearFault, "type target")
    declare(commands.SetClock, "speed")
    declare(commands.SetLife, "on")
