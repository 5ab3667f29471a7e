"""Keeps results of slow checks for the next start. A note that is lost only makes one start slower."""

from contextlib import suppress
from pathlib import Path

from django.conf import settings


def read(name: str) -> str:
    """Return the note, or "" if there is none."""
    try:
        return _path(name).read_text(encoding="ascii", errors="replace")
    except OSError:
        return ""


def write(name: str, text: str) -> None:
    """Store the note, if that is possible."""
    with suppress(OSError):
        _path(name).parent.mkdir(exist_ok=True)
        _path(name).write_text(text, encoding="ascii")


def _path(name: str) -> Path:
    return Path(settings.VAR_DIR) / "last-start" / name
