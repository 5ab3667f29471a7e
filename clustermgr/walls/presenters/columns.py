"""The nodes on the map of a wall, each with the roles that stand on it.

A role is a letter for its look, and the number of its masked name. By that number, the browser follows it from node to
node and finds its reading.
"""

import json
from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext

from clustermgr.walls.presenters.settings import WallSettings
from clustermgr.walls.presenters.work import steps_of_nodes
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import Node, Role, key_of
from clusters.domain.placement.apart import meeting_roles
from clusters.domain.states import NodeState
from clusters.incidents.records import summary_of
from clusters.ledger.masked_numbers import kept_numbers
from clusters.models import Cluster
from clusters.presenters.board.names import short_labels
from clusters.presenters.board.power import quiet_roles
from clusters.presenters.board.tiles import LOOK_OF, Tiles, tiles_by_node, with_marks
from clusters.presenters.current_state import cached_until_change, snapshot_of, state_of
from clusters.presenters.lists.causes import open_causes, restarting
from clusters.presenters.lists.node_order import nodes_in_order
from clusters.presenters.lists.problems import down_roles
from clusters.presenters.lists.summary import shown_roles, summarize
from clusters.presenters.power.phase import open_phase
from clusters.presenters.words.counts import count_text
from clusters.presenters.words.states import StateMark, node_word

BY_SHAPE = {"running": "r", "off": "o", "saved": "o", "moving": "m", "queued": "q"}
BY_TONE = {"work": "b", "warn": "w", "crit": "c", "unk": "u"}
DOWN, RESTARTING, MOVING = "d", "s", "m"
RUNNING, WARNING = "r", "w"
ROLE_LOOKS = str.maketrans({letter: BY_SHAPE.get(shape) or BY_TONE[tone] for letter, (shape, tone) in LOOK_OF.items()})
"""`static/walls/js/tiles.js` explains the letters."""
NODE_LOOKS = {"calm": "calm", "work": "work", "good": "work", "warn": "warning", "crit": "critical", "unk": "unknown"}
MAX_LABEL = 24
MAX_MOVES = 64


@dataclass(frozen=True, slots=True)
class Piece:
    """The content of `walls/display/_piece.html`: `data` is JSON for the drawing, and `text` is for screen readers."""

    dom_id: str
    data: str
    text: str


def columns(cluster: Cluster, settings: WallSettings, has_names: bool) -> Iterator[Piece]:
    names, marks = settings.names(cluster), _marks(cluster)
    nodes = nodes_in_order(state_of(cluster))
    shown = names.of_objects(Node.kind, {node.id: node.name for node in nodes})
    full = [shown.get(node.id, "–") for node in nodes]
    labels = full if settings.masked else short_labels((node.name for node in nodes), MAX_LABEL)
    tiles = _tiles(cluster) if settings.shows_roles else {}
    numbers = role_numbers(cluster)
    named = role_names(cluster, settings) if has_names else None
    steps = steps_of_nodes(cluster) if settings.shows_moves else {}
    has_phase, excused = bool(open_phase(summarize(cluster))), summarize(cluster).excused_nodes
    for place, node in enumerate(nodes):
        looks, roles = tiles.get(node.id, Tiles())
        mark = marks[node.id]
        data: dict[str, object] = {
            "label": labels[place],
            "look": NODE_LOOKS[mark.tone],
            "sign": "power" if has_phase and node.id in excused and mark.tone == "work" else "",
            "status": _("Patching") if node.id in steps and mark.tone in ("work", "good") else mark.word,
            "memory": round(node.memory.percent) if node.memory and settings.shows_capacity else None,
            "looks": looks,
            "roles": " ".join(str(numbers.get(role, 0)) for role in roles),
            "names": named and [named.get(role, "") for role in roles],
            "note": _failed_over(cluster, node),
            "steps": steps.get(node.id),
        }
        text = f"{full[place]}: {mark.word}" + (f", {count_text('roles', len(roles))}" if roles else "")
        yield Piece(f"wall-node-{cluster.pk}-{place}", json.dumps(data), text)


def node_looks(cluster: Cluster) -> list[str]:
    return [NODE_LOOKS[mark.tone] for mark in _marks(cluster).values()]


