"""Garbage collections leave out the loaded code, and free everything else."""

import gc
from weakref import ref

import pytest

from clustermgr.server import garbage_collection


class Ring:
    """An object that refers to itself, so that only a garbage collection can free it."""

    def __init__(self):
        self.itself = self


@pytest.fixture
def loaded():
    """Start to work as a server does, and return an object from before that."""
    threshold = gc.get_threshold()
    callbacks = list(gc.callbacks)
    code = Ring()
    garbage_collection.keep_collections_short()
    yield code
    gc.callbacks[:] = callbacks
    gc.set_threshold(*threshold)


def test_the_loaded_code_is_not_examined(loaded):
    new = Ring()
    examined = gc.get_objects()
    assert any(found is new for found in examined)
    assert not any(found is loaded for found in examined)


def test_a_request_that_survives_a_collection_with_large_clusters_is_freed_by_the_next(loaded):
    _clusters = [[] for _ in range(100_000)]
    request = Ring()
    freed = ref(request)
    gc.collect()
    del request
    gc.collect()
    assert freed() is None


def test_a_request_with_thousands_of_objects_needs_no_full_collection(loaded):
    gc.collect()
    request = Ring()
    request.rows = [[] for _ in range(15_000)]
    freed = ref(request)
    del request
    gc.collect(1)
    assert freed() is None


def test_free_memory_is_returned_after_all_but_the_smallest_collections(loaded, monkeypatch):
    returned = []
    monkeypatch.setattr(garbage_collection, "return_free_memory", lambda: returned.append(True))
    gc.collect(0)
    assert not returned
    gc.collect(1)
    gc.collect()
    assert returned == [True, True]
