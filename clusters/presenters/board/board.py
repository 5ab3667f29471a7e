"""The board of the page Nodes: a card for each node.

Few roles are tiles with names, more are squares, and thousands are one pattern for each node, like on status walls.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from clusters.domain.items import ClusterInfo, Node, Role
from clusters.domain.observing.move_methods import MOVE_STATUSES
from clusters.domain.placement.failover_load import failover_loads
from clusters.domain.placement.guest_nodes import hosts_among
from clusters.domain.placement.role_needs import without_paths
from clusters.domain.state import State
from clusters.models import Cluster
from clusters.presenters.board.board_facts import BoardFacts, Look
from clusters.presenters.board.cards import PATTERN, NodeCard, present_card, present_homeless
from clusters.presenters.board.drawing import TileSize
from clusters.presenters.board.failures import recent_failures
from clusters.presenters.board.looks import look_for
from clusters.presenters.board.machines import words_of
from clusters.presenters.board.names import short_labels
from clusters.presenters.board.notes import reasons_to_stay
from clusters.presenters.board.power import quiet_roles
from clusters.presenters.board.tiles import tiles_by_node
from clusters.presenters.current_state import cache_id, cached_until_change, state_of
from clusters.presenters.lists.node_order import nodes_in_order
from clusters.presenters.lists.role_counts import role_counts
from clusters.presenters.lists.summary import ContactSummary, contact_of, summarize
from clusters.presenters.power.phase import open_phase
from clusters.presenters.words import counts
from clusters.presenters.words.names import names_of

MAX_LETTERS: Mapping[Look, int] = {Look.SQUARES: 10, Look.PATTERNS: 6}
"""The longest names of nodes that fit into small cards."""


@dataclass(frozen=True, slots=True)
class NodeBoard:
    """The content of `clusters/board/_board.html`. `never_responded` is set if the cluster has never responded."""

    name: str  # of the cluster
    look: Look
    cards: tuple[NodeCard, ...]
    pattern: TileSize = PATTERN
    never_responded: ContactSummary | None = None


@cached_until_change
def present_board(cluster: Cluster, chosen: str = "") -> NodeBoard:
    """Return the cards of all nodes, by name. `chosen` is the look that the user has chosen, or ""."""
    state = state_of(cluster)
    nodes = nodes_in_order(state)
    board = _facts_of(cluster, state, chosen)
    known = {node.id for node in nodes}
    homeless = sorted(owner for owner in board.tiles.roles if owner not in known)
    cards = [present_card(board, node) for node in nodes]
    if homeless:
        cards.append(present_homeless(board, homeless))
    never_responded = contact_of(cluster) if state.find(ClusterInfo, "self") is None else None
    return NodeBoard(cluster.name, board.look, tuple(cards), never_responded=never_responded)


def _facts_of(cluster: Cluster, state: State, chosen: str) -> BoardFacts:
    nodes = state.nodes()
    names = names_of(state)
    tiles = tiles_by_node(cache_id(cluster), state)
    look = look_for(len(nodes), role_counts(cluster).total, chosen)
    labels = dict(zip([node.id for node in nodes], _labels([node.name for node in nodes], look), strict=True))
    board = BoardFacts(cluster, look, names, labels, tiles, failover_loads(nodes))
    if power := open_phase(summarize(cluster)):
        board = replace(board, power=power, quiet=quiet_roles(cluster), loads={})
    if look is Look.PATTERNS:
        return board  # without room for anything else
    roles = [role for of_node in tiles.roles.values() for role in of_node.values()]
    departed = Counter(role.home for role in roles if role.home != role.owner)
    return replace(
        board,
        failures=recent_failures(cluster),
        without_paths=without_paths(state),
        arriving=_arriving(roles),
        departed=departed,
        stayed=reasons_to_stay(board, state, roles),
    )


def _labels(names: Sequence[str], look: Look) -> Sequence[str]:
    """Return the names of the nodes as far as they fit."""
    most = MAX_LETTERS.get(look)
    return names if most is None or max(map(len, names), default=0) <= most else short_labels(names, most)


def count_text(cluster: Cluster) -> str:
    """Return the number of nodes, which follows the title "Nodes", and that of roles."""
    state = state_of(cluster)
    return f"{len(hosts_among(state.all(Node)))} · {counts.count_text('roles', role_counts(cluster).total)}"


def nodes_with(cluster: Cluster, text: str) -> list[str]:
    """Return the nodes with a role whose name or tags contain the text."""
    wanted = text.strip().lower()
    roles = tiles_by_node(cache_id(cluster), state_of(cluster)).roles
    return [node for node, found in roles.items() if any(wanted in words_of(role) for role in found.values())]


def _arriving(roles: Iterable[Role]) -> dict[str, list[Role]]:
    """Return the roles that are moving to each node. Queued ones have not begun."""
    arriving = defaultdict(list)
    for role in roles:
        if role.status in MOVE_STATUSES and role.target not in ("", role.owner):
            arriving[role.target].append(role)
    return arriving
