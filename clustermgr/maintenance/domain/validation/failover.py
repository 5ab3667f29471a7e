"""The only test that interrupts: a disk or shared volume is moved to each node, and back to its owner.

`DiskFailover` is stored with its run. Each move is an ordinary command, so that the list of operations shows it.
"""

from dataclasses import dataclass, replace
from enum import StrEnum

from clustermgr.maintenance.domain.validation.definition import Category, CheckFinding, Findings, ValidationVerdict
from clusters.domain.actions.definition import ActionContext
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.commands import MoveDisk
from clusters.domain.items import Disk
from clusters.domain.keys import Key
from clusters.domain.limits import Refusals
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.states import NodeState
from clusters.domain.versions.windows_versions import is_windows

NAME = "disk-failover"
CATEGORY = Category.STORAGE


class Progress(StrEnum):
    WAITING = "waiting"  # for its turn, or for its operation to end
    DONE = "done"
    FAILED = "failed"
    LEFT_OUT = "excluded-from-selection"  # the run was cancelled before


@dataclass(frozen=True, slots=True)
class FailoverMove:
    """The move of the disk to one node. `message` says why it failed."""

    node: str
    name: str
    progress: Progress = Progress.WAITING
    message: Message = NOTHING


@dataclass(frozen=True, slots=True)
class DiskFailover:
    """The disk and its moves, in their order. The last one returns it to its owner."""

    disk: str
    name: str
    moves: tuple[FailoverMove, ...]

    @property
    def place(self) -> int | None:
        """Return the position of the present move, or None if all have ended."""
        return next((place for place, move in enumerate(self.moves) if move.progress is Progress.WAITING), None)

    def command(self, place: int) -> MoveDisk:
        return MoveDisk(self.disk, self.moves[place].node)

    def ended(self, place: int, progress: Progress, message: Message = NOTHING) -> DiskFailover:
        """Return the failover after this move."""
        moves = list(self.moves)
        moves[place] = replace(moves[place], progress=progress, message=message)
        return replace(self, moves=tuple(moves))

    def without_any_further(self) -> DiskFailover:
        """Return the failover in which all moves are left out that have not ended."""
        place = self.place
        return self if place is None else self.ended(place, Progress.LEFT_OUT).without_any_further()

    def without_rest(self, is_moving: bool) -> DiskFailover:
        """Return the failover with only the moves that are still necessary after a cancellation: the present one, which
        may be requested at this moment, and the return of the disk to its owner."""
        has_begun = is_moving or any(move.progress is Progress.DONE for move in self.moves)
        first = self.place if is_moving else None
        last = len(self.moves) - 1 if has_begun else None
        moves = (
            move if move.progress is not Progress.WAITING or place in (first, last)
            else replace(move, progress=Progress.LEFT_OUT)
            for place, move in enumerate(self.moves)
        )  # fmt: skip
        return replace(self, moves=tuple(moves))


def movable_disks(state: State) -> tuple[Disk, ...]:
    """Return the disks that can be tested, by name."""
    if not is_windows(state.cluster):
        return ()
    context = ActionContext(state)
    check = ACTIONS["move-disk"].check
    refusals = Refusals(state)
    keys = {disk: Key(Disk.kind, disk.id) for disk in state.all(Disk)}
    disks = (disk for disk, key in keys.items() if not (check(context, key) or refusals.reason(MoveDisk, key)))
    return tuple(sorted(disks, key=lambda disk: disk.name))


def plan(state: State, identity: str) -> DiskFailover | None:
    """Return the failover of a disk to all other nodes that are up; None if it cannot be tested."""
    disk = next((disk for disk in movable_disks(state) if disk.id == identity), None)
    if disk is None:
        return None
    names = {node.id: node.name for node in state.nodes() if node.state is NodeState.UP and not node.paused}
    others = [FailoverMove(node, name) for node, name in names.items() if node != disk.owner]
    back = [FailoverMove(disk.owner, names.get(disk.owner, disk.owner))] if disk.owner else []
    return DiskFailover(disk.id, disk.name, (*others, *back))


def findings(failover: DiskFailover) -> Findings:
    """Yield the nodes that could not take the disk."""
    disk = Key(Disk.kind, failover.disk)
    for move in failover.moves:
        if move.progress is Progress.FAILED:
            message = say("found-failover-failed", disk=failover.name, name=move.name)
            yield CheckFinding(ValidationVerdict.FAILED, message, (disk, Key("node", move.node)), move.message)
    # The last move only returns the disk.
    if left_out := [move.name for move in failover.moves[:-1] if move.progress is Progress.LEFT_OUT]:
        yield CheckFinding(
            ValidationVerdict.NOT_RUN, say("found-failover-cancelled", disk=failover.name, nodes=", ".join(left_out))
        )
