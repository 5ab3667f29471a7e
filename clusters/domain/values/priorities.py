"""The startup priorities of roles, and the words for them that settings and scenarios accept."""

from clusters.domain.states import Priority

PRIORITIES = (Priority.HIGH, Priority.MEDIUM, Priority.LOW, Priority.NO_AUTO_START)
BY_NAME = {
    "high": Priority.HIGH, "medium": Priority.MEDIUM, "low": Priority.LOW,
    "none": Priority.NO_AUTO_START, "no-auto-start": Priority.NO_AUTO_START,
}  # fmt: skip


def priority(text: str) -> int:
    """Return a priority from its name or its number. Raises ValueError for other text."""
    name = text.strip().lower()
    return BY_NAME[name] if name in BY_NAME else int(name)
