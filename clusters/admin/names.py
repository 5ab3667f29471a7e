"""Names the tables and their fields for administrators.

The models do not contain these names, because each change of a name would need a migration.
"""

from collections.abc import Collection
from functools import partial

from django.db.models import Model
from django.utils.translation import gettext_lazy as lazy
from django_stubs_ext import StrPromise

from clusters import models
from clusters.domain.values.registries import Registration
from clusters.presenters.words.fields import FIELDS


def model_names(
    model: type[Model], one: StrPromise, many: StrPromise, *, except_fields: Collection[str] = ()
) -> Registration:
    """Return the addition that names a table, in the singular and the plural.

    Its fields get the names that `FIELDS` has by then. `except_fields` keep their own, because the same name
    means something else there.
    """
    return Registration(partial(_set_names, model, one, many, except_fields))


def _set_names(model: type[Model], one: StrPromise, many: StrPromise, except_fields: Collection[str]) -> None:
    model._meta.verbose_name = one
    model._meta.verbose_name_plural = many
    for field in model._meta.fields:
        if field.name in FIELDS and field.name not in except_fields:
            field.verbose_name = FIELDS[field.name]


TEXTS = (
    model_names(models.Cluster, lazy("cluster"), lazy("clusters")),
    model_names(models.Copy, lazy("copy of a cluster"), lazy("copies of clusters")),
    model_names(models.Ledger, lazy("controller lease"), lazy("controller leases")),
    model_names(models.Source, lazy("data source"), lazy("data sources")),
    model_names(models.ClusterInfo, lazy("cluster state"), lazy("cluster states")),
    model_names(models.Node, lazy("node"), lazy("nodes")),
    model_names(models.Network, lazy("network"), lazy("networks")),
    model_names(models.Interface, lazy("network connection"), lazy("network connections")),
    model_names(models.Disk, lazy("disk"), lazy("disks")),
    model_names(models.PoolVirtualDisk, lazy("virtual disk"), lazy("virtual disks")),
    model_names(models.PhysicalDisk, lazy("physical disk"), lazy("physical disks")),
    model_names(models.StorageJob, lazy("storage job"), lazy("storage jobs")),
    model_names(models.StoragePool, lazy("storage pool"), lazy("storage pools")),
    model_names(models.UnclusteredDisk, lazy("disk outside the cluster"), lazy("disks outside the cluster")),
    model_names(models.VolumeAccess, lazy("volume access"), lazy("volume access entries")),
    model_names(models.Witness, lazy("witness"), lazy("witnesses")),
    model_names(models.Role, lazy("role"), lazy("roles")),
    model_names(models.Resource, lazy("resource"), lazy("resources")),
    model_names(models.GroupSet, lazy("group set"), lazy("group sets")),
    model_names(models.AffinityRule, lazy("affinity rule"), lazy("affinity rules")),
    model_names(models.Protection, lazy("delete protection"), lazy("delete protections")),
    model_names(models.Limits, lazy("unavailable actions"), lazy("unavailable actions")),
    model_names(models.ActiveFault, lazy("fault"), lazy("faults")),
    model_names(models.Operation, lazy("operation"), lazy("operations")),
    model_names(models.Incident, lazy("incident"), lazy("incidents")),
    model_names(models.NodeAbsence, lazy("absence of a node"), lazy("absences of nodes")),
    model_names(models.Inquiry, lazy("forecast"), lazy("forecasts")),
    model_names(models.Claim, lazy("reserved object"), lazy("reserved objects")),
    model_names(models.Change, lazy("change"), lazy("changes")),
    model_names(models.Transition, lazy("history entry"), lazy("history entries")),
    model_names(models.LogEntry, lazy("cluster event"), lazy("cluster events")),
    model_names(models.MaskedNumber, lazy("masked name"), lazy("masked names")),
    model_names(models.Gauge, lazy("measured object"), lazy("measured objects")),
    model_names(models.Sample, lazy("measurement"), lazy("measurements")),
    model_names(models.FirstSteps, lazy("first steps of a user"), lazy("first steps of users")),
    model_names(models.HiddenColumns, lazy("column selection"), lazy("column selections")),
    model_names(models.SavedQuery, lazy("saved query"), lazy("saved queries")),
    model_names(models.Grant, lazy("access right"), lazy("access rights")),
    model_names(models.GroupGrant, lazy("access right of a group"), lazy("access rights of groups")),
    model_names(models.LimitedPermission, lazy("limited right"), lazy("limited rights")),
    model_names(models.RefusedSignIn, lazy("refused sign-in"), lazy("refused sign-ins")),
    model_names(models.WrongTries, lazy("failed password attempts"), lazy("failed password attempts")),
    model_names(models.ChangeCount, lazy("count of changes"), lazy("counts of changes")),
    model_names(models.Total, lazy("total for monitoring"), lazy("totals for monitoring")),
    model_names(models.StoredAnswer, lazy("stored answer of the API"), lazy("stored answers of the API")),
    model_names(models.StoredState, lazy("stored state"), lazy("stored states")),
    model_names(models.ListOrder, lazy("order of a list"), lazy("orders of lists")),
    model_names(models.Outage, lazy("time without a response"), lazy("times without a response")),
    model_names(models.Blob, lazy("stored simulation"), lazy("stored simulations")),
)
