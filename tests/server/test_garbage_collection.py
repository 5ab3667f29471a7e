"""Full garbage collections stay short, and still free everything after an hour."""

import gc
from collections.abc import Iterator
from weakref import ref

import pytest

from clustermgr.server.garbage_collection import EXAMINE_ALL_SECONDS, MAX_SURVIVORS, ShortCollections


class Clock:
    """A clock that the test sets."""

    seconds = 0.0

    def __call__(self) -> float:
        return self.seconds


class Ring:
    """An object that refers to itself, so that only a garbage collection can free it."""

    def __init__(self) -> None:
        self.itself = self


@pytest.fixture
def clock() -> Iterator[Clock]:
    clock = Clock()
    callback = ShortCollections(clock)
    gc.freeze()
    gc.callbacks.append(callback)
    yield clock
    gc.callbacks.remove(callback)
    gc.unfreeze()


def many_objects() -> list[list[int]]:
    return [[] for _ in range(MAX_SURVIVORS)]


def test_a_request_that_is_in_progress_during_a_collection_is_freed_by_the_next(clock: Clock) -> None:
    for _ in range(3):
        request = Ring()
        freed = ref(request)
        gc.collect()
        del request
        gc.collect()
        assert freed() is None


def test_a_full_collection_leaves_out_the_many_objects_that_survived_the_last_one(clock: Clock) -> None:
    old = many_objects()
    gc.collect()
    new = Ring()
    examined = gc.get_objects()
    assert any(found is new for found in examined)
    assert not any(found is old for found in examined)


def test_new_garbage_is_freed_at_once_and_old_garbage_after_an_hour(clock: Clock) -> None:
    old, _clusters = Ring(), many_objects()
    gc.collect()
    new = Ring()
    freed = ref(old), ref(new)
    del old, new
    gc.collect()
    assert [reference() is None for reference in freed] == [False, True]
    clock.seconds = EXAMINE_ALL_SECONDS
    gc.collect()
    assert freed[0]() is None
