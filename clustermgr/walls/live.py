"""The page of a status wall: its view, its regions, and the screens that open it.

The view depends only on the wall, not on who looks at it. So all screens of a wall share every update.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from clustermgr.walls.models import Screen, Wall
from clustermgr.walls.presenters.answer import present_answer
from clustermgr.walls.presenters.lines import present_lines
from clustermgr.walls.presenters.map import Map, present_map
from clustermgr.walls.presenters.outages import present_outage
from clustermgr.walls.presenters.settings import WallSettings, decode, settings_of
from clustermgr.walls.services import screens
from clustermgr.walls.services.access import audience_of, cluster_ids, find_wall
from clusters.access.permissions import Audience
from clusters.ledger.notify import Account
from clusters.live import page_limit
from clusters.live.page_lookup import match_of
from clusters.live.regions import ALL_CLUSTERS, EVERY_KIND, Context, PageRegion, Region, Split, View, by_name
from clusters.live.visitors import Cookies, KeyHolder
from clusters.models import Cluster
from clusters.presenters.lists.node_order import name_rank


def view_of_wall(wall: Wall) -> View:
    """Return the view of a wall. Call this only for those who may see it."""
    audience = audience_of(wall)
    settings = settings_of(wall)
    # Walls share the regions whose settings are equal. Therefore each region has only those on which it depends.
    content = settings.content
    shown = {
        "wall-counts": (settings, True),
        "wall-answer": (content, True),
        "wall-map": (content, True),
        "wall-lines": (replace(content, scale=settings.scale), True),
        "wall-outage": (content, settings.shows_problems),
    }
    parts = tuple(PageRegion(name, ALL_CLUSTERS, own.encode()) for name, (own, is_shown) in shown.items() if is_shown)
    return View(cluster_ids(wall, audience), parts, None, wall.language, audience)


def find_view(slug: str, audience: Audience) -> View | None:
    """Return the view of a wall for users who may read all its clusters; None for all others."""
    wall = find_wall(slug, audience)
    return view_of_wall(wall) if wall else None


def _find_screen(cookies: Cookies, url: str) -> Screen | None:
    """Return the screen, if the URL is that of its wall. Its key opens no other page."""
    screen = screens.screen_of(cookies)
    return screen if screen and _is_wall(url, screen.wall.slug) else None


def _is_wall(url: str, slug: str) -> bool:
    match = match_of(url)
    return match is not None and match.url_name == "wall" and match.kwargs == {"slug": slug}


def _account_of_screen(cookies: Cookies, url: str) -> Account | None:
    screen = _find_screen(cookies, url)
    return screens.account(screen) if screen else None


def _view_of_screen(cookies: Cookies, url: str) -> View | None:
    screen = _find_screen(cookies, url)
    if screen is None:
        return None
    screens.record_use(screen, page_limit.accounts())
    return view_of_wall(screen.wall)


SCREENS = KeyHolder(cookie_name=screens.cookie_name, find_account=_account_of_screen, find_view=_view_of_screen)


def context_of_wall(view: View, clusters: list[Cluster]) -> dict[str, Any]:
    """Return the context of the templates of all regions."""
    context: dict[str, Any] = {}
    for region in view.regions:
        context |= WALL_REGIONS[region.region].context(clusters, region, view.audience) or {}
    return context


def _presented(name: str, present: Callable[[Sequence[Cluster], WallSettings], object]) -> Context:
    """Return the context of a region whose template finds the result of `present` under this name."""

    def context(clusters: list[Cluster], region: PageRegion, audience: Audience) -> Mapping[str, Any]:
        listed = sorted(clusters, key=lambda cluster: (name_rank(cluster.name), cluster.pk))
        return {name: present(listed, decode(region.subject))}

    return context


def _split_map(context: Mapping[str, Any]) -> Split:
    """While the wall has the same clusters and nodes, only changed ones are sent."""
    whole: Map = context["map"]
    pieces = tuple(("walls/display/_piece.html", "piece", piece) for piece in whole.pieces)
    return Split(("walls/display/_map.html", "map", whole), tuple(piece.dom_id for piece in whole.pieces), pieces)


WALL_REGIONS = by_name(
    Region("wall-counts", "walls/display/_settings.html", EVERY_KIND, _presented("settings", lambda _, own: own)),
    Region("wall-answer", "walls/display/_answer.html", EVERY_KIND, _presented("answer", present_answer)),
    Region("wall-map", "walls/display/_map.html", EVERY_KIND, _presented("map", present_map), split=_split_map),
    Region("wall-lines", "walls/display/_lines.html", EVERY_KIND, _presented("lines", present_lines)),
    Region("wall-outage", "walls/display/_outage.html", EVERY_KIND, _presented("outage", present_outage)),
)
