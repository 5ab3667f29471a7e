"""The versions of the console in which tokens and rights were given. An upgrade does not change their powers."""

from enum import IntEnum


class Release(IntEnum):
    """The values are stored. Tokens and limited rights began with version 1.2."""

    V1_2 = 102
    V1_3 = 103
    V1_4 = 104
    V1_5 = 105
    V1_6 = 106
    V1_7 = 107
    V1_8 = 108

    @property
    def number(self) -> str:
        """The version as the changelog writes it, such as "1.2"."""
        return f"{self // 100}.{self % 100}"


FIRST = min(Release)
PRESENT = max(Release)
LAST_CHANGE = Release.V1_7
"""The last version that changed what a scope or a ready set of actions allows."""


def present_release() -> int:
    """Return what new tokens and rights store. As a function, this default needs no migration for each version."""
    return PRESENT.value


def release_from(stored: int) -> Release:
    """Return the version of a stored token or right. One that a later version has stored counts as the present one."""
    return Release(min(stored, PRESENT))
