"""Records management commands that were refused."""

from pathlib import Path

from django.db import connection

from clusters.audit import origin
from clusters.audit.recording import record_refused_change


def record_refused_command(name: str) -> None:
    """Store that the command ended with an error. Its text is left out, because it may repeat a secret."""
    # Connecting would create an empty database.
    if connection.vendor != "sqlite" or connection.connection or Path(connection.settings_dict["NAME"]).exists():
        record_refused_change(f"command {name}", None, origin.current().reasons or (), reason="not-accepted")
