"""Keeps Python's full garbage collections rare, because the whole process waits for them.

Django leaves each request with its response in reference cycles, which only a collection can free. With Python's usual
threshold, a request lives through so many small collections that it counts as old. Old garbage needs a full collection,
which examines all objects: with 100 clusters, that takes half a second. With a higher threshold, a small one frees it.

Only the code is frozen, once. A frozen object is never examined again, so that its cycles would stay in memory.
"""

import gc
from collections.abc import Mapping

from clustermgr.server.memory_arenas import return_free_memory

# New objects between two collections. About every 120th collection may be a full one.
LOADING_THRESHOLD = 500_000  # loading the console creates fewer
WORKING_THRESHOLD = 10_000  # more than a page needs


def collect_seldom() -> None:
    """Make collections rare but long, for a process that nothing waits for yet.

    Loading the console creates very many objects that all stay. Examining them again and again takes a second.
    """
    gc.set_threshold(LOADING_THRESHOLD)


def keep_collections_short() -> None:
    """Leave the loaded code out of all later collections. Call it once, before the process begins its work."""
    gc.freeze()
    gc.set_threshold(WORKING_THRESHOLD)
    gc.callbacks.append(_after_collection)


def _after_collection(phase: str, info: Mapping[str, int]) -> None:
    # About every tenth collection. Full ones are too rare: the process would keep the memory of its largest page.
    if phase == "stop" and info["generation"] > 0:
        return_free_memory()
