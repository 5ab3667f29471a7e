"""Validates a cluster, like the page "Validate cluster", and prints the report. Nothing is interrupted or stored."""

import sys
from argparse import ArgumentParser
from datetime import timedelta
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from django.utils import timezone
from django.utils.translation import gettext as _

from clustermgr.maintenance.domain.validation.definition import ValidationVerdict
from clustermgr.maintenance.domain.validation.run import run_all
from clustermgr.maintenance.presenters.validation.lines import report_text
from clusters.ledger import sources
from clusters.models import Cluster
from clusters.operations import services
from clusters.presenters.current_state import snapshot_of
from clusters.presenters.words.durations import duration
from clusters.presenters.words.sentences import sentence

UNKNOWN = 2
"""The exit code if the state of the cluster is unknown."""
MAX_AGE = timedelta(minutes=5)
"""An older state says nothing about the cluster: then no console is running."""


class Command(BaseCommand):
    help = "Validate a cluster and print the report. The exit code is 1 if a test failed, and 2 if it could not be run."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("cluster", help="the cluster's name in the URL")

    def handle(self, *args: Any, **options: Any) -> None:
        """Test the state that the running console has observed last."""
        cluster = Cluster.objects.filter(slug=options["cluster"]).first()
        if cluster is None:
            error = _("There is no cluster named %(slug)s.") % {"slug": options["cluster"]}
            raise CommandError(error, returncode=UNKNOWN)
        snapshot = snapshot_of(cluster)
        if refusal := services.unavailable_reason(cluster):
            raise CommandError(sentence(refusal), returncode=UNKNOWN)
        seen_at = sources.last_response(cluster.pk)
        if snapshot.at is None or seen_at is None:
            raise CommandError(_("The cluster has not responded yet."), returncode=UNKNOWN)
        age = timezone.now() - seen_at
        said = _("The cluster last responded %(age)s ago.") % {"age": duration(max(age, timedelta(0)))}
        if age > MAX_AGE:
            raise CommandError(said + " " + _("Start the console first."), returncode=UNKNOWN)
        run = run_all(snapshot.state, snapshot.at)
        self.stdout.write("\n".join(report_text(cluster.name, run)))
        self.stdout.write(f"\n{said}")
        if run.count(ValidationVerdict.FAILED):
            sys.exit(1)
