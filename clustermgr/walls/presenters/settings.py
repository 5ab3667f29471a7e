"""What a wall shows and how. Its regions carry this as text, so that a change of the settings makes another page."""

import json
from dataclasses import asdict, dataclass, replace
from datetime import time

from clustermgr.walls.models import Wall
from clusters.models import Cluster
from clusters.models.cluster import all_clusters
from clusters.presenters.board.names import WallNames

PIXELS = 576.6
"""The font size on a screen of 1920 pixels is this × metres ÷ inches. Capitals then have 16 arc minutes."""
DRAWN_FOR = 52
"""The font size for which the styles and scripts of walls are written: 55 inches at 5 metres."""


@dataclass(frozen=True, slots=True)
class WallSettings:
    """The settings of a wall, except its clusters and language."""

    name: str
    time_zone: str
    scale: float  # of all sizes
    masked: bool = False
    shows_problems: bool = True
    shows_roles: bool = True
    shows_capacity: bool = True
    shows_moves: bool = True
    shows_accounts: bool = False
    dim_from: str = ""  # "22:00", in `time_zone`; "": the wall is never dimmed
    dim_until: str = ""
    disabled_clusters: int = 0  # it would show them if they were enabled

    @property
    def content(self) -> WallSettings:
        """Only the settings on which texts depend. Walls that agree in these share all that is computed."""
        return replace(self, name="", time_zone="", scale=1.0, dim_from="", dim_until="")

    def names(self, cluster: Cluster) -> WallNames:
        """Return how the wall names objects. A kind of name appears only if a part of the wall is about it."""
        if self.masked or self.shows_problems:
            return WallNames(cluster, self.masked)
        allowed = {"node": True, "role": self.shows_moves, "disk": self.shows_capacity}
        return WallNames(cluster, False, frozenset(kind for kind, is_allowed in allowed.items() if is_allowed))

    def account(self, name: str) -> str:
        """Return the name of an account, or "" if the wall does not show it."""
        return name if self.shows_accounts and not self.masked else ""

    def encode(self) -> str:
        return json.dumps(asdict(self))


def decode(text: str) -> WallSettings:
    """Return the settings that `encode` wrote."""
    return WallSettings(**json.loads(text))


def settings_of(wall: Wall) -> WallSettings:
    return WallSettings(
        name=wall.name,
        time_zone=wall.time_zone,
        scale=scale(wall.inches, wall.metres),
        masked=wall.masked,
        shows_problems=wall.shows_problems,
        shows_roles=wall.shows_roles,
        shows_capacity=wall.shows_capacity,
        shows_moves=wall.shows_moves,
        shows_accounts=wall.shows_accounts,
        dim_from=_clock(wall.dim_from),
        dim_until=_clock(wall.dim_until),
        disabled_clusters=_count_disabled(wall),
    )


def _count_disabled(wall: Wall) -> int:
    if wall.all_clusters or not wall.pk:
        return len(all_clusters(Cluster.objects.filter(enabled=False)))
    return wall.clusters.filter(enabled=False).count()


def scale(inches: int, metres: int) -> float:
    """Return the factor for all sizes on a screen of this diagonal, read from this distance."""
    return round(PIXELS * metres / inches / DRAWN_FOR, 3)


def _clock(at: time | None) -> str:
    return f"{at:%H:%M}" if at else ""
