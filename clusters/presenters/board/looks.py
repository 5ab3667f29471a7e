"""The choice of the tiles on the board."""

from collections.abc import Mapping
from dataclasses import dataclass
from urllib.parse import urlencode

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.board.board_facts import Look

VIEW = "board"
"""The value of `view` in the URL of the page Nodes."""
LOOK = "tiles"
"""The parameter of this URL with the look that the user has chosen."""
MAX_TILES = 1000
"""For more roles, a page with an element for each would be too large."""
LARGEST = ((Look.NAMES, 8, 250), (Look.SQUARES, 32, 1000))
"""The largest numbers of nodes and roles for each look. Larger clusters have patterns."""
LABELS: Mapping[str, Promise] = {
    "": lazy("Automatic"),
    Look.NAMES: lazy("Large, with names"),
    Look.SQUARES: lazy("Medium"),
    Look.PATTERNS: lazy("Small"),
}


@dataclass(frozen=True, slots=True)
class LookChoice:
    """A line of `clusters/board/tiles.html`."""

    look: str
    label: str
    href: str
    is_chosen: bool


def look_for(nodes: int, roles: int, chosen: str = "") -> Look:
    """Return how a cluster of this size is shown. Users can choose another look, but not for thousands of roles."""
    if chosen in possible_looks(roles):
        return Look(chosen)
    fitting = (look for look, most_nodes, most_roles in LARGEST if nodes <= most_nodes and roles <= most_roles)
    return next(fitting, Look.PATTERNS)


def possible_looks(roles: int) -> tuple[Look, ...]:
    """Return the looks that users can choose for so many roles."""
    return tuple(Look) if roles <= MAX_TILES else (Look.PATTERNS,)


def chosen_look(text: str) -> str:
    """Return the look with this name, or "" if there is none."""
    return text if text in {*Look} else ""


def board_query(chosen: str) -> str:
    """Return the query of the URL of the board."""
    return urlencode({"view": VIEW, **({LOOK: chosen} if chosen else {})})


def look_choices(path: str, roles: int, chosen: str) -> tuple[LookChoice, ...]:
    """Return what users can choose; nothing if only one look is possible."""
    possible = possible_looks(roles)
    if len(possible) == 1:
        return ()
    return tuple(
        LookChoice(look, str(LABELS[look]), f"{path}?{board_query(look)}", look == chosen) for look in ("", *possible)
    )
