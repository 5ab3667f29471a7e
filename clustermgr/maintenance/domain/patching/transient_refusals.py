"""Tells which refusals and doubts of a patching check usually end by themselves within seconds."""

from collections.abc import Iterable

from clustermgr.maintenance.domain.patching.other_updating import ASK_AGAIN
from clusters.domain.messages import Message
from clusters.domain.requests.out_of_service import is_about_paused_volume
from clusters.domain.state import State
from clusters.domain.verdicts.loses import ROLE_PENDING
from clusters.domain.verdicts.verdict import Verdict


def is_transient(state: State, reasons: Iterable[Message], verdict: Verdict) -> bool:
    """Return whether a program should repeat its check instead of giving up."""
    if any(reason in ASK_AGAIN or is_about_paused_volume(state, reason) for reason in reasons):
        return True
    return not verdict.reasons and any(reason.message.code == ROLE_PENDING for reason in verdict.missing)
