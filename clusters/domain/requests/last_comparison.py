"""How a backend compares a command with its confirmed impact, after waiting or with newer facts than the controller."""

from dataclasses import replace

from clusters.domain.actions.command_risks import Assessment
from clusters.domain.commands import Command
from clusters.domain.messages import NOTHING, Message
from clusters.domain.requests.confirmed import beyond, covers_interruption
from clusters.domain.state import State
from clusters.domain.values.impact import Down, Impact, RoleInterruption, of_entries, role_key

KEPT_BY_CONSOLE = frozenset({"tags"})
"""Pages can show other values of these settings than a backend has."""


def unconfirmed_refusal(confirmed: Impact | None, command: Command, state: State) -> Message:
    """Return what the command would do beyond the impact in the backend's own state, or NOTHING."""
    if confirmed is None:
        return NOTHING
    known = of_entries((key, name, entry) for key, name, entry in confirmed.entries() if name not in KEPT_BY_CONSOLE)
    return beyond(replace(confirmed, objects=known.objects), Assessment([command], state), accepts_unread=True)


def may_interrupt(confirmed: Impact, state: State, role: str, *, is_lost: bool = False) -> bool:
    """Return whether any interruption of the role was confirmed. Schedulers and hypervisors report no grades."""
    return covers_interruption(confirmed, state, RoleInterruption(role_key(role), Down.PAUSED, is_lost))
