"""How much of the memory of a node, or of the space of a disk, is in use."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Utilization:
    """Two known amounts. `all_mb` is never 0."""

    used_mb: int
    all_mb: int
    reserved_mb: int = 0  # neither used nor free

    @property
    def free_mb(self) -> int:
        return max(0, self.all_mb - self.reserved_mb - self.used_mb)

    @property
    def percent(self) -> float:
        return 100 * self.used_mb / self.all_mb


def utilization(used_mb: int | None, all_mb: int | None, reserved_mb: int = 0) -> Utilization | None:
    """Return both amounts; None if one of them is unknown."""
    return Utilization(used_mb, all_mb, reserved_mb) if all_mb and used_mb is not None else None
