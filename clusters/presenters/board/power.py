"""The tiles of roles while their cluster shuts down or starts."""

from collections.abc import Mapping

from clusters.domain.items import Role
from clusters.domain.values.role_statuses import RoleStatus
from clusters.models import Cluster
from clusters.presenters.current_state import cached_until_change
from clusters.presenters.lists.problems import down_roles
from clusters.presenters.lists.role_counts import NEEDS_ATTENTION, role_counts, role_severity
from clusters.presenters.lists.summary import summarize
from clusters.presenters.power.phase import open_phase
from clusters.presenters.words import states
from clusters.presenters.words.power import WORDS
from clusters.presenters.words.states import StateMark


@cached_until_change
def quiet_roles(cluster: Cluster) -> Mapping[str, StateMark]:
    """Return the marks of the roles whose state only follows from the phase. They replace the mark of that state.

    None says that a role is off, because it may not have been seen to stop.
    """
    summary = summarize(cluster)
    power = open_phase(summary)
    if power is None:
        return {}
    roles = role_counts(cluster).with_issues.values()
    if summary.is_shut_down:
        mark = StateMark("maint", "work", str(WORDS[power.stage]))
        return {role.id: mark for role in roles if role_severity(role) >= NEEDS_ATTENTION}
    down = {role.id for role in down_roles(cluster)}
    waiting = states.mark(states.ROLE, RoleStatus.WAITING)
    coming = (role for role in power.coming if role.id not in down)
    return {role.id: waiting for role in coming if _looks_wrong(role)}


def _looks_wrong(role: Role) -> bool:
    """A role that has not begun to start looks stopped, unknown, or held by a dependency."""
    return states.role_mark(role).tone != "work" or role_severity(role) >= NEEDS_ATTENTION
