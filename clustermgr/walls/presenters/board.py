"""The tiles of a wall: every role, in the column of its node."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from clustermgr.walls.presenters.problems import acknowledged_roles
from clustermgr.walls.presenters.settings import WallSettings
from clusters.domain.items import Node
from clusters.domain.states import NodeState
from clusters.models import Cluster
from clusters.presenters.board.drawing import Drawing, draw
from clusters.presenters.board.layout import LETTER_WIDTH, Column, TileSize, arrange
from clusters.presenters.board.names import WallNames, short_labels
from clusters.presenters.board.tiles import Tiles, tiles_by_node
from clusters.presenters.current_state import cached_until_change, state_of
from clusters.presenters.lists.node_order import nodes_in_order
from clusters.presenters.lists.summary import summarize
from clusters.presenters.words import counts, states

WIDTH = 1796
MIN_WIDTH = 460
MAX_WIDTH = 1240
LIST_WIDTH = 836
HEIGHT = 928
MIN_HEIGHT = 300
TEXT_HEIGHT = 422
"""The drawing gets what the list of problems and all lines of text leave of the screen. They need more or less by the
factor for all sizes. `static/walls/css/wall.css` has the same widths."""
MIN_NODE_ICON = 26
NOWHERE = ""
"""The column of roles without a node."""
UNNAMED = "–"


@dataclass(frozen=True, slots=True)
class NodeTiles:
    """The column of one node (`walls/display/_node.svg`)."""

    dom_id: str
    x: int
    y: int
    width: int
    height: int
    cluster: int
    label: str
    label_size: int
    label_y: int
    middle: str
    tone: str  # of the node
    shape: str
    is_down: bool
    icon: tuple[str, str, int]  # place and size of the shape of a node that is down
    is_old: bool
    drawing: Drawing


@dataclass(frozen=True, slots=True)
class ClusterName:
    text: str
    x: int
    y: int
    size: int


@dataclass(frozen=True, slots=True)
class Board:
    """All tiles (`walls/display/_board.html`)."""

    width: int
    height: int
    size: TileSize
    names: tuple[ClusterName, ...]
    nodes: tuple[NodeTiles, ...]
    summary: str


@dataclass(frozen=True, slots=True)
class _Block:
    """The nodes of one cluster with their tiles and the marks of their states."""

    cluster: Cluster
    nodes: tuple[Node, ...]
    tiles: tuple[Tiles, ...]
    marks: tuple[states.StateMark, ...]
    labels: Mapping[str, str] | None  # masked names, by id; None if names are shown
    acknowledged: frozenset[str]  # roles
    is_old: bool


def present_board(clusters: Sequence[Cluster], settings: WallSettings) -> Board:
    """Return the tiles of these clusters, in this order."""
    blocks = [_block(cluster, settings.masked) for cluster in clusters]
    names_of_clusters = [WallNames(block.cluster, settings.masked).of_cluster for block in blocks]
    width = round(min(max(WIDTH - LIST_WIDTH * settings.scale, MIN_WIDTH), MAX_WIDTH))
    height = round(max(HEIGHT - TEXT_HEIGHT * settings.scale, MIN_HEIGHT))
    counted = [
        (name, tuple(len(tiles.roles) for tiles in block.tiles))
        for name, block in zip(names_of_clusters, blocks, strict=True)
    ]
    layout = arrange(tuple(counted), width, height)
    names = tuple(ClusterName(names_of_clusters[block], x, y, layout.size.name) for block, x, y in layout.names)
    labels = [_labels(block, layout.size) for block in blocks]
    nodes = tuple(
        _node(blocks[column.block], column, labels[column.block][column.node], layout.size) for column in layout.columns
    )
    return Board(layout.width, layout.height, layout.size, names, nodes, _summary(clusters))


@cached_until_change
def _block(cluster: Cluster, masked: bool) -> _Block:
    """Return the nodes of a cluster. Roles without a node, or on a node that is gone, are in a column of their own."""
    state = state_of(cluster)
    nodes = nodes_in_order(state)
    by_node = tiles_by_node(cluster.pk, state).tiles
    node_ids = {node.id for node in nodes}
    homeless = [tiles for owner, tiles in by_node.items() if owner not in node_ids]
    labels = WallNames(cluster, True).numbers("node", [node.id for node in nodes]) if masked else None
    listed = nodes
    tiles = tuple(by_node.get(node.id, Tiles()) for node in nodes)
    if homeless:
        together = Tiles(
            "".join(tile.letters for tile in homeless), tuple(role for tile in homeless for role in tile.roles)
        )
        listed = (*listed, Node(NOWHERE, UNNAMED))
        tiles = (*tiles, together)
    marks = tuple(map(summarize(cluster).node_mark, listed))
    return _Block(cluster, listed, tiles, marks, labels, acknowledged_roles(cluster), summarize(cluster).contact.old)


def _labels(block: _Block, size: TileSize) -> list[str]:
    """Return the names above the columns, as far as they fit."""
    most = max(2, int(size.width / (size.label * LETTER_WIDTH)))
    if block.labels is not None:
        return [block.labels.get(node.id, UNNAMED)[-most:] for node in block.nodes]
    return short_labels([node.name for node in block.nodes if node.id != NOWHERE], most) + [
        node.name for node in block.nodes if node.id == NOWHERE
    ]


def _node(block: _Block, column: Column, label: str, size: TileSize) -> NodeTiles:
    node = block.nodes[column.node]
    mark = block.marks[column.node]
    icon = max(size.mark, MIN_NODE_ICON)
    return NodeTiles(
        dom_id=f"tiles-{block.cluster.pk}-{column.node}",
        x=column.x,
        y=column.y,
        width=size.width,
        height=column.height - size.space,
        cluster=block.cluster.pk,
        label=label,
        label_size=size.label,
        label_y=-size.label // 3,
        middle=f"{size.width / 2:g}",
        tone=mark.tone,
        shape=mark.shape,
        is_down=node.state == NodeState.DOWN,
        icon=(f"{(size.width - icon) / 2:g}", f"{(column.height - icon) / 2:g}", icon),
        is_old=block.is_old,
        drawing=draw(block.tiles[column.node], block.acknowledged, size),
    )


def _summary(clusters: Sequence[Cluster]) -> str:
    """Return the numbers of roles by state, for screen readers."""
    statuses = Counter[str]()
    for cluster in clusters:
        statuses.update(summarize(cluster).statuses)
    by_count = sorted(statuses.items(), key=lambda pair: (-pair[1], pair[0]))
    parts = (f"{count} {states.mark(states.ROLE, status).word}" for status, count in by_count)
    return f"{counts.count_text('roles', statuses.total())}: {', '.join(parts)}"
