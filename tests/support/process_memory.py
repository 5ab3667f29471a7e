"""Finds what the modules of the console keep in memory, so that a test can start again as a new process does.

The caches are found instead of listed, because a list would miss the next one.
"""

import sys
from collections import deque
from functools import cache

PACKAGES = ("clusters.", "vms.", "clustermgr.")
LEFT_ALONE = ("clustermgr.backends.", "clustermgr.server.upgrades.", "clusters.ledger.processes")
"""Backends stand for the clusters. The version is a digest of the source, which may be edited while tests run. The name
of the process is in leases, and later tests have already read it."""
CACHE_CLASSES = ("RecentHtml", "RowTokens", "SortedLists", "WindowCache")
CONTAINERS = (dict, list, set, deque)
FUNCTION_CACHE = type(cache(print))


def forget_everything():
    """Empty the caches of functions, the private dictionaries of modules, and the objects of `CACHE_CLASSES`."""
    for module, name in _caches(len(sys.modules)):
        kept = getattr(sys.modules[module], name)
        if isinstance(kept, FUNCTION_CACHE):
            kept.cache_clear()
        elif isinstance(kept, dict):
            kept.clear()
        elif type(kept).__name__ in CACHE_CLASSES:
            for part in vars(kept).values():
                if isinstance(part, dict):
                    part.clear()


def sizes():
    """Return the size of each container in a module, or in an object of a module. One that has grown in spite of
    `forget_everything` is a cache that this function does not find."""
    found = {}
    for module, name, value in _globals():
        is_own = type(value).__module__.startswith(PACKAGES) and not isinstance(value, type)
        parts = getattr(value, "__dict__", {}).values() if is_own else ()
        found[f"{module}.{name}"] = sum(len(part) for part in (value, *parts) if isinstance(part, CONTAINERS))
    return found


@cache
def _caches(_imported_modules):
    """Return names instead of objects, because tests replace some."""
    return [(module, name) for module, name, value in _globals() if _is_cache(name, value)]


def _is_cache(name, value):
    if isinstance(value, dict):
        return name.startswith("_") and name.islower()  # constants have upper-case names
    return isinstance(value, FUNCTION_CACHE) or type(value).__name__ in CACHE_CLASSES


def _globals():
    for module_name, module in list(sys.modules.items()):
        if module_name.startswith(PACKAGES) and not module_name.startswith(LEFT_ALONE):
            for name, value in vars(module).copy().items():
                # Asking a lazy object of Django for its class would evaluate it.
                if not name.startswith("__") and not type(value).__module__.startswith("django."):
                    yield module_name, name, value
