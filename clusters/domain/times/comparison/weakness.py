"""Finds the differences after which the cluster no longer survives a loss that it survived before.

Some settings do so by themselves. For lack of room, the suspected differences are taken back on trial: only those count
without which a role would restart again.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from enum import StrEnum

from clusters.domain import quorum
from clusters.domain.items import Item, Node, Resource, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.states import Priority, WitnessState
from clusters.domain.times.comparison.differences import FieldDifference
from clusters.domain.times.comparison.fields import EXISTENCE, PROPERTY, Topic
from clusters.domain.values.item_copies import changed
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.verdicts.margin import single_failures

FAIL_OVER = 2  # of `Resource.restart_action`
MAX_TRIED_ROLES = 5_000
"""Differences are tried one by one while their number times that of the roles is below this, otherwise together."""
RULES = ("possible_owners", "anti_affinity", "apart_always", f"{PROPERTY}ClusterEnforcedAntiAffinity")


class Weakness(StrEnum):
    ONE_NODE = "one-node"  # the role can run on only one node
    NO_RESTART = "no-restart"  # its settings forbid a failover
    NO_ROOM = "no-room"  # no other node would accept a role
    QUORUM = "quorum"  # fewer failures stop the cluster


def weaknesses(old: State, new: State, found: Sequence[FieldDifference]) -> dict[FieldDifference, Weakness]:
    """Return the differences that make the cluster weaker, each with the reason."""
    weaker = {difference: reason for difference in found if (reason := _by_itself(difference, old, new))}
    if (voting := [difference for difference in found if _costs_votes(difference)]) and _has_less_quorum(old, new):
        weaker |= dict.fromkeys(voting, Weakness.QUORUM)
    explained = {difference.subject.id for difference in weaker if difference.subject.kind == Role.kind}
    return dict.fromkeys(_taking_room(old, new, found, explained), Weakness.NO_ROOM) | weaker


def _by_itself(difference: FieldDifference, old: State, new: State) -> Weakness | None:
    before = difference.before
    after = difference.after
    match difference.item.kind, difference.field:
        case "resource", "possible_owners" if _owners(new, after) <= 1 < _owners(old, before):
            return Weakness.ONE_NODE
        case "resource", "restart_action" if before == FAIL_OVER:
            return Weakness.NO_RESTART
        case "role", "priority" if after == Priority.NO_AUTO_START:
            return Weakness.NO_RESTART
        case "role", "failover_threshold" if after == 0:
            return Weakness.NO_RESTART
        case _:
            return None


def _owners(state: State, listed: tuple[str, ...] | None) -> int:
    return sum(listed is None or node.id in listed for node in state.all(Node))


def _costs_votes(difference: FieldDifference) -> bool:
    match difference.item.kind, difference.field:
        case "node", "state":
            return difference.before in IN_SERVICE and difference.after not in IN_SERVICE
        case "witness", "state":
            return bool(difference.before == WitnessState.ONLINE)
        case ("witness", "type") | ("cluster", "quorum_model"):
            return True
        case "node" | "witness" | "cluster", field if field in (EXISTENCE, "assigned_vote", "dynamic_quorum"):
            return not difference.after
        case _:
            return False


def _has_less_quorum(old: State, new: State) -> bool:
    if not old.cluster.has_quorum or new.cluster.has_quorum is None:
        return False
    if not new.cluster.has_quorum or new.cluster.survives < old.cluster.survives:
        return True
    before, after = (quorum.survives_in_turn(quorum.ballot_of(state)) for state in (old, new))
    return after < before


def _taking_room(
    old: State, new: State, found: Sequence[FieldDifference], explained: set[str]
) -> Iterator[FieldDifference]:
    """Yield the differences because of which roles no longer fit on another node."""
    suspects = _suspects(found)
    stranded = _stranded(new) - explained if suspects else set()
    if not stranded or not (stranded := stranded - _stranded(old)):
        return

    def helps(taken_back: Iterable[FieldDifference]) -> bool:
        return bool(stranded - _stranded(_without(old, new, taken_back)))

    # A failover moves roles, but its cause is the node: moves count only if nothing else explains the lack.
    moves = suspects.pop("moves", [])
    guilty: list[FieldDifference] = []
    for group in suspects.values():
        if helps(group):
            is_small = 1 < len(group) <= MAX_TRIED_ROLES // len(new.kinds[Role.kind])
            guilty += ([suspect for suspect in group if helps([suspect])] if is_small else []) or group
    others = [suspect for group in suspects.values() for suspect in group]
    if not guilty and others and helps(others):
        guilty = others
    yield from guilty or (move for move in moves if move.subject.id in stranded)


def _suspects(found: Iterable[FieldDifference]) -> dict[str, list[FieldDifference]]:
    suspects = defaultdict(list)
    for difference in found:
        kind = difference.item.kind
        field = difference.field
        if kind == "rule" or field in RULES:
            suspects["rules"].append(difference)
        elif kind == Node.kind and field in (EXISTENCE, "state", "paused", "memory_mb"):
            suspects["nodes"].append(difference)
        elif difference.subject.kind == Role.kind and field == "memory_mb" and difference.after > difference.before:
            suspects["memory"].append(difference)
        elif kind == Role.kind and field == EXISTENCE and difference.after:
            suspects["new"].append(difference)
        elif kind == Role.kind and difference.topic in (Topic.OWNERS, Topic.STATES):
            suspects["moves"].append(difference)
    return suspects


def _stranded(state: State) -> set[str]:
    return {role.id for loss in single_failures(state) for role in loss.stranded}


def _without(old: State, new: State, taken_back: Iterable[FieldDifference]) -> State:
    """Return the later state as it would be without these differences."""
    restored: dict[Key, Item | None] = {}
    unlimited = set()
    for difference in taken_back:
        key = difference.subject
        field = difference.field
        if field == "possible_owners":
            unlimited.add(key.id)
        elif key.kind == Role.kind and field != EXISTENCE:
            restored[key] = changed(restored.get(key) or new[key], **{field: getattr(old[key], field)})
        else:
            restored[key] = old.get(key)
    restored |= {key_of(resource): resource for resource in old.all(Resource) if resource.role in unlimited}
    return new.with_changes(restored.items())
