"""The page of a status wall: its view, its regions, and the screens that open it.

The view depends only on the wall, not on who looks at it. So all screens of a wall share every update.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from clustermgr.walls.models import Screen, Wall
from clustermgr.walls.presenters.board import Board, present_board
from clustermgr.walls.presenters.footer import present_capacity, present_moves
from clustermgr.walls.presenters.heading import present_heading
from clustermgr.walls.presenters.planned_work import present_planned
from clustermgr.walls.presenters.problems import present_problems
from clustermgr.walls.presenters.settings import WallSettings, decode, settings_of
from clustermgr.walls.presenters.strips import present_strips
from clustermgr.walls.services import screens
from clustermgr.walls.services.access import audience_of, cluster_ids, find_wall
from clusters.access.permissions import Audience
from clusters.ledger.notify import Account
from clusters.live import page_limit
from clusters.live.addresses import match_of
from clusters.live.regions import ALL_CLUSTERS, EVERY_KIND, Context, PageRegion, Region, Split, View, by_name
from clusters.live.visitors import Cookies, KeyHolder
from clusters.models import Cluster


def view_of_wall(wall: Wall) -> View:
    """Return the view of a wall. Call this only for those who may see it."""
    audience = audience_of(wall)
    settings = settings_of(wall)
    # Walls share the regions whose settings are equal. Therefore each region has only those on which it depends.
    naming = WallSettings(name="", time_zone="", scale=1.0, masked=settings.masked)
    drawing = replace(naming, scale=settings.scale)
    shown = {
        "wall-counts": (settings, True),
        "wall-strips": (drawing, True),
        "wall-problems": (naming, settings.shows_problems),
        "wall-board": (drawing, settings.shows_roles),
        "wall-capacity": (naming, settings.shows_capacity),
        "wall-moves": (naming, settings.shows_moves),
        "wall-planned": (naming, settings.shows_moves),
    }
    parts = tuple(PageRegion(name, ALL_CLUSTERS, own.encode()) for name, (own, is_shown) in shown.items() if is_shown)
    return View(cluster_ids(wall, audience), parts, None, wall.language, audience)


def find_view(slug: str, audience: Audience) -> View | None:
    """Return the view of a wall for users who may read all its clusters; None for all others."""
    wall = find_wall(slug, audience)
    return view_of_wall(wall) if wall else None


def _find_screen(cookies: Cookies, address: str) -> Screen | None:
    """Return the screen, if the address is that of its wall. Its key opens no other page."""
    screen = screens.screen_of(cookies)
    return screen if screen and _is_wall(address, screen.wall.slug) else None


def _is_wall(address: str, slug: str) -> bool:
    match = match_of(address)
    return match is not None and match.url_name == "wall" and match.kwargs == {"slug": slug}


def _account_of_screen(cookies: Cookies, address: str) -> Account | None:
    screen = _find_screen(cookies, address)
    return screens.account(screen) if screen else None


def _view_of_screen(cookies: Cookies, address: str) -> View | None:
    screen = _find_screen(cookies, address)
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
        listed = sorted(clusters, key=lambda cluster: (cluster.name, cluster.pk))
        return {name: present(listed, decode(region.subject))}

    return context


def _split_board(context: Mapping[str, Any]) -> Split:
    """Split the tiles by node. While the nodes keep their places, only changed ones are sent."""
    board: Board = context["board"]
    shape = (board.width, board.height, board.size, board.names, tuple(node.dom_id for node in board.nodes))
    pieces = tuple(("walls/display/_node.svg", "node", node) for node in board.nodes)
    summary = ("walls/display/_boardsummary.html", "summary", board.summary)
    return Split(("walls/display/_board.html", "board", board), shape, (summary, *pieces))


WALL_REGIONS = by_name(
    Region("wall-counts", "walls/display/_counts.html", EVERY_KIND, _presented("heading", present_heading)),
    Region("wall-strips", "walls/display/_strips.html", EVERY_KIND, _presented("strips", present_strips)),
    Region("wall-problems", "walls/display/_problems.html", EVERY_KIND, _presented("problems", present_problems)),
    Region(
        "wall-board", "walls/display/_board.html", EVERY_KIND, _presented("board", present_board), split=_split_board
    ),
    Region("wall-capacity", "walls/display/_capacity.html", EVERY_KIND, _presented("meters", present_capacity)),
    Region("wall-moves", "walls/display/_moves.html", EVERY_KIND, _presented("moves", present_moves)),
    Region("wall-planned", "walls/display/_planned.html", EVERY_KIND, _presented("planned", present_planned)),
)
