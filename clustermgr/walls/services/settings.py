"""The settings of walls, and how a change reaches the screens."""

from functools import partial
from statistics import mode

from django.conf import settings
from django.db import transaction
from django.utils.text import slugify
from django.utils.translation import gettext as _

from clustermgr.walls.models import Wall
from clustermgr.walls.services import screens
from clusters.forms.time_zones import own_zone, zones
from clusters.ledger import notify
from clusters.models import Cluster
from clusters.models.cluster import all_clusters
from clusters.presenters.person_zone import person_zone


def new_wall(language: str) -> Wall:
    """Return a wall with the usual settings, which is not stored yet."""
    supported = language if language in dict(settings.LANGUAGES) else settings.LANGUAGE_CODE
    name = "" if Wall.objects.exists() else _("Operations room")
    return Wall(name=name, language=supported, time_zone=_usual_zone())


def _usual_zone() -> str:
    """Return the time zone of the browser. A program gets that of most clusters, or else that of this computer."""
    if person_zone() in zones():
        return person_zone()
    used = [cluster.time_zone for cluster in all_clusters(Cluster.objects.order_by("pk"))]
    return mode(used) if used else own_zone()


def free_slug(name: str) -> str:
    """Return the last part of the address for a new wall with this name."""
    slug = slugify(name)[:90].strip("-_") or "wall"
    taken = set(Wall.objects.filter(slug__startswith=slug).values_list("slug", flat=True))
    numbered = (f"{slug}-{number}" for number in range(2, len(taken) + 3))
    return next(candidate for candidate in (slug, *numbered) if candidate not in taken)


def update_screens(wall: Wall) -> None:
    """Make the open pages of its screens load the wall again after this transaction."""
    for screen in wall.screens.filter(revoked_at=None):
        transaction.on_commit(partial(notify.account_changed, screens.account(screen)))


def delete(wall: Wall) -> None:
    """Delete the wall. Its screens lose their access."""
    with transaction.atomic():
        update_screens(wall)
        wall.delete()
