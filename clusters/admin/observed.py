"""Read-only pages for all kinds of observed objects. `clustermgr.bulk` has the list of roles."""

from typing import ClassVar

from clusters import models
from clusters.admin import readonly
from clusters.admin.readonly import ReadOnly


class ObservedAdmin(ReadOnly):
    """The base of all pages for observed objects. `seq` is the number of the last change."""

    search_fields: ClassVar[tuple[str, ...]] = ("name", "=key")
    ordering = ("cluster", "name")


def show(model: type[models.Observed], columns: str, filters: str = "") -> None:
    """Register the page of a model with these columns and filters, in addition to those that all pages have."""
    readonly.show(model, ObservedAdmin, f"name cluster {columns} seq gone", f"{filters} cluster gone")


show(models.ClusterInfo, "profile quorum_model has_quorum votes votes_needed votes_present survives", "has_quorum")
show(models.Node, "state paused drain assigned_vote current_vote memory_mb memory_used_mb", "state paused drain")
show(models.Network, "state use subnet migration_rank", "state use")
show(models.Interface, "node network state address", "state")
show(models.Disk, "state use role owner capacity_mb used_mb path", "state use")
show(models.StoragePool, "state health owner", "state")
show(models.PoolVirtualDisk, "health disk", "health")
show(models.PhysicalDisk, "health node", "health")
show(models.StorageJob, "state", "state")
show(models.UnclusteredDisk, "number capacity_mb used_mb file_system unreachable_from")
show(models.VolumeAccess, "disk node state reason", "state")
show(models.Witness, "type state vote disk", "type state")
show(models.Resource, "type role state restart_action locked", "state type")
show(models.GroupSet, "members providers trigger startup_delay_s")
show(models.AffinityRule, "rule_type strength members", "rule_type strength")
show(models.Protection, "set_by set_at reason")
show(models.Limits, "refuses")
show(models.ActiveFault, "type target since", "type")
