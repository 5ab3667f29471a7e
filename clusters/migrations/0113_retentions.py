"""Stores the retentions. Earlier versions did not, so without its setting, the oldest record says how long one was."""

from django.conf import settings
from django.db import migrations, models
from django.db.models import Exists, Min, OuterRef
from django.utils import timezone

DEFAULT_DAYS = {"HISTORY_DAYS": 90, "AUDIT_DAYS": 400}
MAX_DAYS = 36_500


def store_retentions(apps, schema_editor):
    for name, times in (("HISTORY_DAYS", _oldest_history(apps)), ("AUDIT_DAYS", _oldest_audit_entry(apps))):
        age = max(((timezone.now() - time).days for time in times if time), default=0)
        days = getattr(settings, name, None) or min(age, MAX_DAYS)
        if days > DEFAULT_DAYS[name]:
            apps.get_model("clusters", "Retention").objects.create(name=name, days=days)


def _oldest_history(apps):
    Change = apps.get_model("clusters", "Change")
    for cluster_id in apps.get_model("clusters", "Cluster").objects.values_list("pk", flat=True):
        changes = Change.objects.filter(cluster_id=cluster_id)
        # The first value of an object stays beyond any retention.
        earlier = changes.filter(kind=OuterRef("kind"), key=OuterRef("key"), seq__lt=OuterRef("seq"))
        yield changes.filter(Exists(earlier)).order_by("seq").values_list("recorded_at", flat=True).first()
    yield _oldest(apps, "Transition", "recorded_at")
    yield _oldest(apps, "Operation", "ended_at")


def _oldest_audit_entry(apps):
    yield _oldest(apps, "AuditEntry", "sealed_at")


def _oldest(apps, model, field):
    return apps.get_model("clusters", model).objects.aggregate(time=Min(field))["time"]


class Migration(migrations.Migration):
    dependencies = [("clusters", "0112_accepted_limits")]

    operations = [
        migrations.CreateModel(
            name="Retention",
            fields=[
                ("name", models.CharField(max_length=40, primary_key=True, serialize=False)),
                ("days", models.PositiveIntegerField()),
            ],
        ),
        migrations.RunPython(store_retentions, migrations.RunPython.noop),
    ]
