"""The two steps of a move or a quick migration. Backends report the present one as the information of the role."""

from clusters.domain.messages import Message, say

GOING_OFFLINE = say("move-going-offline")
SAVING = say("move-saving")
SHUTTING_DOWN = say("move-shutting-down")
TURNING_OFF = say("move-turning-off")

COMING_ONLINE = say("move-coming-online")
RESTORING = say("move-restoring")
STARTING = say("move-starting")

STEPS = frozenset({GOING_OFFLINE, SAVING, SHUTTING_DOWN, TURNING_OFF, COMING_ONLINE, RESTORING, STARTING})


def general_step(has_arrived: bool) -> Message:
    """Return the step of a role about which nothing more exact is known."""
    return COMING_ONLINE if has_arrived else GOING_OFFLINE