def moves(cluster: Cluster, settings: WallSettings) -> list[dict[str, object]]:
    """Return the ways between the places of nodes: of roles that move, and of those that restart after a failure."""
    if not (settings.shows_moves and settings.shows_roles):
        return []
    state = state_of(cluster)
    places = {node.id: place for place, node in enumerate(nodes_in_order(state))}
    by_node, numbers = tiles_by_node(cluster.pk, state).roles, role_numbers(cluster)
    moving = (
        by_node[node][role]
        for node, (looks, roles) in _tiles(cluster).items()
        if MOVING in looks
        for look, role in zip(looks, roles, strict=True)
        if look == MOVING
    )
    found: list[dict[str, object]] = [
        {"role": numbers.get(role.id), "from": places[role.owner], "to": places[role.target], "percent": role.progress}
        for role in moving
        if role.owner != role.target and {role.owner, role.target} <= places.keys()
    ]
    lost = {
        (places[cause.rows[0].key], places[role.owner])
        for cause in open_causes(cluster)
        for role in cause.down
        if cause.rows[0].kind == Node.kind and {cause.rows[0].key, role.owner} <= places.keys() and restarting([role])
    }
    found += ({"from": one, "to": other} for one, other in sorted(lost) if one != other)
    return found[:MAX_MOVES]


def role_numbers(cluster: Cluster) -> Mapping[str, int]:
    snapshot = snapshot_of(cluster)
    return kept_numbers(cluster.pk, snapshot.epoch, Role.kind, (key.id for key in snapshot.state.kinds.get("role", ())))


@cached_until_change
def role_names(cluster: Cluster, settings: WallSettings) -> Mapping[str, str]:
    return settings.names(cluster).of_objects(
        Role.kind, {role.id: role.name for role in shown_roles(state_of(cluster))}
    )


@cached_until_change
def _marks(cluster: Cluster) -> dict[str, StateMark]:
    """Return the state of each node, in the order of the map. Acknowledging changes no colour."""
    summary = summarize(cluster)
    without_path = {node for cause in open_causes(cluster) for node in cause.nodes}
    marks = {}
    for node in nodes_in_order(state_of(cluster)):
        mark = summary.unseen_mark(node)
        if node.id in without_path and mark.tone == "calm":
            mark = StateMark("warn", "warn", _("Path lost"))
        elif node_word(node) == "drained":
            mark = StateMark("maint", "work", pgettext("node", "Paused"))
        marks[node.id] = mark
    return marks


@cached_until_change
def _tiles(cluster: Cluster) -> dict[str, Tiles]:
    """Return the roles by node. A role that is down and has no node stands on the node whose failure has stopped it."""
    quiet = quiet_roles(cluster)
    by_node = {node: with_marks(own, quiet) for node, own in tiles_by_node(cluster.pk, state_of(cluster)).tiles.items()}
    tiles = {node: Tiles(letters.translate(ROLE_LOOKS), roles) for node, (letters, roles) in by_node.items()}
    if together := _roles_together(cluster):
        tiles = {node: _with_warnings(own, together) for node, own in tiles.items()}
    if summarize(cluster).is_shut_down:
        return tiles
    down = defaultdict[str, dict[str, str]](dict)
    for role in down_roles(cluster):
        down[role.owner][role.id] = RESTARTING if restarting([role]) else DOWN
    for node in down.keys() & tiles.keys():
        looks, roles = tiles[node]
        tiles[node] = Tiles("".join(map(down[node].get, roles, looks, strict=False)), roles)
    for cause in (cause for cause in open_causes(cluster) if cause.rows[0].kind == Node.kind):
        if left := tuple(role.id for role in cause.down if not role.owner):
            looks, roles = tiles.get(cause.rows[0].key, Tiles())
            tiles[cause.rows[0].key] = Tiles(looks + DOWN * len(left), roles + left)
    return tiles


def _roles_together(cluster: Cluster) -> frozenset[str]:
    """Return the roles that share a node although they should run apart, while an incident says so."""
    for cause in open_causes(cluster):
        if cause.rows[0].rule == RuleCode.ROLES_TOGETHER:
            return meeting_roles(state_of(cluster), summary_of(cause.rows[0]))
    return frozenset()


def _with_warnings(tiles: Tiles, marked: frozenset[str]) -> Tiles:
    """Mark these roles if they run. Any other look, such as that of a move, says more."""
    looks, roles = tiles
    pairs = zip(looks, roles, strict=True)
    return Tiles("".join(WARNING if look == RUNNING and role in marked else look for look, role in pairs), roles)


def _failed_over(cluster: Cluster, node: Node) -> str:
    of_node = (cause for cause in open_causes(cluster) if cause.subjects[0] == key_of(node))
    count = sum(cause.restarted for cause in of_node) if node.state is NodeState.DOWN else 0
    return (
        ngettext("%(count)s role failed over", "%(count)s roles failed over", count) % {"count": count} if count else ""
    )
