"""The effects of the fields of all commands: the rows of `clusters`, to which `vms` adds its own."""

from collections.abc import Iterator

from clusters.domain import commands
from clusters.domain.actions import node_stops
from clusters.domain.actions import role_interruptions as roles
from clusters.domain.actions.field_effects import CommandEffect, Row, row
from clusters.domain.actions.roles import POLICIES
from clusters.domain.commands import Command, fields_in, values_in
from clusters.domain.state import State
from clusters.domain.values.tables import Table

_RULE = row("rule", **dict.fromkeys(("rule_type", "strength", "members"), roles.moved_by_rule))
_START_SET = row("start_set members providers trigger startup_delay_s")

FIELDS: Table[type, Row] = Table(
    {
        commands.PauseNode: row("node target before_updates not_after needs_proof", drain=roles.drained_anyway),
        commands.ResumeNode: row("node", failback=roles.failed_back),
        commands.StartNode: row("node force_quorum prevent_quorum clear_quarantine"),
        commands.StopNode: row("needs_proof", node=roles.offline_with_node, stops_cluster=node_stops.stopped_cluster),
        commands.ShutDownNode: row(
            "node restart not_after needs_proof",
            stops_cluster=node_stops.stopped_cluster,
            stop_other_machines=node_stops.stopped_other_machines,
        ),
        commands.SetStorageMaintenance: row("node on"),
        commands.SetNode: row("node assigned_vote"),
        commands.SetSite: row("node", site=roles.moved_by_site),
        commands.AddNode: row("server cpus memory_mb hardware site version without_networks has_storage"),
        commands.MaintainNode: row("node", on=roles.node_managed_again),
        commands.PatchNode: row("node return_minutes not_after"),
        commands.EvictNode: row("node needs_proof"),
        commands.FenceNode: row("node"),
        commands.ConfirmNodeOff: row("node"),
        commands.StartRole: row(role=roles.brought_online),
        commands.StopRole: row(role=roles.taken_offline),
        commands.MoveRole: row("target", role=roles.taken_offline),
        commands.SetRole: row(
            "role name priority failover_threshold failover_period_h retry_period_s failback failback_from_h "
            "failback_to_h apart_always",
            preferred_owners=roles.other_owner_preferred,
            anti_affinity=roles.separated,
        ),
        commands.ManageRole: row("role", on=roles.role_managed_again),
        commands.CleanUp: row(role=roles.tried_again),
        commands.CreateRole: row("new_role role_type runs access_name address disk node priority"),
        commands.RemoveRole: row("role"),
        commands.AddShare: row("role share disk folder"),
        commands.RemoveShare: row("role share"),
        commands.AddResource: row("role resource_type runs address"),
        commands.RemoveResource: row("resource"),
        commands.BringOnline: row(resource=roles.brought_online),
        commands.TakeOffline: row(resource=roles.machine_taken_offline),
        commands.SimulateFailure: row(resource=roles.failed_machine),
        commands.SetResource: row(" ".join(("resource", *POLICIES)), possible_owners=roles.owner_excluded),
        commands.SetDependencies: row("resource depends_on depends_on_any"),
        commands.MoveDisk: row("target", disk=roles.moved_with_disk),
        commands.SetDisk: row("disk shared redirected", maintenance=roles.offline_with_disk),
        commands.BringDiskOnline: row("disk"),
        commands.TakeDiskOffline: row(disk=roles.offline_with_disk),
        commands.AddDisk: row("unclustered"),
        commands.RemoveDisk: row("disk"),
        commands.RepairDisk: row("disk replacement"),
        commands.AssignDisk: row("disk", assigned_role=roles.disk_taken_away),
        commands.StartCluster: row(),
        commands.StopCluster: row(),
        commands.StartUpdating: row(),
        commands.CreateWindowsReport: row(),
        # Any property but those of the load balancing counts as interrupting.
        commands.SetCluster: row("values"),
        commands.MaintainCluster: row(on=roles.cluster_managed_again),
        commands.MoveCore: row("target"),
        commands.RenameCluster: row("new_name"),
        commands.SetWitness: row("type disk share account voters dynamic disk_only"),
        commands.SetNetwork: row("network name metric", use=roles.addresses_lost),
        commands.SetMigrationNetworks: row("networks"),
        commands.AddAffinityRule: _RULE,
        commands.SetAffinityRule: _RULE,
        commands.RemoveAffinityRule: row("rule"),
        commands.AddStartSet: _START_SET,
        commands.ChangeStartSet: _START_SET,
        commands.RemoveStartSet: row("start_set"),
        # Only simulated clusters have these. A fault stands for an event that nobody requests or approves.
        commands.InjectFault: row("fault"),
        commands.ClearFault: row("type target"),
        commands.SetClock: row("speed"),
        commands.SetLife: row("on"),
    }
)


def has_finders(command: type) -> bool:
    """Return whether commands of this class can have a higher risk than the declared one."""
    return any(FIELDS.get(command, {}).values())


def effects(command: Command, state: State) -> Iterator[CommandEffect]:
    """Yield the effects of all fields. That of a setting counts only if the command changes the setting."""
    named = {*fields_in(command), *dict(values_in(command))}
    finders = FIELDS.get(type(command), {}).items()
    for find in dict.fromkeys(find for name, find in finders if name in named):
        yield from find(command, state) if find else ()
