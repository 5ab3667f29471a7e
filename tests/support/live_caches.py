"""Resets the caches of live pages, which belong to the process and so outlive a test."""

from collections.abc import Callable

import pytest

from clusters.ledger import masked_numbers, snapshots
from clusters.live import list_window, updates


def start_with_empty_caches(
    monkeypatch: pytest.MonkeyPatch, clock: Callable[[], float], remembered_lists: int = list_window.MAX_TOKENS
) -> None:
    """Forget what other tests have left, because their clusters have the same ids and sequence numbers."""
    updates.clear_caches()
    masked_numbers._known.cache_clear()
    monkeypatch.setattr(snapshots, "_snapshots", {})
    tokens = list_window.RowTokens(size=remembered_lists)
    for module in ("clusters.live.updates", "clusters.live.list_window", "clusters.views.page_position"):
        monkeypatch.setattr(f"{module}.ROW_TOKENS", tokens)
    monkeypatch.setattr(updates, "LIST_WINDOWS", list_window.WindowCache(clock=clock))
