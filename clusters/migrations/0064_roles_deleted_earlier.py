"""Records the roles that were deleted or went missing before the console followed their identities."""

from django.db import migrations


def record_deletions(apps, editor):
    operations = apps.get_model("clusters", "Operation").objects
    ended = apps.get_model("clusters", "EndedRole").objects
    for row in operations.filter(action="delete-vm", status="succeeded").exclude(submitted_at=None):
        ended.create(cluster_id=row.cluster_id, role=row.subject, seq=row.seq, at=row.submitted_at)
        earlier = operations.filter(cluster_id=row.cluster_id, subject=row.subject, pk__lte=row.pk)
        earlier.filter(subject_kind__in=("role", "resource")).update(is_outdated=True)


def record_missing_roles(apps, editor):
    """A permission or protection for a missing role must not count for the next one with its id."""
    permissions, protections, roles, changes, unconfirmed = (
        apps.get_model("clusters", name).objects
        for name in ("LimitedPermission", "Protection", "Role", "Change", "UnconfirmedRole")
    )
    named = set(permissions.filter(limit_kind="machine").values_list("cluster_id", "limit_value"))
    protected = protections.filter(gone=False, key__startswith="role/").values_list("cluster_id", "key")
    named.update((cluster, key.removeprefix("role/")) for cluster, key in protected)
    # Windows gives no id twice. In a cluster that was never read, nothing is missing.
    ledgers = apps.get_model("clusters", "Ledger").objects.exclude(cluster__backend="windows").exclude(at=None)
    numbers = dict(ledgers.values_list("cluster_id", "seq"))
    for cluster, role in sorted(named):
        if cluster in numbers and not roles.filter(cluster_id=cluster, key=role, gone=False).exists():
            values = changes.filter(cluster_id=cluster, kind="vm", key=role, after__isnull=False).order_by("-seq")
            last = values.values_list("after", flat=True).first() or {}
            identity = last.get("uuid", "").lower()
            unconfirmed.create(cluster_id=cluster, role=role, identity=identity, seq=numbers[cluster], was_missing=True)


class Migration(migrations.Migration):

    dependencies = [
        ("clusters", "0063_identities_of_roles"),
    ]

    operations = [
        migrations.RunPython(record_deletions, migrations.RunPython.noop),
        migrations.RunPython(record_missing_roles, migrations.RunPython.noop),
    ]
