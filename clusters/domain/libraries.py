"""Checks that the inner parts of a library are as the console expects. Only one file for each library uses them."""

MAX_DIFFERENCE_LENGTH = 200


class NotAsExpected(Exception):
    """The installed version of a library differs in a part that the console uses."""


def require(condition: object, difference: str) -> None:
    """Raise NotAsExpected with this text if the condition is false."""
    if not condition:
        raise NotAsExpected(difference)


def require_names(owner: type, *names: str) -> None:
    """Raise NotAsExpected if the class lacks one of these methods or attributes."""
    for name in names:
        require(hasattr(owner, name), f"{owner.__name__} has no {name}")


def describe_difference(error: Exception) -> str:
    """Return why a check has failed, for administrators. Never ""."""
    text = str(error) if isinstance(error, NotAsExpected) else f"{type(error).__name__}: {error}".rstrip(": ")
    return text[:MAX_DIFFERENCE_LENGTH] or type(error).__name__
