"""Patching runs and validation reports among the changes that programs follow."""

from clustermgr.maintenance.api.patching_values import describe_run
from clustermgr.maintenance.api.validation_values import describe_validation
from clustermgr.maintenance.models import PatchingRun, ValidationRun
from clusters.api.watching.objects import StoredKind

KINDS = {
    "patching": StoredKind(
        endpoint="patching",
        model=PatchingRun,
        describe=lambda row, cluster, texts: describe_run(cluster.slug, row, texts.lookups.names),
    ),
    "validation": StoredKind(
        endpoint="validations",
        model=ValidationRun,
        describe=lambda row, cluster, _: describe_validation(cluster.slug, row),
    ),
}
