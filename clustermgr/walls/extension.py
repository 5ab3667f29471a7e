"""What the app for status walls adds to the core."""

from django.db.models.signals import post_delete, post_save

from clustermgr.alerts.models import Silence
from clustermgr.walls import admin, live
from clustermgr.walls.presenters.first_step import wall_step
from clustermgr.walls.presenters.masked_search import find_masked
from clustermgr.walls.services import planned_work
from clusters.extending import Extension, on
from clusters.live.page_views import OWN_VIEWS
from clusters.live.regions import REGIONS
from clusters.live.visitors import KEY_HOLDERS
from clusters.presenters.pages.first_steps import FURTHER_STEPS
from clusters.presenters.pages.search_results import MASKED_NAME_FINDERS

EXTENSION = Extension(
    rules=(KEY_HOLDERS.register(live.SCREENS),),
    texts=admin.TEXTS,
    pages=(
        OWN_VIEWS.register_unique({"wall": live.find_view}),
        REGIONS.register_unique(live.WALL_REGIONS),
        MASKED_NAME_FINDERS.register(find_masked),
        FURTHER_STEPS.register(wall_step),
    ),
    signals=(
        on(post_save, planned_work.show_change, sender=Silence),
        on(post_delete, planned_work.show_change, sender=Silence),
    ),
    api=("clustermgr.walls.api",),
)
