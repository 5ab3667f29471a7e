"""Adds the two simulated demo clusters: a large one with a recent version, and a small one with an old version.

Both start with an hour of history. Demo clusters that already exist are not changed.
"""

from argparse import ArgumentParser
from dataclasses import dataclass
from datetime import timedelta
from typing import Any
from uuid import uuid4

from django.conf import settings
from django.core.management.base import BaseCommand
from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext_noop

from clustermgr.connections.services.pairs import PAIR, REPLICA_OF
from clustermgr.rehearsals.services import runs
from clustermgr.server import first_hour
from clustermgr.walls.models import Wall
from clustermgr.walls.presenters.first_step import DEMO_WALL
from clusters.forms.time_zones import own_zone
from clusters.models import Cluster
from clusters.operations import services

ZONE = "Europe/Amsterdam"


@dataclass(frozen=True, slots=True)
class Demo:
    slug: str
    name: str
    profile: str
    description: str
    options: dict[str, object]


LARGE = gettext_noop("Six nodes, sixty virtual machines on shared volumes")
SMALL = gettext_noop("Two nodes with ordinary clustered disks")
DEMO = (
    Demo("amsterdam", "AMS-CLUSTER01", "2025", LARGE, {"sample": "amsterdam", "idle_machine": "APP-TEST-07"}),
    Demo("utrecht", "UTR-CLUSTER01", "2008R2", SMALL, {"sample": "utrecht"}),
)
_SITE: dict[str, object] = {"sample": "sized", "profile": "2025", "nodes": 3, "machines": 9, "name": "RTD"}
PRIMARY = gettext_noop("Storage Spaces Direct, with replicas at a second site")
REPLICA = gettext_noop("The second site, with the replicas")
WITH_REPLICAS = (
    Demo(
        "rotterdam",
        "RTD-CLUSTER01",
        "2025",
        PRIMARY,
        {**_SITE, "cluster_name": "RTD-CLUSTER01", "pool": "three-way-mirror"},
    ),
    Demo("rotterdam-dr", "RTD-DR01", "2025", REPLICA, {**_SITE, "cluster_name": "RTD-DR01", REPLICA_OF: "rotterdam"}),
)


class Command(BaseCommand):
    help = "Add the simulated demo clusters that do not exist yet."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--rehearse", action="store_true", help="let the console run their rehearsals once")
        parser.add_argument(
            "--full", action="store_true", help="also add a pool, replicas, a wall and a day of readings"
        )

    def handle(self, *args: Any, **options: Any) -> None:
        length = first_hour.DAY if options["full"] else first_hour.HOUR
        groups = [*((demo,) for demo in DEMO), *([WITH_REPLICAS] if options["full"] else [])]
        for group in groups:
            if Cluster.objects.filter(slug__in=[demo.slug for demo in group]).exists():
                self.stdout.write(f"{group[0].name} already exists.")
                continue
            for demo, cluster in zip(group, _add(group, length), strict=True):
                if options["rehearse"] and demo in DEMO:
                    runs.request(cluster, first_hour.requester(), timezone.now())
                self.stdout.write(f"{demo.name} was added: {demo.description}.")
        if options["full"] and not Wall.objects.exists():
            Wall.objects.create(
                name="Demo",
                slug=DEMO_WALL,
                language=settings.LANGUAGE_CODE,
                time_zone=own_zone(),
                shows_accounts=True,
                dim_from=None,
                dim_until=None,
            )


def _add(group: tuple[Demo, ...], length: timedelta) -> list[Cluster]:
    """Add one cluster, or the two of a pair, with so much history."""
    # Stored in the options, because the simulator needs the same start date after every restart.
    began = timezone.now().replace(microsecond=0) - length
    shared: dict[str, object] = {"began": began.isoformat(), "AutoBalancerMode": 0, "has_past": True}
    shared |= {"loaded": (began + length).isoformat(), **({PAIR: str(uuid4())} if len(group) > 1 else {})}
    terms = {}
    with transaction.atomic():  # so that a running console cannot take control of a cluster first
        for demo in group:
            fields = {"profile": demo.profile, "time_zone": ZONE, "description": demo.description}
            cluster = services.add_cluster(demo.slug, demo.name, "simulator", demo.options | shared, **fields)
            terms[cluster] = first_hour.acquire_lease(cluster)
    first_hour.simulate(terms, began, length)
    return list(terms)
