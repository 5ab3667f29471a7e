"""The time zones that a cluster can have (P13), and the time zone of the console."""

from functools import cache
from pathlib import Path
from zoneinfo import available_timezones

LOCAL_TIME = Path("/etc/localtime")
UTC = "UTC"


@cache
def zones() -> tuple[str, ...]:
    """Return UTC and the zones that are named after places, sorted, without their many old names."""
    places = "Africa America Antarctica Asia Atlantic Australia Europe Indian Pacific".split()
    return (UTC, *sorted(name for name in available_timezones() if name.partition("/")[0] in places))


def is_zone(name: str) -> bool:
    """Return whether a zone has this name. Browsers still report some old names."""
    return name in _all_names()


@cache
def _all_names() -> frozenset[str]:
    return frozenset(available_timezones())


def zones_with(present: str) -> tuple[str, ...]:
    """Return the zones and the present one of a cluster, because the administration accepts more of them."""
    return tuple(dict.fromkeys((*zones(), present)))


def own_zone(link: Path = LOCAL_TIME) -> str:
    """Return the time zone of the console's machine, or UTC if it is unknown."""
    # Not from the environment: Django sets the process's zone, which is always UTC.
    _before, _separator, name = str(link.resolve()).partition("/zoneinfo/")
    return name if name in zones() else UTC
