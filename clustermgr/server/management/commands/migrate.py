"""Django's `migrate`, which refuses to change the stored format under running processes."""

from typing import Any

from django.core.management.base import CommandParser
from django.core.management.commands import migrate

from clustermgr.server.upgrades.refusals import require_safe_migration


class Command(migrate.Command):
    help = "Upgrade the database to the stored format of this version. Stop processes of other versions first."

    def add_arguments(self, parser: CommandParser) -> None:
        super().add_arguments(parser)
        parser.add_argument(
            "--while-running",
            action="store_true",
            help="migrate although processes with another stored format are running; they stop their work",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        """Migrate, unless that would harm running processes. Raises CommandError."""
        if not any(options[name] for name in ("while_running", "plan", "check_unapplied", "prune")):
            require_safe_migration(has_target=bool(options["migration_name"]))
        super().handle(*args, **options)
