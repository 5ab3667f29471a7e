"""The small picture of a wall beside its settings, with the present state of its clusters."""

from collections.abc import Sequence
from dataclasses import dataclass

from clustermgr.walls.models import Wall
from clustermgr.walls.presenters.problems import Problem, present_problems
from clustermgr.walls.presenters.settings import settings_of
from clustermgr.walls.presenters.strips import Strip, present_strips
from clusters.models import Cluster

MAX_PROBLEMS = 7


@dataclass(frozen=True, slots=True)
class Preview:
    """What `walls/preview.html` shows. `healthy` represents all healthy clusters if there are many."""

    clusters: tuple[Strip, ...]
    healthy: str
    problems: tuple[Problem, ...]


def present_preview(wall: Wall, clusters: Sequence[Cluster]) -> Preview:
    """Return the preview of a wall that shows these clusters."""
    settings = settings_of(wall)
    strips = present_strips(clusters, settings)
    rows = present_problems(clusters, settings).rows
    healthy = strips.healthy.text if strips.healthy else ""
    return Preview((*strips.own, *strips.shared), healthy, tuple(rows[:MAX_PROBLEMS]))
