"""How full something is, as a figure and a bar."""

from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import NamedTuple

from django.utils.translation import gettext as _

from clusters.domain.incidents.harm import SEVERITIES
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import Disk, Node, key_of
from clusters.domain.keys import Key
from clusters.domain.states import DiskState
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.verdicts.totals import volumes_by_fullness
from clusters.models import Cluster
from clusters.presenters.current_state import cached_until_change, state_of
from clusters.presenters.lists.causes import open_causes
from clusters.presenters.lists.extras import Extras, Find, ListedSpace
from clusters.presenters.words.states import TONES
from clusters.presenters.words.values import percentage

MAX_LINES = 6  # of a list


class Share(NamedTuple):
    """The content of `clusters/dashboard/bar.html`, in percent. `used` is None if it is not known."""

    text: str
    used: int | None = None
    with_reserve: int = 0
    tone: str = ""
    lacks_reserve: bool = False


@dataclass(frozen=True, slots=True)
class Fullness:
    """The content of `clusters/dashboard/meter.html`. `brief` replaces the `note` on the start page."""

    share: Share
    amount: str = ""
    note: str = ""
    brief: str = ""


def share_of(percent: float | None, tone: str = "") -> Share:
    if percent is None:
        return Share(_("unknown"))
    return Share(percentage(percent), min(round(percent), 100), tone=tone)


@cached_until_change
def full_objects(cluster: Cluster) -> dict[Key, str]:
    """Return the tone of each node and volume that a cause names as too full. All other bars are grey."""
    return {
        cause.subjects[0]: TONES[SEVERITIES[cause.rank.harm]]
        for cause in open_causes(cluster)
        if cause.rows[0].rule in (RuleCode.VOLUME_FULL, RuleCode.NODE_OVERFILLED)
    }


def present_volumes(cluster: Cluster) -> list[Disk]:
    """Return the volumes, the fullest first."""
    return volumes_by_fullness(map(_as_readable(cluster), state_of(cluster).all(Disk)))


def _as_readable(cluster: Cluster) -> Callable[[Disk], Disk]:
    """The last figure of a volume that no node can read is not the present one."""
    has_nodes = any(node.state in IN_SERVICE for node in state_of(cluster).nodes())
    unreadable = (DiskState.FAILED, DiskState.UNKNOWN)
    return lambda disk: disk if has_nodes and disk.state not in unreadable else replace(disk, used_mb=None)


def _space_finder(cluster: Cluster) -> Find:
    readable, tones = _as_readable(cluster), full_objects(cluster)
    return lambda disk: ListedSpace(readable(disk).space, disk.capacity_mb, tones.get(key_of(disk), ""))


OF_DISKS = Extras(_space_finder, shared=("incident", Node.kind))
