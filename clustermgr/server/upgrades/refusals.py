"""Refuses commands that would let two stored formats meet, and says what to do instead."""

from collections.abc import Sequence

from django.core.management.base import CommandError
from django.db import connection

from clustermgr.server.upgrades import registry
from clustermgr.server.upgrades.registry import Running
from clustermgr.server.upgrades.stored_format import Difference, difference, own_format
from clusters.ledger.database.faults import ERRORS

MAX_NAMES = 3


def require_own_format() -> None:
    """Raise CommandError if the database is older or newer than this version."""
    try:
        found = difference()
    except ERRORS:
        return  # a console may start before its database; `watch` compares later
    finally:
        connection.close()
    if found.unknown:
        raise CommandError(newer_database(found))
    if found.missing:
        raise CommandError(
            f"{older_database(found)} Stop all processes of the console, make a backup, and run `manage.py migrate`."
        )


def require_safe_migration(*, has_target: bool) -> None:
    """Raise CommandError if the database is newer, or a migration would change it while other processes use it.

    A migration to a named target may lead to any format, so that no process may run.
    """
    found = difference()
    if found.unknown:
        raise CommandError(newer_database(found))
    if not found.missing and not has_target:
        return
    everything = registry.running()
    others = tuple(other for other in everything.registered if has_target or other.stored_format != own_format())
    if lines := process_lines(Running(others, everything.unregistered)):
        advice = (
            "Stop them, then try again. A process that was killed on another computer counts for "
            f"{registry.ALIVE.seconds} seconds. To migrate anyway, run `manage.py migrate --while-running`."
        )
        reason = "The database was not migrated, because these processes cannot work with the new stored format:"
        raise CommandError("\n".join((reason, *lines, advice)))


def older_database(found: Difference) -> str:
    """Return which migrations the database lacks."""
    return f"The database is older than this version of the console (missing migrations: {_some(found.missing)})."


def newer_database(found: Difference) -> str:
    """Return which migrations this version does not know, and what to do."""
    return (
        f"The database is newer than this version of the console (unknown migrations: {_some(found.unknown)}). "
        "Install the newer version, or restore a backup from before the upgrade with `manage.py restore`."
    )


def process_lines(running: Running) -> list[str]:
    """Return a line for each process."""
    lines = [
        f"  {process.computer}, process {process.pid}: version {process.version}, stored format {process.stored_format}"
        for process in running.registered
    ]
    return lines + ["  a process of a version before 1.1, which controls clusters"] * running.unregistered


def _some(names: Sequence[str]) -> str:
    more = f" and {len(names) - MAX_NAMES} more" if len(names) > MAX_NAMES else ""
    return ", ".join(names[:MAX_NAMES]) + more
