"""Calculates the stages of a live migration: rounds of copying, and the blackout at the end (F01).

Each round copies the memory that the guest has changed during the previous one. The rounds end when the rest can be
copied within the intended blackout, when they no longer get smaller, or after ten. The rest is copied while the machine
is paused.
"""

from dataclasses import dataclass

# These numbers are estimates, because Microsoft documents none. A guest that changes memory faster than the network can
# copy it is migrated, too, with a long blackout.
MAX_ROUNDS = 10
SETUP_SECONDS = 1.0
TARGET_BLACKOUT_MS = 300
LONG_BLACKOUT_MS = 10_000
HAND_OVER_SHARED_MS = 100
"""On a shared volume, only the ownership changes (F03)."""
HAND_OVER_DISK_MS = 4_000
"""Another disk has to be disconnected from one node and connected to the other."""
MAX_ROUND_SHARE = 0.95
"""Copying ends if a round is larger than this share of the previous one."""


@dataclass(frozen=True, slots=True)
class Round:
    sent_mb: int
    seconds: float


@dataclass(frozen=True, slots=True)
class Copied:
    """The progress of a migration whose speed changes: complete rounds, the rest of the present one, and the memory
    that the guest has changed since it started."""

    rounds: int
    left_mb: int
    written_mb: int


@dataclass(frozen=True, slots=True)
class MigrationPlan:
    """The rounds and the blackout of a migration. `seconds` is its whole duration."""

    memory_mb: int
    rounds: tuple[Round, ...]
    left_mb: int
    blackout_ms: int

    @property
    def seconds(self) -> float:
        return SETUP_SECONDS + sum(part.seconds for part in self.rounds) + self.blackout_ms / 1000


def plan(
    memory_mb: int,
    dirty_mb_s: float,
    bandwidth_mb_s: float,
    shared_volume: bool = True,
    copied: Copied | None = None,
) -> MigrationPlan:
    """Return the plan of a live migration, or of the rest of it (F01-F03). Raises ValueError without bandwidth."""
    if bandwidth_mb_s <= 0:
        raise ValueError("no bandwidth, no migration")
    aim_mb = bandwidth_mb_s * TARGET_BLACKOUT_MS / 1000
    copied = copied or Copied(0, memory_mb, 0)
    rounds = [Round(copied.left_mb, copied.left_mb / bandwidth_mb_s)]
    left = min(memory_mb, copied.written_mb + _written_mb(memory_mb, dirty_mb_s, rounds[-1]))
    shrinks = True
    while left > aim_mb and shrinks and copied.rounds + len(rounds) < MAX_ROUNDS:
        rounds.append(Round(left, left / bandwidth_mb_s))
        left = _written_mb(memory_mb, dirty_mb_s, rounds[-1])
        shrinks = left < rounds[-1].sent_mb * MAX_ROUND_SHARE
    copy_ms = left / bandwidth_mb_s * 1000
    hand_over_ms = HAND_OVER_SHARED_MS if shared_volume else HAND_OVER_DISK_MS
    return MigrationPlan(memory_mb, tuple(rounds), left, round(copy_ms + hand_over_ms))


def _written_mb(memory_mb: int, dirty_mb_s: float, during: Round) -> int:
    return min(memory_mb, round(dirty_mb_s * during.seconds))


def phase_starts(plan: MigrationPlan) -> tuple[float, ...]:
    """Return the seconds from the start until each round, the blackout and the end."""
    starts = [SETUP_SECONDS]
    for part in plan.rounds:
        starts.append(starts[-1] + part.seconds)
    return (*starts, starts[-1] + plan.blackout_ms / 1000)
