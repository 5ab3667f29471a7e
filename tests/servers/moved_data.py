"""Prepares and describes the data that moves to PostgreSQL. Runs in `manage.py shell` of that installation."""

import json
from datetime import datetime
from hashlib import sha256

from django.apps import apps
from django.contrib.admin.models import CHANGE, LogEntry
from django.contrib.auth.models import Group, Permission, User
from django.contrib.contenttypes.models import ContentType
from django.contrib.sessions.models import Session
from django.db.models import Model
from django.utils import timezone

from clusters.access import tokens
from clusters.models import ApiToken, Cluster
from clusters.operations.services import add_cluster, remove_cluster

NUMBERED_BY_MIGRATE = (ContentType, Permission)
TOKEN = "for a removed cluster"


def add_samples() -> None:
    """Store references to every permission and content type, and a token for the newest cluster, which is removed."""
    user = User.objects.create_user("moved", is_staff=True)
    group = Group.objects.create(name="moved")
    user.groups.add(group)
    permissions = list(Permission.objects.all())
    user.user_permissions.set(permissions[::3])
    group.permissions.set(set(permissions) - set(permissions[::3]))
    for kind in ContentType.objects.all():
        LogEntry.objects.create(user=user, content_type=kind, object_repr=kind.model, action_flag=CHANGE)
    cluster = add_cluster("removed", "Removed", "simulator", {})
    tokens.create(user, TOKEN, ["read"], timezone.now(), clusters=[cluster.pk])
    remove_cluster(cluster, is_approved=True)


def print_clusters_of_token() -> None:
    """Add a cluster, and print the clusters of the sample token."""
    add_cluster("later", "Later", "simulator", {})
    allowed = Cluster.objects.filter(pk__in=ApiToken.objects.get(name=TOKEN).clusters)
    print(json.dumps([cluster.slug for cluster in allowed]))


def print_rows() -> None:
    """Print the rows of each table, with names instead of the numbers of permissions and content types."""
    tables = {}
    for model in apps.get_models(include_auto_created=True):
        if model is not Session and not model._meta.proxy:
            tables[model._meta.label] = sorted(_described(row) for row in model._base_manager.all())
    print(json.dumps(tables))


def _described(row: Model) -> str:
    if isinstance(row, NUMBERED_BY_MIGRATE):
        return _as_text(row)
    values = {}
    for field in row._meta.concrete_fields:
        name = field.name if field.related_model in NUMBERED_BY_MIGRATE else field.attname
        values[field.name] = getattr(row, name)
    if row._meta.auto_created:
        del values["id"]  # nothing refers to a row of a many-to-many table
    return json.dumps(values, sort_keys=True, default=_as_text)


def _as_text(value: object) -> str:
    if isinstance(value, NUMBERED_BY_MIGRATE):
        return ".".join(value.natural_key())
    if isinstance(value, datetime):
        return value.isoformat(timespec="milliseconds")  # all that `dumpdata` keeps
    if isinstance(value, bytes | memoryview):
        return sha256(value).hexdigest()
    return str(value)
