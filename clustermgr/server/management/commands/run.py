"""Prepares and starts the console, so that one command is enough on a new machine."""

from typing import Any

from django.core.management import call_command

from clustermgr.server.management.commands import serve
from clustermgr.server.start.database import migrate_if_needed
from clustermgr.server.start.static_files import collect_if_needed


class Command(serve.Command):
    """Like `serve`, after the database, the static files and the first administrator are ready."""

    help = "Prepare the database, the static files, the first administrator and the demo, then serve the console."

    def handle(self, *args: Any, **options: Any) -> None:
        migrate_if_needed(self._name_step)
        collect_if_needed()
        call_command("firststart", host=options["host"], port=options["port"], rehearse=True, full_demo=True)
        super().handle(*args, **options)

    def _name_step(self, step: str) -> None:
        self.stdout.write(step)
        self.stdout.flush()
