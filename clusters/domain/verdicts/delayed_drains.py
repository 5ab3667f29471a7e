"""Judges a drain again after it has waited: its requester has accepted only the risks that it had before."""

from collections.abc import Collection, Iterator

from clusters.domain.commands import PauseNode
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.state import State
from clusters.domain.verdicts.loses import ROLE_PENDING
from clusters.domain.verdicts.of_commands import verdict_on
from clusters.domain.verdicts.verdict import MAX_NAMED


def risks_of_drain(state: State, command: PauseNode) -> tuple[str, ...]:
    """Return a key for each loss and each missing fact."""
    return tuple(key for key, _message in _risks(state, command))


def delayed_drain_refusal(state: State, command: PauseNode, accepted: Collection[str]) -> Message:
    """Return which risks the drain has besides the accepted ones, or NOTHING."""
    added = [*dict.fromkeys(message for key, message in _risks(state, command) if key not in accepted)]
    return say("drain-has-new-risks", why=to_parameter(added[:MAX_NAMED])) if added else NOTHING


def _risks(state: State, command: PauseNode) -> Iterator[tuple[str, Message]]:
    """The keys have no amounts, because those change all the time."""
    verdict = verdict_on(state, [command])
    missing = (reason for reason in verdict.missing if reason.message.code != ROLE_PENDING)  # the drain only waits
    for reason in (*verdict.reasons, *missing):
        for role in reason.roles or ("",):
            yield f"{reason.message.code} {reason.limit} {role}", reason.message
