"""Tells which refusals of a patching check usually end by themselves within seconds."""

from clustermgr.maintenance.domain.patching.other_updating import ASK_AGAIN
from clusters.domain.messages import Message
from clusters.domain.requests.out_of_service import is_about_paused_volume
from clusters.domain.state import State
from clusters.domain.verdicts.loses import ROLE_PENDING


def is_transient(state: State, reason: Message) -> bool:
    """Return whether a program should repeat its check instead of giving up."""
    return reason in ASK_AGAIN or reason.code == ROLE_PENDING or is_about_paused_volume(state, reason)
