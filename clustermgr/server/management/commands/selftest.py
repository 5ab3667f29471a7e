"""Runs the self-test of a Windows cluster, prints its results, and writes its recording. No console has to run."""

import asyncio
import os
import sys
from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from django.utils import timezone
from django.utils.translation import gettext as _

from clustermgr.connections.presenters.self_test import result_lines
from clustermgr.connections.services import self_tests
from clusters.contract.backend import BackendError
from clusters.contract.self_tests import LISTEN_SECONDS
from clusters.domain.messages import say
from clusters.models import Cluster
from clusters.presenters.words.durations import duration
from clusters.presenters.words.sentences import sentence

NOT_RUN = 2
MAX_LISTEN_SECONDS = 3600


class Command(BaseCommand):
    help = "Test all reads of a Windows cluster. The exit code is 1 if a test failed, and 2 if none could be run."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("cluster", help="the cluster's name in the URL")
        parser.add_argument(
            "--output", type=Path, default=Path(), metavar="FILE", help="file or folder for the anonymised recording"
        )
        parser.add_argument(
            "--listen",
            type=int,
            default=LISTEN_SECONDS,
            metavar="SECONDS",
            help="time to wait for notifications (%(default)s)",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        cluster = _cluster(options["cluster"])
        path = _path(options["output"])
        listen_s = options["listen"]
        if not 0 <= listen_s <= MAX_LISTEN_SECONDS:
            raise CommandError(_("--listen must be between 0 and 3600 seconds."), returncode=NOT_RUN)
        note = _("The test takes at least %(time)s. To test notifications, move an unimportant role meanwhile.")
        self.stdout.write(note % {"time": duration(listen_s)} + "\n\n")
        self.stdout.flush()
        try:
            report = asyncio.run(self_tests.run(cluster, lambda _percent: None, listen_s))
        except BackendError as error:
            raise CommandError(sentence(error.message), returncode=NOT_RUN) from error
        self.stdout.write("\n".join(result_lines(report.sections)))
        try:
            path.write_text(report.recording, encoding="utf-8")
        except OSError as error:
            raise _not_writable(path) from error
        self.stdout.write(_("The anonymised recording is in %(file)s.") % {"file": path})
        request = _(
            "The console is tested only against a simulation of Windows. Please send us the recording, also if all "
            "tests have passed: open an issue with the template “Windows report” in the console’s repository."
        )
        self.stderr.write(request, str)
        if report.has_failed:
            sys.exit(1)


def _cluster(typed: str) -> Cluster:
    """Return the cluster with this name in the URL, or else the only one with this displayed name."""
    name = typed.strip()
    for lookup in ("slug", "slug__iexact", "name__iexact"):
        if len(found := Cluster.objects.filter(**{lookup: name})) == 1:
            if not self_tests.has_self_test(found[0]):
                raise CommandError(sentence(say("self-test-unavailable")), returncode=NOT_RUN)
            return found[0]
    raise CommandError(_("There is no cluster named %(slug)s.") % {"slug": name}, returncode=NOT_RUN)


def _path(given: Path) -> Path:
    """Return the file for the recording. Checks it now, because the test takes minutes."""
    path = given.expanduser()
    path = path / self_tests.file_name(timezone.now()) if path.is_dir() else path
    if not path.parent.is_dir() or not os.access(path if path.exists() else path.parent, os.W_OK):
        raise _not_writable(path)
    return path


def _not_writable(path: Path) -> CommandError:
    text = _("The file %(file)s cannot be written. Choose another one with --output.")
    return CommandError(text % {"file": path}, returncode=NOT_RUN)
