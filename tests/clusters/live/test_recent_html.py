"""The cache of HTML keeps what is in use, and forgets the rest by its size."""

from clusters.live.recent_html import RecentHtml


def is_kept(cache, key):
    return cache.get(key, lambda: "rendered again") != "rendered again"


def test_an_entry_in_use_is_rendered_once_however_many_others_come():
    cache = RecentHtml(10_000, len)
    cache.get("tree", lambda: "<ul></ul>")
    for number in range(100):
        cache.get(number, lambda: "x" * 2000)
        assert cache.get("tree", lambda: "rendered again") == "<ul></ul>"


def test_large_entries_are_forgotten_sooner_than_small_ones():
    small, large = RecentHtml(10_000, len), RecentHtml(10_000, len)
    for number in range(10):
        small.get(number, lambda: "x" * 10)
        large.get(number, lambda: "x" * 10_000)
    assert is_kept(small, 0)
    assert is_kept(large, 9)
    assert not is_kept(large, 0)


def test_empty_html_is_kept_too():
    cache = RecentHtml(10_000, len)
    cache.get("nothing", str)
    assert is_kept(cache, "nothing")
