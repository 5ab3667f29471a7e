"""Records which roles of a copy stop serving, and for how long."""

from dataclasses import replace

from clustermgr.backends.simulator.engine.engine import Engine
from clusters.domain.items import Role
from clusters.domain.states import INTERNAL_ROLES, RoleState
from clusters.domain.values.role_statuses import RoleStatus

SERVING = frozenset({RoleState.ONLINE, RoleState.PARTIAL})
NOT_SERVING = frozenset({RoleStatus.PAUSED_CRITICAL, RoleStatus.PAUSED})


def is_serving(role: Role) -> bool:
    return role.state in SERVING and role.status not in NOT_SERVING and role.type not in INTERNAL_ROLES


class Interruptions:
    """`stopped` says since when roles do not serve, `returned` how long the longest interruption of the others was."""

    def __init__(self, engine: Engine, running: frozenset[str]) -> None:
        self.stopped: dict[str, int] = {}
        self.returned: dict[str, int] = {}
        self._running = running
        engine.tables = replace(engine.tables, on_role_change=(*engine.tables.on_role_change, self._role_changed))

    def _role_changed(self, engine: Engine, before: Role, after: Role) -> None:
        if (before.state is after.state and before.status == after.status) or after.id not in self._running:
            return
        if not is_serving(after):
            self.stopped.setdefault(after.id, engine.now)
        elif after.id in self.stopped:
            self.returned[after.id] = max(engine.now - self.stopped.pop(after.id), self.returned.get(after.id, 0))
