"""The command line of the console, as `manage.py` in a checkout and as `clustermgr` where the package is installed."""

import os
import sys

from clustermgr.compiled_dataclasses import keep_compiled_dataclasses
from clustermgr.garbage_collection import collect_seldom

OWN_SETTINGS = "clustermgr.settings"  # other settings may keep the data elsewhere
SERVERS = frozenset({"run", "serve", "runcontroller"})  # their work is that of the console, not of who started them


def main() -> None:
    """Run the command that the arguments name."""
    collect_seldom()
    keep_compiled_dataclasses()
    os.umask(0o077)  # files with password hashes, keys and sessions are readable by their owner only
    settings_module = os.environ.setdefault("DJANGO_SETTINGS_MODULE", OWN_SETTINGS)
    from django.core.management import execute_from_command_line

    from clustermgr.environment import SettingError
    from clustermgr.installation import require_installation
    from clusters.audit.origin import Origin, coming_from
    from clusters.domain.audit_events import Way

    name = "".join(sys.argv[1:2])
    try:
        if settings_module == OWN_SETTINGS and "--settings" not in " ".join(sys.argv):
            require_installation(sys.argv[1:])
        with coming_from(Origin() if name in SERVERS else Origin(Way.COMMAND, command=name)):
            execute_from_command_line(sys.argv)
    except SettingError as error:
        sys.exit(f"Error in a setting. {error}.")


if __name__ == "__main__":
    main()
