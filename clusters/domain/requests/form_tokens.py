"""Keeps the tokens that forms send apart from those that the console makes for its own requests."""

RESERVED = frozenset({"again", "patching", "undo", "validation"})
"""The first words of the tokens by which the console finds a repetition, an undo, or the steps of a run."""


def form_token(sent: str) -> str:
    """Return the token to store. With a reserved one, a run would take another operation for its drain."""
    return f"form-{sent}" if sent.partition("-")[0].lower() in RESERVED else sent
