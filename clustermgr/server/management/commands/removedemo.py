"""Removes the clusters that `loaddemo` has added: all of them, or none."""

from argparse import ArgumentParser
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from django.db import transaction

from clustermgr.connections.services import registration
from clustermgr.server.management.commands.loaddemo import DEMO
from clusters.domain.values.legible import legible
from clusters.models import Cluster
from clusters.operations.services import Refused
from clusters.presenters.words.sentences import sentence


class Command(BaseCommand):
    help = "Delete the demo clusters with their history. Other clusters, copies, accounts, walls and settings stay."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--noinput", "--no-input", action="store_true", help="do not ask for confirmation")

    def handle(self, *args: Any, **options: Any) -> None:
        clusters = [cluster for cluster in Cluster.objects.all() if _is_demo(cluster)]
        if not clusters:
            self.stdout.write("There are no demo clusters.")
            return
        names = legible(", ".join(cluster.name for cluster in clusters))
        if not options["noinput"]:
            _confirm(names)
        with transaction.atomic():
            for cluster in clusters:
                _remove(cluster)
        self.stdout.write(f"Removed: {names}.")


def _is_demo(cluster: Cluster) -> bool:
    """Recognize also the demo of early versions, which did not store when they loaded it."""
    if not cluster.is_simulated or cluster.is_copy:
        return False
    is_early = any((cluster.slug, cluster.description) == (demo.slug, demo.description) for demo in DEMO)
    return cluster.demo_loaded_at is not None or is_early


def _confirm(names: str) -> None:
    try:
        answer = input(f"This deletes {names}, with their history. Type yes to continue: ")
    except EOFError:
        raise CommandError("Nothing was removed. Without a terminal, add --noinput.") from None
    if answer.strip().lower() != "yes":
        raise CommandError("Nothing was removed.")


def _remove(cluster: Cluster) -> None:
    try:
        registration.remove(cluster)
    except Refused as refused:
        raise CommandError(f"Nothing was removed. {legible(cluster.name)}: {sentence(refused.message)}") from refused
