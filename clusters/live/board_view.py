"""The regions of the board of nodes. A change is sent as the card that it concerns."""

from collections.abc import Mapping
from typing import Any

from clusters.access.permissions import Audience
from clusters.live.regions import EVERY_KIND, PageRegion, Region, Split, by_name
from clusters.models import Cluster
from clusters.presenters.board.board import NodeBoard, count_text, present_board


def regions_of_board(cluster_id: int, look: str) -> tuple[PageRegion, ...]:
    """Return the regions of the page. `look` is what the user has chosen, or ""."""
    return PageRegion("node-board", cluster_id, look), PageRegion("node-count", cluster_id)


def _board(cluster: Cluster, region: PageRegion, audience: Audience) -> Mapping[str, Any]:
    return {"board": present_board(cluster, region.subject)}


def _count(cluster: Cluster, region: PageRegion, audience: Audience) -> Mapping[str, Any]:
    return {"count": count_text(cluster)}


def _split(context: Mapping[str, Any]) -> Split:
    """Split the board into its cards. While it has the same nodes, only changed cards are sent."""
    board: NodeBoard = context["board"]
    shape = board.look, board.never_responded, tuple(card.dom_id for card in board.cards)
    pieces = tuple(("clusters/board/_card.html", "card", card) for card in board.cards)
    return Split(("clusters/board/_board.html", "board", board), shape, pieces)


BOARD_REGIONS = by_name(
    Region("node-board", "clusters/board/_board.html", EVERY_KIND, _board, split=_split),
    Region("node-count", "clusters/board/_count.html", EVERY_KIND, _count),
)
