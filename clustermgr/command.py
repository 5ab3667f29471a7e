"""The command line of the console, as `manage.py` in a checkout and as `clustermgr` where the package is installed.

The lazy imports are loaded only after `main` has checked the system and named the settings.
"""

import atexit
import os
import sys

lazy from django.conf import settings
lazy from django.core.management import CommandError, execute_from_command_line
lazy from django.db import connection

from clustermgr.server.configuration.environment import SettingError
from clustermgr.server.configuration.folders import OWN_SETTINGS
from clustermgr.server.garbage_collection import collect_seldom
lazy from clustermgr.server.database_access import require_database
lazy from clustermgr.server.installation import require_installation
lazy from clusters.audit.commands import record_refused_command
lazy from clusters.audit.origin import Origin, coming_from
lazy from clusters.domain.audit.events import Way

SERVERS = frozenset({"run", "serve", "runcontroller"})  # their work is that of the console, not of who started them
CHANGING = frozenset(
    "addcluster backup changepassword copycluster createsuperuser createtoken createvm resetcluster resetfactor "
    "rotatekeys".split()
)
"""Commands whose refusals are recorded. A refused `restore` or `migrate` must leave the database as it is."""


def main() -> None:
    """Run the command that the arguments name."""
    if sys.platform == "win32":
        sys.exit("The console does not run on Windows itself: start it in WSL, or use its container.")
    collect_seldom()
    os.umask(0o077)  # files with password hashes, keys and sessions are readable by their owner only
    settings_module = os.environ.setdefault("DJANGO_SETTINGS_MODULE", OWN_SETTINGS)
    atexit.register(_close_pool)
    options = " ".join(sys.argv)
    try:
        if settings_module == OWN_SETTINGS and "--settings" not in options:
            require_installation(sys.argv[1:])
        if "--settings" not in options and "--pythonpath" not in options:  # Django applies these later
            require_database(sys.argv[1:])
        execute(sys.argv)
    except SettingError as error:
        sys.exit(f"Error in a setting. {error}.")


def _close_pool() -> None:
    """End the threads of PostgreSQL's pool. Left to the garbage collector, that prints a traceback."""
    if settings.configured and (close := getattr(connection, "close_pool", None)):
        close()


def execute(arguments: list[str]) -> None:
    """Run a command, and tell the audit log which one it is, and if it was refused."""
    name = "".join(arguments[1:2])
    with coming_from(Origin() if name in SERVERS else Origin(Way.COMMAND, command=name, reasons=[])):
        try:
            execute_from_command_line(arguments)
        except SystemExit as ending:
            if name in CHANGING and isinstance(ending.__context__, CommandError) and "--check" not in arguments:
                record_refused_command(name)
            raise


if __name__ == "__main__":
    main()
