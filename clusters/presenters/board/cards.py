"""The card of a node on the board: state with reason, vote, memory, and its roles."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import lru_cache

from django.urls import reverse
from django.utils.translation import get_language, ngettext
from django.utils.translation import gettext as _

from clusters.domain.items import Node, key_of
from clusters.domain.keys import Key, dom_id
from clusters.domain.placement.failover_load import FailoverLoad
from clusters.domain.states import NodeState
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.role_statuses import RoleStatus
from clusters.presenters.board.board_facts import BoardFacts, Look
from clusters.presenters.board.drawing import Drawing, TileSize, draw
from clusters.presenters.board.gauges import Gauge, memory_gauge
from clusters.presenters.board.machines import MachineTile, present_machines
from clusters.presenters.board.notes import card_notes
from clusters.presenters.board.tiles import Tiles, with_marks
from clusters.presenters.lists.facts import Note
from clusters.presenters.lists.present_work import excused_nodes
from clusters.presenters.lists.role_counts import NEEDS_ATTENTION
from clusters.presenters.words import counts, states
from clusters.presenters.words.power import stage_mark
from clusters.presenters.words.states import StateMark

PATTERN = TileSize(across=4, down=4, space=1, in_row=24, mark=9)
MAX_CARDS = 1024


@dataclass(frozen=True, slots=True)
class NodeCard:
    """The content of `clusters/board/_card.html`. The card of roles without a node has no `href`. `label` is the
    name as far as it fits, and `facts` disappear one by one where there is no room.

    `machines` are the roles as tiles, and `drawing` the same as a pattern with this height.
    """

    dom_id: str
    id: str
    name: str
    label: str
    href: str
    menu: str
    mark: StateMark
    facts: tuple[str, ...]
    look: Look
    since: datetime | None = None  # of a node that is down
    until: datetime | None = None
    notes: tuple[Note, ...] = ()
    memory: Gauge | None = None
    has_gauges: bool = False
    is_in_service: bool = False
    accepts_roles: bool = False
    machines: tuple[MachineTile, ...] = ()
    drawing: Drawing | None = None
    height: int = 0


def present_card(board: BoardFacts, node: Node) -> NodeCard:
    """Return the card of a node."""
    load = board.loads.get(node.id)
    roles = len(board.tiles.roles.get(node.id, ()))
    source = board.names.get(load.source, load.source) if load else ""
    card = _without_roles(
        board.cluster.slug, board.look, node, board.labels[node.id], roles, load, source, get_language()
    )
    if excused := excused_nodes(board.cluster).get(node.id):
        card = replace(card, mark=excused)
        if (
            board.power and excused.tone == "work"
        ):  # it went with its cluster, so it has no vote to lose and no failure to explain
            card = replace(card, mark=replace(excused, shape="power"), facts=card.facts[:1])
            return _with_roles(card, board, (node.id,))
    if board.look is not Look.PATTERNS:
        failure = board.failures.nodes.get(node.id)
        since = failure.began_at if failure and node.state is NodeState.DOWN else None
        card = replace(card, since=since, notes=card_notes(board, node))
    return _with_roles(card, board, (node.id,))


@lru_cache(maxsize=MAX_CARDS)
def _without_roles(
    slug: str, look: Look, node: Node, label: str, roles: int, load: FailoverLoad | None, source: str, language: str
) -> NodeCard:
    """Return what depends only on the node. It is kept, because few nodes of a large cluster change at a time."""
    return NodeCard(
        dom_id=dom_id(key_of(node), "card"),
        id=node.id,
        name=node.name,
        label=label,
        href=reverse("node", args=[slug, node.id]),
        menu=reverse("menu", args=[slug, "node", node.id]),
        # A pattern has no room for the progress of a drain.
        mark=states.mark(states.NODE, states.node_word(node)) if look is Look.PATTERNS else states.node_mark(node),
        facts=_facts(roles, node, look),
        until=node.until,
        memory=memory_gauge(node, load, source, brief=look is not Look.NAMES),
        has_gauges=node.state is not NodeState.DOWN,
        is_in_service=node.state in IN_SERVICE,
        accepts_roles=node.state is NodeState.UP and not node.paused,
        look=look,
    )


def present_homeless(board: BoardFacts, owners: Sequence[str]) -> NodeCard:
    """Return a card for the roles without a node, and for those of nodes that are gone."""
    roles = [role for owner in owners for role in board.tiles.roles[owner].values()]
    # On Pacemaker, a role that somebody has stopped has no node.
    are_stopped = not any(role.persistent_online or role.severity >= NEEDS_ATTENTION for role in roles)
    mark = states.mark(states.ROLE, RoleStatus.STOPPED) if are_stopped else states.mark(states.CLUSTER, 2)
    if board.power and not board.power.lost:
        mark = stage_mark(board.power.stage, "work")
    card = NodeCard(
        dom_id=dom_id(Key("node", ""), "card"),
        id="",
        name=_("Without a node"),
        label=_("Without a node"),
        href="",
        menu="",
        mark=mark,
        facts=(counts.count_text("roles", len(roles)),),
        look=board.look,
    )
    return _with_roles(card, board, owners)


def _with_roles(card: NodeCard, board: BoardFacts, owners: Sequence[str]) -> NodeCard:
    """Return the card with the roles of these owners."""
    if board.look is not Look.PATTERNS:
        roles = [role for owner in owners for role in board.tiles.roles.get(owner, {}).values()]
        return replace(card, machines=present_machines(board, card.id, roles))
    tiles = [board.tiles.tiles.get(owner, Tiles()) for owner in owners]
    letters = "".join(with_marks(tile, board.quiet).letters for tile in tiles)
    rows = max(1, -(-len(letters) // PATTERN.in_row))
    return replace(card, drawing=draw(letters, PATTERN), height=rows * PATTERN.down)


def _facts(roles: int, node: Node, look: Look) -> tuple[str, ...]:
    """Return the numbers of roles and votes. Small cards mention the vote only if the node has none."""
    if node.state is NodeState.DOWN and not roles:
        return ()
    votes = ngettext("%(count)s vote", "%(count)s votes", node.current_vote) % {"count": node.current_vote}
    if look is Look.SQUARES:
        return (str(roles), votes) if node.current_vote == 0 else (str(roles),)
    return counts.count_text("roles", roles), votes
