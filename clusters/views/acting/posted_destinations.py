"""Reads the nodes that the dialog of a move has shown for "Best possible node". They are wishes, and grant nothing."""

import json

from django.http import QueryDict

from clusters.presenters.actions.move_table import DESTINATIONS


def posted_destinations(posted: QueryDict) -> dict[str, str] | None:
    """Return the node of each role. Without a readable field, return None: the cluster then chooses."""
    try:
        read = json.loads(str(posted.get(DESTINATIONS, "")))
    except ValueError, RecursionError:
        return None
    if not isinstance(read, dict):
        return None
    return {role: node for role, node in read.items() if isinstance(node, str)}
