"""What the app for status walls adds to the core."""

from django.db.models.signals import post_delete, post_save

from clustermgr.alerts.models import Silence
from clustermgr.walls import admin, live
from clustermgr.walls.services import planned_work
from clusters.extending import Extension, on
from clusters.live.page_views import OWN_VIEWS
from clusters.live.regions import REGIONS

EXTENSION = Extension(
    texts=admin.TEXTS,
    pages=(
        OWN_VIEWS.plus_new({"wall": live.find_view}),
        REGIONS.plus_new(live.WALL_REGIONS),
    ),
    signals=(
        on(post_save, planned_work.show_change, sender=Silence),
        on(post_delete, planned_work.show_change, sender=Silence),
    ),
)
