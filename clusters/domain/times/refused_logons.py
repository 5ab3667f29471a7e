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
    has refused it in a row, and when last. `is_trial`: the last one is counted in advance, and has no answer yet.

    A scope is where the account is certainly the same: a DNS domain, else a cluster, or one node for a local account.
    `scopes` counts like `nodes`, so that a logon of another account with the same name does not end a pause.
    """

    in_a_row: int = 0
    last_at: float = 0.0
    nodes: Mapping[str, tuple[int, float]] = field(default_factory=dict)
    is_trial: bool = False
    scopes: Mapping[str, tuple[int, float]] = field(default_factory=dict)

    @property
    def blames_password(self) -> bool:
        return self.in_a_row >= MAX_IN_A_ROW

    @property
    def blamed_at(self) -> float:
        """When the password last counted as wrong in any scope, or 0."""
        counts = (self.in_a_row, self.last_at), *self.scopes.values()
        return max((at for count, at in counts if count >= MAX_IN_A_ROW), default=0.0)

    def within(self, scope: str) -> RefusedLogons:
        """Return them as they count for a logon in this scope."""
        count, at = self.scopes.get(scope, (0, 0.0))
        return replace(self, in_a_row=max(self.in_a_row, count), last_at=max(self.last_at, at))

    def is_in_doubt(self, node: str) -> bool:
        return bool(self.in_a_row) or node in self.nodes

    def awaits_answer(self, now: float) -> bool:
        return self.is_trial and abs(now - self.last_at) < TRIAL_SECONDS

    def due_at(self, node: str) -> float:
        """Return when this node may get the password."""
        for_all = self.last_at + _pause_s(self.in_a_row) if self.blames_password else 0.0
        if node not in self.nodes:
            return for_all
        count, at = self.nodes[node]
        if self.in_a_row:  # the next try goes to the node that has refused least often
            for_all = max(for_all, self.last_at) + BOOT_SECONDS * min(count, 10)
        own_s = _doubled(NODE_PAUSE_SECONDS, count - 1, MAX_NODE_PAUSE_SECONDS)
        return max(for_all, at + own_s)

    def refused(self, node: str, now: float, scope: str = "") -> RefusedLogons:
        """Return them with one more. `node` and `scope` are "" if they are not known."""
        nodes = _counted(self.nodes, node, now)
        return RefusedLogons(self.in_a_row + 1, now, nodes, scopes=_counted(self.scopes, scope, now))

    def refused_together(self, node: str, now: float, scope: str) -> RefusedLogons:
        """Return them with a refusal that counts as one with those that it overlaps."""
        after = self.refused(node, now, scope)
        return replace(after, in_a_row=self.in_a_row or 1, scopes={**after.scopes, **self.scopes})

    def blamed(self, scope: str = "") -> RefusedLogons:
        """Return them after the domain itself has refused the password: no other node needs to be asked."""
        own = {scope: (max(self.within(scope).in_a_row, MAX_IN_A_ROW), self.last_at)} if scope else {}
        return replace(self, in_a_row=max(self.in_a_row, MAX_IN_A_ROW), scopes={**self.scopes, **own})

    def accepted(self, node: str, scope: str = "") -> RefusedLogons:
        return RefusedLogons(
            nodes={other: own for other, own in self.nodes.items() if other != node},
            scopes={other: own for other, own in self.scopes.items() if other != scope},
        )


def _counted(counts: Mapping[str, tuple[int, float]], name: str, now: float) -> Mapping[str, tuple[int, float]]:
    return {**counts, name: (counts.get(name, (0, now))[0] + 1, now)} if name else counts


def _pause_s(in_a_row: int) -> float:
    return _doubled(PAUSE_SECONDS, in_a_row - MAX_IN_A_ROW, MAX_PAUSE_SECONDS)


def _doubled(first_s: float, times: int, longest_s: float) -> float:
    return min(first_s * 2.0 ** min(times, 20), longest_s)
