"""Decides when a password that Windows has refused may be sent again.

Windows locks an account after some wrong passwords in a row, 3 with strict policies. Its counter returns to zero with
an accepted logon, or after a time without a wrong password, usually at most an hour. So a password is sent twice, and
then once after each pause of more than an hour. Times are seconds since 1970.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field, replace

MAX_IN_A_ROW = 2
PAUSE_SECONDS = 65 * 60.0  # doubles with each further refusal
MAX_PAUSE_SECONDS = 25 * 3600.0
NODE_PAUSE_SECONDS = 10.0  # for one node, while others accept the password; doubles, too
MAX_NODE_PAUSE_SECONDS = 600.0
BOOT_SECONDS = 180.0  # for one node, while nothing shows that the password is right
TRIAL_SECONDS = 30.0  # longer than a logon


@dataclass(frozen=True, slots=True)
class RefusedLogons:
    """The refusals of one password. `in_a_row`: since any node accepted it. `nodes`: by address, how often that node
    has refused it in a row, and when last. `is_trial`: the last one is counted in advance, and has no answer yet."""

    in_a_row: int = 0
    last_at: float = 0.0
    nodes: Mapping[str, tuple[int, float]] = field(default_factory=dict)
    is_trial: bool = False

    @property
    def blames_password(self) -> bool:
        return self.in_a_row >= MAX_IN_A_ROW

    def is_in_doubt(self, node: str) -> bool:
        return bool(self.in_a_row) or node in self.nodes

    def awaits_answer(self, now: float) -> bool:
        return self.is_trial and abs(now - self.last_at) < TRIAL_SECONDS

    def due_at(self, node: str, *, is_local: bool) -> float:
        """Return when this node may get the password. Each node has its own counter for a local account."""
        for_all = self.last_at + _pause_s(self.in_a_row) if self.blames_password else 0.0
        if node not in self.nodes:
            return for_all
        count, at = self.nodes[node]
        if self.in_a_row:  # the next try goes to the node that has refused least often
            for_all = max(for_all, self.last_at) + BOOT_SECONDS * min(count, 10)
        own_s = _pause_s(count) if is_local else _doubled(NODE_PAUSE_SECONDS, count - 1, MAX_NODE_PAUSE_SECONDS)
        return max(for_all, at + own_s)

    def refused(self, node: str, now: float) -> "RefusedLogons":
        """Return them with one more. `node` is "" if it is not known."""
        own = {node: (self.nodes.get(node, (0, now))[0] + 1, now)} if node else {}
        return RefusedLogons(self.in_a_row + 1, now, {**self.nodes, **own})

    def blamed(self) -> "RefusedLogons":
        """Return them after the domain itself has refused the password: no other node needs to be asked."""
        return replace(self, in_a_row=max(self.in_a_row, MAX_IN_A_ROW))

    def accepted(self, node: str) -> "RefusedLogons":
        return RefusedLogons(nodes={other: own for other, own in self.nodes.items() if other != node})


def _pause_s(in_a_row: int) -> float:
    if in_a_row < MAX_IN_A_ROW:
        return BOOT_SECONDS
    return _doubled(PAUSE_SECONDS, in_a_row - MAX_IN_A_ROW, MAX_PAUSE_SECONDS)


def _doubled(first_s: float, times: int, longest_s: float) -> float:
    return min(first_s * 2.0 ** min(times, 20), longest_s)
