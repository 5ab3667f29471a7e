"""Changes of the votes on a real cluster. Windows takes them one by one, and each must leave the cluster its quorum."""

from dataclasses import replace

from clusters.domain import quorum
from clusters.domain.commands import SetWitness
from clusters.domain.commands.quorum import present_settings
from clusters.domain.editing import quorum_settings
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.quorum import Ballot
from clusters.domain.state import State
from clusters.domain.states import WitnessKind
from clusters.domain.values.node_states import IN_SERVICE

WITNESS = "witness"
DYNAMIC = "dynamic quorum"
"""Steps. Each other step is the id of a node whose vote changes."""


def needed(state: State, command: SetWitness) -> list[str]:
    """Return the steps from the present settings to those of the command. Those that add safety come first."""
    now = present_settings(state)
    present = now.voters or ()
    wanted = present if command.voters is None else command.voters
    is_kept = quorum_settings.keeps_witness(state, command) and command.disk_only == now.disk_only
    return [
        *([DYNAMIC] if command.dynamic and not now.dynamic else []),
        *(node for node in dict.fromkeys(wanted) if node not in present),
        *([] if is_kept else [WITNESS]),
        *(node for node in present if node not in wanted),
        *([DYNAMIC] if command.dynamic is False and now.dynamic else []),
    ]


def in_safe_order(state: State, command: SetWitness) -> list[str]:
    """Return the steps in an order in which none stops the cluster, as far as there is one."""
    settings = present_settings(state)
    waiting = needed(state, command)
    ordered = []
    while safe := next((step for step in waiting if not _loss(state, _after(settings, step, command))), ""):
        settings = _after(settings, safe, command)
        waiting.remove(safe)
        ordered.append(safe)
    return ordered


def refusal(state: State, command: SetWitness) -> Message:
    """Return why the cluster cannot get to these settings, or NOTHING."""
    steps = needed(state, command)
    if reason := quorum_settings.refusal(state, command):
        return reason
    if WITNESS in steps and command.type == WitnessKind.SHARE and not command.share:
        return say("share-needed")
    return NOTHING if len(in_safe_order(state, command)) == len(steps) else say("quorum-lost-between-steps")


def vote_refusal(state: State, node: str, vote: int) -> Message:
    """Return that the cluster would stop with this assigned vote of the node, or NOTHING."""
    return _lost(quorum.assign(quorum.ballot_of(state), node, vote))


def dynamic_quorum_refusal(state: State, is_dynamic: bool) -> Message:
    """Static votes also count the nodes that are down."""
    now = present_settings(state)
    return NOTHING if is_dynamic == now.dynamic else _loss(state, replace(now, dynamic=is_dynamic))


def eviction_refusal(state: State, node: str) -> Message:
    """Return why the cluster cannot continue without the node, or NOTHING. It may be the only one with a vote."""
    members = {other.id for other in state.nodes() if other.state in IN_SERVICE}
    if not members - {node}:
        return say("last-node")
    if node not in members or state.cluster.forced:  # with forced quorum, the votes do not count yet
        return NOTHING
    ballot = quorum.ballot_of(state)
    return _lost(quorum.adjust(replace(ballot, voters=tuple(voter for voter in ballot.voters if voter.id != node))))


def _after(settings: SetWitness, step: str, command: SetWitness) -> SetWitness:
    if step == WITNESS:
        return replace(command, voters=settings.voters, dynamic=settings.dynamic)
    if step == DYNAMIC:
        return replace(settings, dynamic=command.dynamic)
    return replace(settings, voters=tuple(sorted({*(settings.voters or ())} ^ {step})))


def _loss(state: State, settings: SetWitness) -> Message:
    return _lost(quorum_settings.expected_votes(state, settings))


def _lost(ballot: Ballot) -> Message:
    return quorum_settings.lost_quorum(quorum.decide(ballot, [voter.id for voter in ballot.voters if voter.up]))
