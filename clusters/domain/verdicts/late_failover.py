"""Do the roles of an isolated node still find room, if the cluster fails them over only after planned work?

`Failover` gives them their room first. The cluster reserves none, so a drain, a move or a start can take it.
"""

from collections.abc import Collection
from copy import copy

from clusters.domain.items import Role
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.text.name_lists import listed
from clusters.domain.verdicts.failover import Failover
from clusters.domain.verdicts.outage import failure
from clusters.domain.verdicts.verdict import YES, Limit, Verdict, unknown


class LateFailover:
    """Book the planned work in `failover`, and then ask for the `verdict`."""

    def __init__(self, state: State, started: Collection[str]) -> None:
        self.failover = Failover(state, started, fails_over_first=False)
        self._lost_anyway = self._roles_without_node()

    def verdict(self) -> Verdict:
        """Return unknown if a further role may find no node. It is no certain loss, because its node may return."""
        state = self.failover.state
        stranded = self._roles_without_node() - self._lost_anyway
        roles = [role for role in state.all(Role) if role.id in stranded]
        if not roles:
            return YES
        message = say("verdict-room-of-isolated-node", node=self.failover.given_up[0], roles=listed(roles))
        return unknown(Limit.MEMORY, message, (role.id for role in roles))

    def _roles_without_node(self) -> set[str]:
        verdict = self.failover.copy().apply_outage(failure(*self.failover.given_up))
        return {role for reason in (*verdict.reasons, *verdict.missing) for role in reason.roles}

    def copy(self) -> LateFailover:
        other = copy(self)
        other.failover = self.failover.copy()
        return other
