"""What a wall shows and how. Its regions carry this as text, so that a change of the settings makes another page."""

import json
from dataclasses import asdict, dataclass
from datetime import time

from clustermgr.walls.models import Wall

PIXELS = 576.6
"""The font size on a screen of 1920 pixels is this × metres ÷ inches. Capitals then have 16 arc minutes."""
DRAWN_FOR = 52
"""The font size for which the sizes in `static/walls/css/wall.css` are written: 55 inches at 5 metres."""

FAR = 1.5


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
    dim_from: str = ""  # "22:00", in `time_zone`; "": the wall is never dimmed
    dim_until: str = ""

    @property
    def is_far(self) -> bool:
        """Whether the text is so large that there is only room for clusters, problems and tiles."""
        return self.scale >= FAR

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
        dim_from=_clock(wall.dim_from),
        dim_until=_clock(wall.dim_until),
    )


def scale(inches: int, metres: int) -> float:
    """Return the factor for all sizes on a screen of this diagonal, read from this distance."""
    return round(PIXELS * metres / inches / DRAWN_FOR, 3)


def _clock(at: time | None) -> str:
    return f"{at:%H:%M}" if at else ""
