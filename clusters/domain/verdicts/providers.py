"""Windows starts the providers of a role before it, also those that a user has stopped (C07). They need room, too."""

from collections.abc import Container, Sequence

from clusters.domain.items import GroupSet, Role
from clusters.domain.placement.start_order import roles_before
from clusters.domain.state import State
from clusters.domain.states import Priority, RoleState
from clusters.domain.versions.windows_versions import windows_version


class Providers:
    """Finds the roles that must run before another role can start.

    `stopped` are the providers that only the start of another role would start, by id.
    """

    def __init__(self, state: State) -> None:
        self._sets = state.all(GroupSet) if windows_version(state.cluster) else ()
        self._dependents = {role for group in self._sets if group.providers for role in group.members}
        providing = {provider for group in self._sets for provider in group.providers}
        members = (state.find(Role, role) for group in self._sets if group.id in providing for role in group.members)
        self.stopped = {role.id: role for role in members if role and _is_stopped(role)}

    def in_start_order(self, roles: Sequence[Role], started: Container[str]) -> list[Role]:
        """Return the roles with their stopped providers, except `started` ones. Roles that have to wait come last."""
        if self._dependents.isdisjoint(role.id for role in roles):
            return list(roles)
        starting = {role.id: role for role in self.stopped.values() if role.id not in started}
        starting |= {role.id: role for role in roles}
        awaited: dict[str, int] = {}
        for role in roles:
            for other in (*self._before(role.id, starting), role.id):
                if other not in awaited:
                    awaited[other] = len(self._before(other, starting))
        return [starting[role] for role in sorted(awaited, key=awaited.__getitem__)]

    def awaited(self, roles: Sequence[Role]) -> list[Role]:
        """Return those of the roles for which others of them wait."""
        starting = {role.id for role in roles}
        providers = {provider for role in starting & self._dependents for provider in self._before(role, starting)}
        return [role for role in roles if role.id in providers]

    def _before(self, role: str, starting: Container[str]) -> list[str]:
        providers = roles_before(role, self._sets) if role in self._dependents else ()
        return [provider for provider in providers if provider in starting]


def _is_stopped(role: Role) -> bool:
    return role.state is RoleState.OFFLINE and not role.persistent_online and role.priority > Priority.NO_AUTO_START
