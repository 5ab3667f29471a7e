"""Preferred owners of a role, and failback, from location constraints. Pure."""

from collections import Counter

from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.parsing.document import parse_bool, parse_number
from clustermgr.backends.pacemaker.parsing.locations import Location
from clustermgr.backends.pacemaker.parsing.monitor import Unit
from clustermgr.backends.pacemaker.state.clones import configured_id
from clustermgr.backends.pacemaker.state.moves import is_console_move


def preferred(role: str, cib: Cib) -> tuple[str, ...]:
    """Return the ids of the preferred owners, best first."""
    ids = {name: identity for identity, name in cib.node_names.items()}
    scores = Counter[str]()
    for preference in _preferences(role, cib):
        scores[preference.node] += preference.score  # Pacemaker adds up several constraints for one node
    return tuple(ids[node] for node in sorted(scores, key=lambda node: (-scores[node], node)))


def _preferences(role: str, cib: Cib) -> list[Location]:
    names = frozenset(cib.node_names.values())
    preferences = [location for location in cib.locations_of(role) if location.score > 0 and location.node in names]
    return [preference for preference in preferences if not is_temporary(preference)]


def is_temporary(location: Location) -> bool:
    """Return whether the constraint is temporary (a move or ban of the console or crm_resource) and so not a
    setting."""
    return is_console_move(location.id) or location.id.startswith("cli-") or location.until is not None


def has_failback(unit: Unit, cib: Cib) -> bool:
    """Return whether the role fails back automatically: the preference is stronger than the stickiness."""
    members = (configured_id(member) for member in unit.members)
    # The stickiness of a group is the sum of those of its members.
    stickiness = sum(parse_number(cib.meta(member, "resource-stickiness")) or 0 for member in members)
    return max((preference.score for preference in _preferences(unit.id, cib)), default=0) > stickiness


def is_opt_in(cib: Cib) -> bool:
    """Return whether roles only run on nodes that a constraint allows."""
    return parse_bool(cib.options.get("symmetric-cluster", "")) is False
