"""The processor use reaches lists of roles beside their frames."""

from dataclasses import dataclass, field
from types import SimpleNamespace

import pytest

from clusters.live import list_window, role_use
from clusters.live.list_window import PageList, Window, merge_rows
from clusters.presenters.lists.specification import parse_spec


@dataclass(eq=False)
class Listener:
    page: SimpleNamespace
    is_slow: bool = False
    is_unchecked: bool = False
    received: list = field(default_factory=list)

    def is_check_due(self):
        return self.is_unchecked

    async def offer(self, text):
        self.received += [] if self.is_slow else [text.split(" ")[2]]
        return not self.is_slow


def listener(*rows, **more):
    return Listener(SimpleNamespace(token=list_window.ROW_TOKENS.store(rows, {})), **more)


@pytest.fixture
async def feed(monkeypatch):
    feed = role_use.UseFeed()
    feed.use, feed.reads = {"a": 5, "b": 0, "hidden": 77}, []

    async def read(cluster, now):
        feed.reads.append(cluster)
        if feed.use is None:
            raise OSError("no database")
        return feed.use

    monkeypatch.setattr(role_use, "_read", read)
    yield feed
    for one in list(feed._listeners[1]):
        feed.remove(1, one)
    assert feed._task is None


async def test_a_page_gets_the_figures_of_its_own_rows_at_once_and_then_only_changes(feed):
    pages = listener("c", "b", "a"), listener("b")
    for page in pages:
        await feed.add(1, page)
    await feed.send_all()
    feed.use = {"a": 6, "b": 0}
    await feed.send_all()
    assert [page.received for page in pages] == [["5,0,", "6,0,"], ["0"]]
    assert feed.reads == [1, 1, 1]


async def test_figures_that_cannot_be_read_are_taken_back(feed):
    await feed.add(1, page := listener("a", "b"))
    feed.use = None
    await feed.send_all()
    assert page.received == ["5,0", ","]


@pytest.mark.parametrize("obstacle", ["is_slow", "is_unchecked"])
async def test_a_slow_or_unchecked_page_gets_its_figures_later(feed, obstacle):
    await feed.add(1, page := listener("a", **{obstacle: True}))
    assert page.received == []
    setattr(page, obstacle, False)
    await feed.send_all()
    assert page.received == ["5"]


def test_ids_are_sorted_as_browsers_sort_them():
    token = list_window.ROW_TOKENS.store(("\uff21", "\U0001f600", "Z", "a"), {})
    assert role_use.message(token, {"Z": 1, "a": 2, "\U0001f600": 3, "\uff21": 4}) == f"use {token} 1,2,3,4"


@pytest.mark.parametrize(("matching", "added"), [(3, ()), (2, ("c",))])
def test_a_change_of_rank_appends_no_row_but_a_new_role_does(matching, added):
    listed = PageList(1, parse_spec("role", {"sort": "processor", "limit": "2"}))
    assert merge_rows(("a",), Window(("c", "a"), matching, 1), listed).added == added
