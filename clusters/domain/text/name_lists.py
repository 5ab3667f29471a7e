"""Lists the names of objects in a message, and reads the lists in settings."""

from collections.abc import Iterable

from clusters.domain.items import Item

MAX_NAMES = 5


def listed(items: Iterable[Item]) -> str:
    """Return the first names in alphabetical order, with "…" if there are more."""
    names = sorted(item.name for item in items)
    return ", ".join([*names[:MAX_NAMES], "…"] if len(names) > MAX_NAMES else names)


def split_names(text: str) -> tuple[str, ...]:
    """Return the names between the commas, without duplicates."""
    return tuple(dict.fromkeys(part.strip() for part in text.split(",") if part.strip()))
