"""Starts a new history of clusters, so that all open pages reload.

This is needed after another program has restored the database, because sequence numbers would then be used twice. With
`--world`, a simulated cluster also starts again from its first day.
"""

from argparse import ArgumentParser
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from django.db import transaction

from clusters.audit.changes import record_change
from clusters.ledger import ledger
from clusters.models import Cluster
from clusters.operations import services
from clusters.presenters.words.sentences import sentence


class Command(BaseCommand):
    help = "Start a new history for these clusters. After you restore a backup, do this for all clusters."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("slug", nargs="*", help="names of the clusters in the URL")
        parser.add_argument("--all", action="store_true", help="all clusters")
        parser.add_argument("--world", action="store_true", help="also restart simulated clusters from their first day")

    def handle(self, *args: Any, **options: Any) -> None:
        clusters = Cluster.objects.all() if options["all"] else Cluster.objects.filter(slug__in=options["slug"])
        unknown = set(options["slug"]) - {cluster.slug for cluster in clusters}
        if unknown or not clusters:
            named = f"There is no cluster named {', '.join(sorted(unknown))}."
            raise CommandError(named if unknown else "Name at least one cluster, or use --all.")
        for cluster in clusters:
            # Without --world, keep the observed rows. The next observation corrects them.
            if options["world"]:
                _reset(cluster)
            else:
                ledger.start_new_history(cluster.pk)
            record_change(cluster, "reset" if options["world"] else "new history", {})
            self.stdout.write(f"{cluster}: a new history was started.")


def _reset(cluster: Cluster) -> None:
    try:
        with transaction.atomic():
            services.require_unprotected(cluster)
            ledger.reset(cluster.pk)
    except services.Refused as refused:
        raise CommandError(f"{cluster} was not reset. {sentence(refused.message)}") from refused
