"""What has happened to the roles during a patching run, from the changes that the console has stored."""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from typing import NamedTuple

from clustermgr.maintenance.domain.patching.run import Run
from clusters.domain.items import Role
from clusters.domain.state import State
from clusters.domain.states import RoleType
from clusters.domain.values.role_statuses import CONNECTED_STATUSES, LIVE_STATUSES, RoleStatus

SERVING = CONNECTED_STATUSES | LIVE_STATUSES
STOPPED = frozenset({RoleStatus.OFFLINE, RoleStatus.STOPPED, RoleStatus.FAILED})
SAYS_NOTHING = frozenset({RoleStatus.UNKNOWN, RoleStatus.UNMANAGED})


class RoleChange(NamedTuple):
    """A change of a role during a run.

    `what` is "owner" or "status".
    """

    role: str
    what: str
    before: str
    after: str
    at: datetime


def period(run: Run) -> tuple[datetime, datetime] | None:
    """Return the first and the last moment of its work; None if it has done nothing."""
    moments = [step.at for work in run.nodes for step in work.reached]
    moments += [shutdown.since for work in run.nodes for shutdown in work.shutdowns]
    return (min(moments), max(moments)) if moments else None


def of_client_roles(changes: Sequence[RoleChange], state: State) -> list[RoleChange]:
    """Leave out the cluster's own roles, and clones that have kept running on other nodes."""
    moved_or_stopped = {change.role for change in changes if change.what == "owner" or change.after in STOPPED}
    left_out = set()
    for role in filter(None, map(state.finder(Role), {change.role for change in changes})):
        is_clone = not role.owner and role.type is not RoleType.VIRTUAL_MACHINE
        if not role.is_workload or (is_clone and role.id not in moved_or_stopped):
            left_out.add(role.id)
    return [change for change in changes if change.role not in left_out]


def interruptions(changes: Iterable[RoleChange]) -> dict[str, timedelta | None]:
    """Return for how long each interrupted role had no clients, the longest first. None: it has not come back."""
    since: dict[str, datetime] = {}
    total: dict[str, timedelta] = {}
    was_serving: dict[str, bool] = {}
    for change in (one for one in changes if one.what == "status"):
        before = was_serving.setdefault(change.role, change.before in SERVING)
        if change.after in SAYS_NOTHING:
            continue
        was_serving[change.role] = change.after in SERVING
        if before and change.after not in SERVING:
            since[change.role] = change.at
        elif change.after in SERVING and change.role in since:
            total[change.role] = total.get(change.role, timedelta()) + change.at - since.pop(change.role)
    ended = sorted((role for role in total if role not in since), key=lambda role: (-total[role], role))
    return {**dict.fromkeys(since), **{role: total[role] for role in ended}}


def roles_away(changes: Iterable[RoleChange]) -> dict[str, str]:
    """Return the last owner node of the roles that had another one at first."""
    first: dict[str, str] = {}
    last: dict[str, str] = {}
    for change in (one for one in changes if one.what == "owner"):
        first.setdefault(change.role, change.before)
        last[change.role] = change.after
    return {role: node for role, node in last.items() if node and first[role] not in ("", node)}
