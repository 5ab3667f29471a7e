"""The lower edge of a wall: memory if a node is lost, the fullest volume, and the last moves."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

from django.utils.translation import gettext as _

from clustermgr.walls.presenters.clocks import clock_of
from clustermgr.walls.presenters.settings import WallSettings
from clusters.domain.items import Disk, Role
from clusters.domain.verdicts.verdict import Limit
from clusters.models import Cluster
from clusters.presenters.board.names import WallNames
from clusters.presenters.current_state import cache_id, cached_until_change, state_of
from clusters.presenters.lists.margins import margin_now
from clusters.presenters.lists.summary import summarize
from clusters.presenters.pages.last_moves import last_moves
from clusters.presenters.pages.spare_capacity import memory_after_loss
from clusters.presenters.words import values

MEMORY_LIMIT = 90  # percent
VOLUME_LIMIT = 80  # percent
MAX_MOVES = 3


@dataclass(frozen=True, slots=True)
class Meter:
    """A bar with its limit, in percent."""

    label: str
    used: int
    limit: int
    is_over: bool
    is_old: bool

    @property
    def drawn(self) -> int:
        """The length of the bar."""
        return min(self.used, 100)


@dataclass(frozen=True, slots=True)
class WallMove:
    """The last move of a role, and its cause."""

    text: str
    at: datetime  # wall time
    is_old: bool


def present_capacity(clusters: Sequence[Cluster], settings: WallSettings) -> tuple[Meter, ...]:
    """Return the cluster with the least memory after the loss of a node, and the fullest volume."""
    meters = [_meters(cluster, settings.masked) for cluster in clusters]
    by_kind = ([meter for meter in kind if meter] for kind in zip(*meters, strict=True))
    return tuple(max(kind, key=lambda meter: (meter.is_over, meter.used)) for kind in by_kind if kind)


@cached_until_change
def _meters(cluster: Cluster, masked: bool) -> tuple[Meter | None, Meter | None]:
    state = state_of(cluster)
    names = WallNames(cluster, masked)
    is_old = summarize(cluster).contact.old
    loss = memory_after_loss(state.nodes())
    volumes = {disk: space.percent for disk in state.all(Disk) if (space := disk.space)}
    fullest = max(volumes, key=volumes.__getitem__, default=None)
    memory = volume = None
    if loss:
        label = _("%(cluster)s: memory if one node fails") % {"cluster": names.of_cluster}
        # There may be no room for one large role although much memory is free.
        margin = margin_now(cache_id(cluster), state)
        is_over = loss[1] >= MEMORY_LIMIT or (not margin.nodes and margin.limit is Limit.MEMORY)
        memory = Meter(label, loss[1], MEMORY_LIMIT, is_over, is_old)
    if fullest:
        label = _("Fullest volume: %(volume)s") % {"volume": names.of_object("disk", fullest.id, fullest.name)}
        used = round(volumes[fullest])
        volume = Meter(label, used, VOLUME_LIMIT, used >= VOLUME_LIMIT, is_old)
    return memory, volume


def present_moves(clusters: Sequence[Cluster], settings: WallSettings) -> tuple[WallMove, ...]:
    """Return the last moves of all clusters."""
    moves = (move for cluster in clusters for move in _moves(cluster, settings.masked))
    return tuple(sorted(moves, key=lambda move: move.at, reverse=True)[:MAX_MOVES])


@cached_until_change
def _moves(cluster: Cluster, masked: bool) -> tuple[WallMove, ...]:
    return tuple(_find_moves(cluster, masked))


def _find_moves(cluster: Cluster, masked: bool) -> Iterator[WallMove]:
    state = state_of(cluster)
    names = WallNames(cluster, masked)
    is_old = summarize(cluster).contact.old
    nodes = {node.id: node.name for node in state.nodes()}
    for transition in last_moves(cluster, MAX_MOVES):
        role = state.find(Role, transition.key)
        if role is None or transition.after not in nodes:
            continue
        figures = {
            "role": names.of_object("role", role.id, role.name),
            "node": names.of_object("node", transition.after, nodes[transition.after]),
            "cause": str(values.CAUSES.get(transition.cause, values.CAUSES["unknown"])[2]).lower(),
        }
        text = _("%(role)s to %(node)s, %(cause)s") % figures
        yield WallMove(text, clock_of(cluster).wall_time(transition.at), is_old)
