"""Prints a cluster as the set-up of a scenario (docs/reference/scenarios.md)."""

from argparse import ArgumentParser
from datetime import datetime
from typing import Any
from zoneinfo import ZoneInfo

from django.core.management.base import BaseCommand, CommandError
from django.utils.translation import gettext as _

from clustermgr.rehearsals.services import copies
from clustermgr.server.backend_table.setups import NEUTRAL_NAME, differences, write_setup
from clusters.domain.state import State
from clusters.domain.times.moments import parse_moment
from clusters.ledger import snapshots
from clusters.ledger.past import states as past
from clusters.models import Cluster
from clusters.presenters.words.sentences import sentence


class Command(BaseCommand):
    help = "Print a cluster as the set-up of a scenario. What the copy does differently is printed as errors are."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("cluster", help="the cluster's name, or its name in the URL")
        parser.add_argument("--at", metavar="TIME", help="a moment in the cluster's time zone: 2026-01-05T08:00")
        parser.add_argument("--replace-names", action="store_true", help="replace names, ids, addresses and paths")

    def handle(self, *args: Any, **options: Any) -> None:
        """Copy the state that the console has stored. Raises CommandError."""
        cluster = _cluster(options["cluster"])
        state, at = _present(cluster) if options["at"] is None else _earlier(cluster, options["at"])
        if not state.nodes():
            raise CommandError(_("The cluster has not responded yet."))
        name = NEUTRAL_NAME if options["replace_names"] else state.cluster.name or cluster.name
        copies.record_copy(cluster, None, "standard output", at, options["replace_names"])
        self.stdout.write(write_setup(state, at, ZoneInfo(cluster.time_zone), name, options["replace_names"]))
        for difference in differences(state):
            if difference.matters:
                self.stderr.write(f"{sentence(difference.what)} {sentence(difference.effect)}", style_func=str)


def _cluster(name: str) -> Cluster:
    text = name.strip()
    found = Cluster.objects.filter(slug__iexact=text)[:2] or Cluster.objects.filter(name__iexact=text)[:2]
    if not found:
        raise CommandError(_("There is no cluster named %(slug)s.") % {"slug": name})
    if len(found) > 1:
        raise CommandError(_("Several clusters have this name. Use the name in the URL of the cluster."))
    return found[0]


def _present(cluster: Cluster) -> tuple[State, datetime]:
    at = past.present_moment(cluster.pk)
    if at is None:
        raise CommandError(_("The cluster has not responded yet."))
    return snapshots.current(cluster.pk).state, at


def _earlier(cluster: Cluster, text: str) -> tuple[State, datetime]:
    at = parse_moment(text, ZoneInfo(cluster.time_zone))
    if at is None:
        raise CommandError(_("%(text)s is not a date and time. Write it as 2026-01-05T08:00.") % {"text": text})
    now = past.present_moment(cluster.pk)
    snapshot = past.snapshot_at(cluster.pk, at) if now and at <= now else None
    if snapshot is None:
        raise CommandError(_("The history of the cluster does not contain this moment."))
    return snapshot.state, at
