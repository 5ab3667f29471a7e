"""Renders frames: the HTML fragments that bring the page in a browser up to date.

A frame depends only on the page and the position to reach, so all websockets with the same page share it. A browser
that missed updates has an older position and gets a larger frame. If no frame can bring the page up to date, the answer
is Resync, and the browser loads the page again.
"""

from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from functools import lru_cache, partial
from typing import Any

from django.template.loader import render_to_string
from django.utils import timezone, translation
from django.utils.html import escape, format_html
from django.utils.safestring import SafeString

from clusters.access.permissions import Audience
from clusters.domain.keys import Key, dom_id
from clusters.domain.values.traits import Trait
from clusters.ledger import positions
from clusters.ledger.ages import Age
from clusters.ledger.changes_since import Changed
from clusters.ledger.positions import LedgerMark, Position
from clusters.live import changed_regions, loaded_changes
from clusters.live.fragment_cache import render_cached
from clusters.live.list_window import LIST_WINDOWS, ROW_TOKENS, MergedRows, PageList, Window, merge_rows, token_of
from clusters.live.recent_html import RecentHtml
from clusters.live.regions import Digests, PageRegion, View
from clusters.models import Cluster, Ledger, LogEntry, Operation
from clusters.presenters import current_state
from clusters.presenters.current_state import state_of
from clusters.presenters.lists import listing
from clusters.presenters.lists.extras import extras_of
from clusters.presenters.lists.page import edge, list_page
from clusters.presenters.lists.ranked_objects import forget_use
from clusters.presenters.lists.rows import present_row
from clusters.presenters.words.names import LOOKED_UP, names_of

MAX_POSITION_TEXTS = 64
MAX_LOADED = 4  # positions and permissions for which all clusters are kept
ALL_CHANGED: Changed = {"everything": {}}
OUTDATED_SUFFIX = "~"
"""Marks the token of a list that is older than its page. A browser that reconnects with it gets the missing rows."""


@dataclass(frozen=True, slots=True)
class Page:
    """What a browser has: content at a position, and a list with the rows of `token`.

    `list_seq` is the sequence number at which the rows of the list were last computed. `digests` are those of the
    regions that frames have sent, so that unchanged regions are not sent again.
    """

    view: View
    position: Position
    token: str = ""
    list_seq: int = 0
    digests: frozenset[tuple[PageRegion, Digests]] = frozenset()
    _hash: int = field(init=False, repr=False, compare=False, default=0)

    def __post_init__(self) -> None:
        # Computed once: every websocket looks its page up at every notification, and a view has many parts.
        object.__setattr__(self, "_hash", hash((self.view, self.position, self.token, self.list_seq, self.digests)))

    def __hash__(self) -> int:
        return self._hash


@dataclass(frozen=True, slots=True)
class Frame:
    """The fragments to send, and the page that the browser then has.

    `list_pending`: the rows of the list were computed less than a second ago, so request another frame in a second.
    """

    html: str
    page: Page
    list_pending: bool


@dataclass(frozen=True, slots=True)
class Resync:
    """No frame can bring this page up to date: the browser has to load it again."""


def restore_page(view: View, position: Position, token: str) -> Page:
    """Return the page of a browser that connects with this position and list token."""
    is_list_current = view.page_list is not None and not token.endswith(OUTDATED_SUFFIX)
    list_seq = _seq_of(position, view.page_list.cluster) if view.page_list and is_list_current else 0
    return Page(view, position, token.removesuffix(OUTDATED_SUFFIX), list_seq)


def is_current(page: Page, upto: Position) -> bool:
    """Return whether the page needs no frame. Runs no query, because every websocket calls this often."""
    return page.position == upto and not _is_list_due(page, upto)


def _is_list_due(page: Page, upto: Position) -> bool:
    page_list = page.view.page_list
    if page_list is None:
        return False
    return page.list_seq < _seq_of(upto, page_list.cluster) or ROW_TOKENS.find(page.token) is None


def _seq_of(position: Position, cluster: int) -> int:
    return next((mark.seq for mark in position if mark.cluster == cluster), 0)


def render_frame(page: Page, upto: Position) -> Frame | Resync:
    """Render the fragments that bring the page to `upto`, a position that was read before. Unchanged clusters need no
    query."""
    with translation.override(page.view.language):
        return _render_frame(page, upto)


