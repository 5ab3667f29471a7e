"""Names the tables and their fields for administrators.

The models do not contain these names, because each change of a name would need a migration.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.contrib import admin
from django.db.models import Model
from django.utils.translation import gettext_lazy as lazy

from clusters import models
from clusters.presenters.words.fields import FIELDS

if TYPE_CHECKING:
    from django.utils.functional import _StrPromise


def call(model: type[Model], one: _StrPromise, many: _StrPromise) -> None:
    """Set the names of a table, in the singular and the plural, and of its fields."""
    model._meta.verbose_name = one
    model._meta.verbose_name_plural = many
    for field in model._meta.fields:
        if field.name in FIELDS:
            field.verbose_name = FIELDS[field.name]


call(models.Cluster, lazy("cluster"), lazy("clusters"))
call(models.Copy, lazy("copy of a cluster"), lazy("copies of clusters"))
call(models.Ledger, lazy("controller lease"), lazy("controller leases"))
call(models.Source, lazy("data source"), lazy("data sources"))
call(models.ClusterInfo, lazy("cluster state"), lazy("cluster states"))
call(models.Node, lazy("node"), lazy("nodes"))
call(models.Network, lazy("network"), lazy("networks"))
call(models.Interface, lazy("network connection"), lazy("network connections"))
call(models.Disk, lazy("disk"), lazy("disks"))
call(models.StoragePool, lazy("storage pool"), lazy("storage pools"))
call(models.UnclusteredDisk, lazy("disk outside the cluster"), lazy("disks outside the cluster"))
call(models.VolumeAccess, lazy("volume access"), lazy("volume access entries"))
call(models.Witness, lazy("witness"), lazy("witnesses"))
call(models.Role, lazy("role"), lazy("roles"))
call(models.Resource, lazy("resource"), lazy("resources"))
call(models.GroupSet, lazy("group set"), lazy("group sets"))
call(models.AffinityRule, lazy("affinity rule"), lazy("affinity rules"))
call(models.Protection, lazy("delete protection"), lazy("delete protections"))
call(models.Limits, lazy("unavailable actions"), lazy("unavailable actions"))
call(models.ActiveFault, lazy("fault"), lazy("faults"))
call(models.Operation, lazy("operation"), lazy("operations"))
call(models.Incident, lazy("incident"), lazy("incidents"))
call(models.Inquiry, lazy("forecast"), lazy("forecasts"))
call(models.Claim, lazy("reserved object"), lazy("reserved objects"))
call(models.Change, lazy("change"), lazy("changes"))
call(models.Transition, lazy("history entry"), lazy("history entries"))
call(models.LogEntry, lazy("cluster event"), lazy("cluster events"))
call(models.MaskedNumber, lazy("masked name"), lazy("masked names"))
call(models.Gauge, lazy("measured object"), lazy("measured objects"))
call(models.Sample, lazy("measurement"), lazy("measurements"))
call(models.HiddenColumns, lazy("column selection"), lazy("column selections"))
call(models.SavedQuery, lazy("saved query"), lazy("saved queries"))
call(models.Grant, lazy("access right"), lazy("access rights"))
call(models.GroupGrant, lazy("access right of a group"), lazy("access rights of groups"))
call(models.LimitedPermission, lazy("limited permission"), lazy("limited permissions"))
call(models.RefusedSignIn, lazy("refused sign-in"), lazy("refused sign-ins"))
call(models.WrongTries, lazy("failed password attempts"), lazy("failed password attempts"))
call(models.ChangeCount, lazy("count of changes"), lazy("counts of changes"))
call(models.Total, lazy("total for monitoring"), lazy("totals for monitoring"))
call(models.StoredState, lazy("stored state"), lazy("stored states"))
call(models.Outage, lazy("time without a response"), lazy("times without a response"))
call(models.Blob, lazy("stored simulation"), lazy("stored simulations"))

admin.site.site_header = admin.site.site_title = lazy("Cluster Console: administration")
