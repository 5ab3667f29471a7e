"""The small picture of a wall beside its settings, with the present state of its clusters."""

from collections.abc import Sequence
from dataclasses import dataclass

from clustermgr.walls.models import Wall
from clustermgr.walls.presenters.answer import Answer, present_answer
from clustermgr.walls.presenters.lines import Lines, present_lines
from clustermgr.walls.presenters.settings import settings_of
from clusters.models import Cluster


@dataclass(frozen=True, slots=True)
class Preview:
    """What `walls/preview.html` shows."""

    answer: Answer
    lines: Lines


def present_preview(wall: Wall, clusters: Sequence[Cluster]) -> Preview:
    """Return the preview of a wall that shows these clusters."""
    content = settings_of(wall).content
    return Preview(present_answer(clusters, content), present_lines(clusters, content))