def _render_frame(page: Page, upto: Position) -> Frame | Resync:
    fragments: list[str] = []
    digests = dict(page.digests)
    token = page.token
    list_seq = page.list_seq
    list_pending = False
    clusters = _load_all(page.view.audience, upto) if page.view.shows_all_clusters and page.position != upto else {}
    changed_anywhere = dict(ALL_CHANGED)
    listed = page.view.page_list.cluster if page.view.page_list else None
    for old, new in zip(page.position, upto, strict=True):
        if old == new and not (old.cluster == listed and _is_list_due(page, upto)):
            continue
        page_list = page.view.page_list if old.cluster == listed else None
        cluster, changed = _load_change(page.view, clusters, old, new)
        # The cluster was removed, the user lost the permission, or the history began again: load the page again.
        if cluster is None or not _is_reachable(old, cluster.ledger):
            return Resync()
        changed_anywhere.update(changed)
        fragments += changed_regions.fragments(page.view, cluster, changed, (new,), digests)
        if page_list is not None:
            window = LIST_WINDOWS.get(cluster, page_list, new.seq)
            list_pending = window.at < new.seq
            html, token = _render_list_changes(page, cluster, changed, None if list_pending else window, page_list)
            fragments += html
            list_seq = list_seq if list_pending else new.seq
    # Regions that show all clusters can change with any of them.
    if clusters:
        shown = [cluster for cluster in clusters.values() if cluster.pk in page.view.clusters]
        fragments += changed_regions.fragments(page.view, shown, changed_anywhere, upto, digests)
    after = replace(page, position=upto, token=token, list_seq=list_seq, digests=frozenset(digests.items()))
    return Frame("".join([*fragments, position_of_page(after)]), after, list_pending)


def _load_change(view: View, clusters: dict[int, Cluster], old: LedgerMark, new: LedgerMark) -> loaded_changes.Loaded:
    """Return the cluster and its changes. `clusters` are all of them, if the page has regions that show all."""
    # Not for a page that is ahead of the notifications: what is cached is older than that page.
    if old.seq < new.seq and not view.needs_changes(old.cluster):
        return clusters.get(old.cluster) or loaded_changes.at(view.audience, new), ALL_CHANGED
    if old.cluster in clusters:
        return clusters[old.cluster], loaded_changes.changes_of(clusters[old.cluster], old, new)
    return loaded_changes.between(view.audience, old, new)


@lru_cache(maxsize=MAX_LOADED)
def _load_all(audience: Audience, upto: Position) -> dict[int, Cluster]:
    """Return all clusters that these permissions allow to see. Different walls share the result for a position."""
    return {cluster.pk: cluster for cluster in loaded_changes.all_readable(audience)}


def format_ages(ages: Iterable[tuple[int, Age | None]]) -> str:
    """Return the ages in the format that browsers expect, such as "7=2027-01-02T10:00:00+00:00=unread"."""
    return " ".join(_format_age(cluster, age) for cluster, age in ages if age)


def _format_age(cluster: int, age: Age) -> str:
    text = f"{cluster}={age.seen_at.isoformat(timespec='seconds')}"
    return f"{text}=unread" if age.is_unread else text


def position_of_page(page: Page, ages: str | None = None) -> SafeString:
    """Return the last element of a frame: the position of the page. `ages` is a result of `format_ages`.

    With ages, it also has the present time, because the clock of a browser may be wrong or change.
    """
    is_list_outdated = page.view.page_list and page.list_seq < _seq_of(page.position, page.view.page_list.cluster)
    token = page.token + (OUTDATED_SUFFIX if is_list_outdated else "")
    now = "" if ages is None else timezone.now().isoformat()
    return position_element(page.position, token, ages or "", now)


def position_element(position: Position, token: str, ages: str = "", now: str = "") -> SafeString:
    """Return the element that stores the position of a page in the browser."""
    values = _position_text(position), token, ages, now
    return format_html(
        '<i id="at" data-position="{}" data-token="{}" data-seen="{}" data-now="{}" hidden></i>', *values
    )


def marked_as_behind(element: str) -> str:
    """Return the element of a position that a frame will follow. Until then, the page must not call itself live."""
    return element.replace(" hidden>", " data-behind hidden>")


@lru_cache(maxsize=MAX_POSITION_TEXTS)
def _position_text(position: Position) -> SafeString:
    """Return the position for an attribute. Cached, because it is long, and many views reach the same one."""
    return escape(positions.write(position))


def clear_caches() -> None:
    """Forget everything that was rendered (for tests)."""
    changed_regions.clear_cache()
    current_state.clear_caches()
    loaded_changes.clear_cache()
    _load_all.cache_clear()
    _ROWS.clear()
    forget_use()


def _is_reachable(old: LedgerMark, ledger: Ledger) -> bool:
    return old.epoch == ledger.epoch and ledger.horizon <= old.seq <= ledger.seq


# The list


_ROWS = RecentHtml[str](characters=1_000_000, length_of=len)


