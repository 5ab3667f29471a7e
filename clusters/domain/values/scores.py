"""The highest score of a node, and the highest number of failures, in clusters with Pacemaker."""

INFINITY = 1_000_000
"""As a score: always, or with a minus never. As a number of failures: no limit."""


def score_text(score: int) -> str:
    """Return the score as Pacemaker writes it."""
    if abs(score) < INFINITY:
        return str(score)
    return "INFINITY" if score > 0 else "-INFINITY"
