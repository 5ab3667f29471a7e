"""Finds what ends differently when the steps of a recording are repeated on a newer copy."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum

from clustermgr.rehearsals.domain.recordings.effects import MAX_NAMED, Effect, effects, is_running, loses_quorum
from clusters.domain.forecast import RoleEffect
from clusters.domain.items import Node, Role
from clusters.domain.messages import NOTHING, Message
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE


class Change(StrEnum):
    """How a step ends differently, worst first. The values are stored."""

    LOSES_QUORUM = "loses-quorum"
    NO_RESTART = "no-restart"  # the roles continued on another node
    NOW_STOPS = "now-stops"  # the roles were not affected, or did not exist
    NO_START = "no-start"
    NOW_FAILS = "now-fails"
    MISSING = "missing"
    KEEPS_QUORUM = "keeps-quorum"
    NOW_RUNS = "now-runs"
    NOW_SUCCEEDS = "now-succeeds"
    OTHER_NODE = "other-node"
    NOW_MOVES = "now-moves"
    NO_MOVE = "no-move"


WORSE = frozenset({Change.LOSES_QUORUM, Change.NO_RESTART, Change.NOW_STOPS, Change.NO_START, Change.NOW_FAILS})
BETTER = frozenset({Change.KEEPS_QUORUM, Change.NOW_RUNS, Change.NOW_SUCCEEDS})


@dataclass(frozen=True, slots=True)
class Difference:
    """`step` counts from 0. `names` are the first of `count` objects, with the same `reason`."""

    step: int
    change: Change
    count: int = 1
    names: tuple[str, ...] = ()
    reason: Message = NOTHING


@dataclass(frozen=True, slots=True)
class Repetition:
    """`absent_nodes` were in service when the recording began, and are not in the new copy. `real_names` are
    those of the objects of the steps, by their replaced ids."""

    differences: tuple[Difference, ...]
    absent_nodes: tuple[str, ...] = ()
    real_names: tuple[tuple[str, str], ...] = ()


@dataclass(frozen=True, slots=True)
class Ending:
    """One step in one cluster: the states around it, the reasons of the commands that failed by operation, and the
    names of the objects that no longer exist. `is_skipped`: none of its commands could be sent."""

    before: State
    after: State
    failures: Mapping[int, Message]
    missing: tuple[str, ...] = ()
    is_skipped: bool = False


def compare_runs(old: Sequence[Ending], new: Sequence[Ending], ids: Mapping[str, str]) -> Repetition:
    """Return the differences. `ids` has the id in the new cluster by that in the old one, where they differ."""
    pairs = enumerate(zip(old, new, strict=True))
    differences = [found for step, (then, now) in pairs for found in _differences(step, then, now, ids)]
    differences.sort(key=lambda difference: (difference.step, list(Change).index(difference.change)))
    return Repetition(tuple(differences), _absent(old[0].before, new[0].before, ids) if old else ())


def _absent(old: State, new: State, ids: Mapping[str, str]) -> tuple[str, ...]:
    nodes = (new.find(Node, ids.get(node.id, node.id)) for node in old.nodes() if node.state in IN_SERVICE)
    return tuple(node.name for node in nodes if node and node.state not in IN_SERVICE)


def _differences(step: int, old: Ending, new: Ending, ids: Mapping[str, str]) -> Iterator[Difference]:
    if new.missing:
        yield Difference(step, Change.MISSING, len(new.missing), new.missing[:MAX_NAMED])
    if new.is_skipped:
        return
    if loses_quorum(new.before, new.after) and old.after.cluster.has_quorum:
        yield Difference(step, Change.LOSES_QUORUM)
    if loses_quorum(old.before, old.after) and new.after.cluster.has_quorum:
        yield Difference(step, Change.KEEPS_QUORUM)
    if failed := [reason for operation, reason in new.failures.items() if operation not in old.failures]:
        yield Difference(step, Change.NOW_FAILS, len(failed), reason=failed[0])
    if not new.missing and (succeeded := old.failures.keys() - new.failures.keys()):
        yield Difference(step, Change.NOW_SUCCEEDS, len(succeeded))
    for (change, reason), names in _roles_by_change(old, new, ids).items():
        yield Difference(step, change, len(names), tuple(sorted(names)[:MAX_NAMED]), reason)


def _roles_by_change(old: Ending, new: Ending, ids: Mapping[str, str]) -> dict[tuple[Change, Message], list[str]]:
    earlier = {ids.get(role.id, role.id): role for role in old.after.all(Role)}
    old_effects = effects(old.before, old.after)
    new_effects = effects(new.before, new.after)
    groups = defaultdict(list)
    for role in new.after.all(Role):
        former = earlier.get(role.id)
        then = old_effects.get(former.id) if former else None
        now = new_effects.get(role.id)
        if change := _change(former, then, role, now, ids):
            groups[change, role.information if change in WORSE else NOTHING].append(role.name)
    return groups


def _change(
    former: Role | None, then: Effect | None, role: Role, now: Effect | None, ids: Mapping[str, str]
) -> Change | None:
    """Return how a role ends differently. `former` and `role` are its two results, `then` and `now` its effects."""
    if then is None and now is None:
        return None
    if not is_running(role):
        if former and not is_running(former):
            return None
        if now and now.kind is RoleEffect.STOPS:
            return Change.NO_RESTART if then else Change.NOW_STOPS
        return Change.NO_START if then and then.kind is RoleEffect.STARTS else None
    if former is None:
        return None
    if not is_running(former):
        return Change.NOW_RUNS
    moved, moves = (effect is not None and effect.kind is RoleEffect.MOVES for effect in (then, now))
    if then and now:
        return Change.OTHER_NODE if ids.get(former.owner, former.owner) != role.owner else None
    if moved:
        return Change.NO_MOVE
    if moves:
        return Change.NOW_MOVES
    return None
