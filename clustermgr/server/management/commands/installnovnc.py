"""Installs noVNC, which shows the screens of virtual machines in the browser."""

from typing import Any

from django.core.management.base import BaseCommand

from clustermgr.server import novnc
from clustermgr.server.configuration import folders
from clustermgr.server.start.static_files import collect_if_needed


class Command(BaseCommand):
    help = "Download noVNC, which shows the screens of virtual machines in the browser. It needs no Node."

    def handle(self, *args: Any, **options: Any) -> None:
        """Install it. A failure is no error, because the console works without it, too."""
        try:
            novnc.install(folders.files() / "static")
        except novnc.NotInstalled as error:
            self.stderr.write(
                f"noVNC was not installed, so the screens of virtual machines cannot be shown: {error}\n"
                "Everything else works. To try again, run the command installnovnc."
            )
            return
        collect_if_needed()
        self.stdout.write(f"noVNC {novnc.VERSION} is installed. A console that is already running needs a restart.")
