"""Keeps Python's garbage collections short, because the whole process waits for them.

A full collection examines all objects of the process. With 100 clusters, that takes half a second. Therefore, if very
many objects survive one, they are frozen: examined again only once an hour. Free memory is then returned to the system,
too. A few survivors are not frozen, because they are mostly requests in progress: Django leaves each request with its
response and its database connection in reference cycles, which only a collection can free.
"""

import gc
from collections.abc import Callable, Mapping
from time import monotonic

from clustermgr.server.memory_arenas import return_free_memory

EXAMINE_ALL_SECONDS = 3600
MAX_SURVIVORS = 50_000  # so many objects are examined in about 15 milliseconds
FULL = 2  # the generation of a full collection
USUAL_THRESHOLD = gc.get_threshold()[0]
LOADING_THRESHOLD = 500_000  # new objects between two collections; loading the console creates fewer


class ShortCollections:
    """A callback for `gc.callbacks`."""

    def __init__(self, clock: Callable[[], float] = monotonic) -> None:
        self._clock = clock
        self._all_examined_at = clock()
        self._examines_all = False

    def __call__(self, phase: str, info: Mapping[str, int]) -> None:
        """Leave the survivors of a full collection out of the next ones if they are many, except once an hour."""
        if info["generation"] != FULL:
            return
        if phase == "stop":
            if len(gc.get_objects(FULL)) > MAX_SURVIVORS:
                gc.freeze()
            if self._examines_all:
                self._examines_all = False
                return_free_memory()
        elif self._clock() - self._all_examined_at >= EXAMINE_ALL_SECONDS:
            self._all_examined_at = self._clock()
            self._examines_all = True
            gc.unfreeze()


def collect_seldom() -> None:
    """Make collections rare but long, for a process that nothing waits for yet.

    Loading the console creates very many objects that all stay. Examining them again and again takes a second.
    """
    gc.set_threshold(LOADING_THRESHOLD)


def keep_collections_short() -> None:
    """Keep the collections of this process short until it ends."""
    gc.freeze()  # the code that was loaded
    gc.set_threshold(USUAL_THRESHOLD)
    gc.callbacks.append(ShortCollections())
