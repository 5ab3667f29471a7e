"""How often a Windows cluster is read, and how long the console waits for it."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from clustermgr.backends.windows.reads import Part

INTERVALS_SECONDS = {
    Part.CLUSTER: 120.0,  # corrects what notifications missed
    Part.STORAGE: 60.0,  # Windows does not announce that a volume gets full
    Part.MACHINES: 15.0,  # nor the load and the heartbeat of a machine
    Part.ROLES: 300.0,
    Part.HOST: 900.0,
    Part.LOAD: 60.0,
    Part.LOG: 600.0,
    Part.POOLS: 30.0,
    Part.POOL_DISKS: 300.0,
}
LIMITS_SECONDS = {
    Part.GROUPS: 20.0,
    Part.MOVES: 20.0,
    Part.CLUSTER: 120.0,
    Part.ROLES: 300.0,
    Part.HOST: 180.0,
    Part.FILES: 300.0,
    Part.PARENTS: 300.0,
    Part.POOL_DISKS: 300.0,
}
DEFAULT_LIMIT_SECONDS = 60.0
MAX_RETRY_SECONDS = 60.0


@dataclass(frozen=True, slots=True)
class Timing:
    """Names of times end in their unit."""

    patience_s: float = 2.0  # for a response; then another node is tried. A read gets one at least every second
    heartbeat_s: int = 2  # the watch then also checks that the Cluster service runs
    collect_s: float = 0.25  # for more notifications, before the read
    poll_s: float = 3.0  # between complete reads while no notifications arrive
    unreachable_s: float = 10.0  # without a sign of life from any node
    start_s: float = 20.0  # for the first reads; then the first observation has what is known
    retry_s: float = 1.0  # after a failure; twice as long after each further one
    begin_s: float = 5.0  # after a call, Windows has usually begun to carry it out
    no_effect_s: float = 120.0  # after a call that shows no effect, its result is unknown
    unanswered_s: float = 30.0  # after a call without an answer, it has either begun or never arrived
    form_s: float = 60.0  # after the start of a node, it has formed a cluster if it can
    join_s: float = 300.0  # after a call, a node has joined or left the cluster
    restart_s: float = 1800.0  # for a node to shut down, and again to start
    guest_shutdown_s: float = 3600.0  # for a guest to shut down: it may install updates first
    check_s: float = 0.5  # between the first reads for the result of a call
    longest_check_s: float = 3.0  # and between later ones
    share_of_time: float = 0.05  # regular reads of one part keep a node busy for at most this share
    intervals_s: Mapping[Part, float] = field(default_factory=INTERVALS_SECONDS.copy)

    def interval_s(self, part: Part, took_s: float) -> float | None:
        """Return the pause until the next regular read; None if this part is only read when it is needed."""
        return max(self.intervals_s[part], took_s / self.share_of_time) if part in self.intervals_s else None

    def retry_after_s(self, failures: int, longest_s: float = MAX_RETRY_SECONDS) -> float:
        """Return the pause after so many failures in a row."""
        return float(min(self.retry_s * 2 ** min(failures - 1, 10), longest_s))
