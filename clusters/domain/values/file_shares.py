"""The file shares of file servers, as values."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class FileShare:
    """A folder that a file server shares. `path` begins at the root of the disk."""

    name: str
    disk: str
    path: str
