"""What the app for status walls adds to the core."""

from django.db.models.signals import post_delete, post_save

from clustermgr.alerts.models import Silence
from clustermgr.walls.services import planned_work
from clusters.extending import Extension, on

EXTENSION = Extension(
    signals=(
        on(post_save, planned_work.show_change, sender=Silence),
        on(post_delete, planned_work.show_change, sender=Silence),
    ),
)
