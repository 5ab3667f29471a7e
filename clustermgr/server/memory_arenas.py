"""Limits the memory that the threads of a process keep.

By default, the C library of Linux gives almost every thread a memory area (arena) of its own, and each keeps the memory
of the largest work that its thread ever did. With some twenty threads, the server would grow for days.
"""

import ctypes

MAX_ARENAS = 2
M_ARENA_MAX = -8  # the number of this setting in <malloc.h>


def share_memory_arenas() -> None:
    """Let all threads share a few arenas. Call it before threads start; without glibc, it has no effect."""
    _call("mallopt", M_ARENA_MAX, MAX_ARENAS)


def return_free_memory() -> None:
    """Return pages to the system that are free, but lie between used ones. Without glibc, it has no effect."""
    _call("malloc_trim", 0)


def _call(name: str, *arguments: int) -> None:
    try:
        function = getattr(ctypes.CDLL(None), name)
    except AttributeError, OSError, TypeError:  # another C library, or Windows
        return
    function(*arguments)
