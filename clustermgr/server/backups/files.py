"""Writes backup files. A backup holds the password hashes of all users, so only the owner of the file may read it."""

import os
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from django.core.management.base import CommandError


@contextmanager
def complete_or_absent(path: Path) -> Iterator[Path]:
    """Return a new private file to write to. It gets its name when the block ends, and is deleted if the block fails.
    Raises CommandError."""
    draft = path.with_name(f"{path.name}.incomplete")
    try:
        if path.exists():
            raise CommandError(f"{path} already exists. Choose another name.")
        draft.unlink(missing_ok=True)
        os.close(os.open(draft, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600))
        try:
            yield draft
            _to_disk(draft)
            draft.rename(path)
            _to_disk(path.parent)
        finally:
            draft.unlink(missing_ok=True)
    except OSError as error:
        raise CommandError(f"{path} cannot be written: {error.strerror or error}.") from error


def _to_disk(path: Path) -> None:
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)