def _render_list_changes(
    page: Page, cluster: Cluster, changed: Changed, window: Window | None, page_list: PageList
) -> tuple[list[str], str]:
    """Return the fragments of the list, and the token of the rows that it then shows. No rows are added without a
    window."""
    shown = ROW_TOKENS.find(page.token)
    if shown is None or (window is not None and window.keys and not shown):
        return render_list(cluster, page_list)
    is_gone = changed.get(page_list.spec.kind, {})  # True: deleted, False: changed; unchanged objects are missing
    removed = [key for key in shown if is_gone.get(key)]
    after = tuple(key for key in shown if not is_gone.get(key))
    names = names_of(state_of(cluster))
    has_old_names = page.token != token_of(shown, names)
    outdated = set(after) if has_old_names else _events_naming(cluster, page_list.spec.kind, after, changed)
    updated = [key for key in after if key in outdated or _is_changed(page_list.spec.kind, key, changed)]
    added: tuple[str, ...] = ()
    edges: list[str] = []
    if window is not None:
        merged = merge_rows(after, window, page_list)
        if not merged.shown:
            return render_list(cluster, page_list)
        after = merged.shown
        added = merged.added
        edges = _render_list_edges(cluster, page_list, window, merged)
    rows = _render_rows(page.view, cluster, page_list.spec.kind, [*updated, *added])
    html = [rows[key] for key in updated if key in rows]
    html += [format_html('<i data-gone="{}"></i>', dom_id(Key(page_list.spec.kind, key))) for key in removed]
    if added:
        html.append(f'<div data-append="rows">{"".join(rows[key] for key in added if key in rows)}</div>')
    return [*html, *edges], ROW_TOKENS.store(after, names)


def _is_changed(kind: str, key: str, changed: Changed) -> bool:
    extras = extras_of(kind)
    return key in changed.get(kind, ()) or key in changed.get(extras.twin, ()) or any(map(changed.get, extras.shared))


def _events_naming(cluster: Cluster, kind: str, keys: tuple[str, ...], changed: Changed) -> set[str]:
    """Return the events that name a changed role or the like. On Windows, these have names that no token covers."""
    if kind != "event" or Trait.WINDOWS not in state_of(cluster).cluster.traits:
        return set()
    named = {key for looked_up in LOOKED_UP for key in changed.get(looked_up, ())}
    events = listing.rows(cluster, kind, list(keys)) if named else {}
    return {key for key, event in events.items() if named.intersection(_parameters(event))}


def _parameters(event: LogEntry) -> list[str]:
    return [str(value) for value in dict(event.params).values()]


def render_list(cluster: Cluster, page_list: PageList) -> tuple[list[str], str]:
    """Return the whole list as a new page shows it, and the token of its rows."""
    listed = list_page(cluster, page_list.spec)
    html = render_to_string("clusters/lists/_list.html", {"cluster": cluster, "list": listed})
    return [html], ROW_TOKENS.store(tuple(row.id for row in listed.rows), names_of(state_of(cluster)))


def _render_rows(view: View, cluster: Cluster, kind: str, keys: list[str]) -> dict[str, str]:
    """Return the HTML of these rows by key. Rows are cached, because many lists show the same row."""
    if not keys:
        return {}
    names = names_of(state_of(cluster))
    names_digest = hash(frozenset(names.items()))

    extra_of = extras_of(kind).finder(cluster)

    def render(row: Any, extra: Any) -> str:
        return render_cached("clusters/lists/_row.html", "row", present_row(kind, row, names, cluster.slug, extra))

    rendered = {}
    for key, row in listing.rows(cluster, kind, keys).items():
        content = (row.pk, row.seq) if isinstance(row, LogEntry | Operation) else row
        extra = extra_of(row)
        named = tuple(map(names.get, _parameters(row))) if isinstance(row, LogEntry) else ()
        cache_key = (cluster.pk, kind, content, extra, names_digest, named, view.language)
        rendered[key] = _ROWS.get(cache_key, partial(render, row, extra))
    return rendered


def _render_list_edges(cluster: Cluster, page_list: PageList, window: Window, merged: MergedRows) -> list[str]:
    """Return what surrounds the rows: quick filters with counts, the number of matches, and hints about the order."""
    around = edge(cluster, page_list.spec, window.matching, len(window.keys))
    context = {"cluster": cluster, "list": around, "merged": merged}
    # A list that is sorted by readings keeps saying when that was.
    hints = () if page_list.spec.column.is_measured else ("resort", "new_rows")
    names = ("chips", "count", *hints, "more")
    return [render_to_string(f"clusters/lists/_{name}.html", context) for name in names]
