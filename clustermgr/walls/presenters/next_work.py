"""The work that is planned next: silences, which administrators enter for maintenance, and scheduled patching.

The page hides what is over, because it is not rendered again when time passes.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime

from clustermgr.walls.presenters.settings import WallSettings
from clusters.domain.items import Node
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.lists.planned_work import PlannedWork, upcoming_work

MAX_ENTRIES = 5
"""The wall shows one. The others are there for when it is over."""


@dataclass(frozen=True, slots=True)
class NextWork:
    text: str
    begins_at: datetime
    ends_at: datetime


def next_work(clusters: Sequence[Cluster], settings: WallSettings) -> tuple[NextWork, ...]:
    """Return what is not over, the earliest first."""
    return tuple(_in_words(work, settings) for work in upcoming_work(clusters)[:MAX_ENTRIES])


def _in_words(work: PlannedWork, settings: WallSettings) -> NextWork:
    names = settings.names(work.cluster)
    node = state_of(work.cluster).find(Node, work.node)
    what = work.title if settings.masked or not work.reason else work.reason
    where = names.of_object(Node.kind, node.id, node.name) if node else names.of_cluster
    return NextWork(f"{where}, {what}", work.begins_at, work.ends_at)
