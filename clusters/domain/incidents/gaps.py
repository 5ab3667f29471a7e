"""Concludes what happened to the roles while the console could not see their cluster run. Times are in cluster time.

A new start time alone is no restart by a failure: the uptime of a machine also begins again when its guest or an
administrator restarts it, and perhaps after a live migration. A failure of its node, of its resource or of the whole
cluster must be known too.
"""

from collections import Counter
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from enum import Enum, auto
from typing import Any

from clusters.domain.incidents import outcomes
from clusters.domain.incidents.downtimes import BLIND
from clusters.domain.incidents.failures import NOTICED_WITHIN
from clusters.domain.incidents.gap_failures import NodeInGap, were_all_off
from clusters.domain.incidents.incident import NOT_SERVING, AffectedRole, Gap, Incident, IncidentOutcome
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.values.registries import Registry

START_TIMES: Registry[str, Callable[[Any], datetime | None]] = Registry()
"""By kind of the items that have the id of their role: returns since when one runs. `vms` adds its machines."""

RESTORED = 18596
"""The event of a machine that was restored from its saved state."""
SAME_START = timedelta(seconds=15)  # start times are calculated from uptimes, with the clocks of several computers


@dataclass(frozen=True, slots=True)
class GapFacts:
    """What is known after a gap. Nodes and roles are given by their ids."""

    now: datetime
    state: State
    before: Callable[[], State]  # reads the state before the gap, which takes long for a large cluster
    nodes: tuple[NodeInGap, ...] = ()
    removed_nodes: frozenset[str] = frozenset()  # by the cluster's events, as are the next two
    failed_roles: frozenset[str] = frozenset()
    restored: Mapping[str, datetime] = field(default_factory=dict)
    had_stopped: bool = False  # the cluster had lost its quorum, or was formed again


class _Finding(Enum):
    UNTOUCHED = auto()
    RESTARTED = auto()
    RESUMED = auto()
    DOWN = auto()
    UNEXPLAINED = auto()
    UNDECIDED = auto()


def reviewed(incident: Incident, facts: GapFacts, *, is_first: bool, is_final: bool) -> Incident:
    """Return the incident with what the facts show about its gap, which has ended. `is_first`: it has just ended."""
    gap = incident.gap
    assert gap
    known = {role.id: role for role in incident.roles}
    # The incident of a lost quorum follows the roles that were seen to stop.
    followed = {role.id for role in incident.roles if not role.is_estimated or role.former}
    roles = {role.id: _completed(role, gap, incident, facts) for role in incident.roles}
    others = [role for role in facts.state.all(Role) if role.is_workload and role.id not in followed]
    review = _Review(gap, facts)
    pairs = review.with_former([role for role in others if role.persistent_online])
    if is_first and incident.rule in BLIND:
        down = (role.id for _, role in pairs if outcomes.outcome_of(role) in NOT_SERVING)
        gap = replace(gap, found_down=tuple(sorted({*gap.found_down, *down})))
    found_down = frozenset(gap.found_down)
    counts = Counter[_Finding]()
    for former, role in pairs:
        finding = review.finding(former, role, was_down=role.id in found_down)
        if finding in (_Finding.RESTARTED, _Finding.RESUMED):
            affected = review.affected(role, known.get(role.id), was_down=role.id in found_down)
            roles[role.id] = replace(affected, keeps_memory=finding is _Finding.RESUMED)
        elif role.id not in roles:
            counts[finding] += 1
    gap = replace(
        gap,
        is_final=is_final,
        is_reading=not is_final and any(node.awaits_log for node in facts.nodes),
        nodes=len(facts.nodes),
        boots=tuple(boot for node in facts.nodes if (boot := node.boot)),
        unread_nodes=tuple(node.name for node in facts.nodes if not node.is_read),
        found_down=() if is_final else gap.found_down,
        still_down=counts[_Finding.DOWN],
        unexplained=counts[_Finding.UNEXPLAINED],
        undecided=counts[_Finding.UNDECIDED],
    )
    return replace(incident, gap=gap, roles=tuple(roles.values()))


def _completed(role: AffectedRole, gap: Gap, incident: Incident, facts: GapFacts) -> AffectedRole:
    """Return a role of the incident with what its observation has missed."""
    if role.state is not IncidentOutcome.RESTARTED or role.former:
        return role
    restored_at = facts.restored.get(role.id)
    if restored_at and restored_at <= role.since + SAME_START:
        role = replace(role, keeps_memory=True)
    if not role.is_estimated and incident.began_at - gap.since > NOTICED_WITHIN:
        role = replace(role, stopped_at=gap.since, is_estimated=True)
    return role


def _start_of(role: str, state: State) -> datetime | None:
    starts = (read(item) for kind, read in START_TIMES.items() if (item := state.get(Key(kind, role))))
    return next(starts, None)


class _Review:
    """Compares roles before and after one gap."""

    def __init__(self, gap: Gap, facts: GapFacts) -> None:
        assert gap.until
        self._since, self._until = gap.since, gap.until
        self._facts = facts
        self._were_all_off = were_all_off(facts.nodes)
        self._crashed = {node.id for node in facts.nodes if node.has_crashed}
        self._failed = facts.removed_nodes | {node.id for node in facts.nodes if node.has_failed}
        self._unread = {node.id for node in facts.nodes if not node.is_read}

    def with_former(self, roles: list[Role]) -> list[tuple[Role, Role]]:
        """Return those that ran before the gap, each after its former value."""
        pairs = ((self._facts.before().find(Role, role.id), role) for role in roles)
        return [(former, role) for former, role in pairs if former and outcomes.is_running(former)]

    def finding(self, former: Role, role: Role, *, was_down: bool) -> _Finding:
        facts = self._facts
        outcome = outcomes.outcome_of(role)
        if outcome is IncidentOutcome.UNKNOWN:
            return _Finding.UNDECIDED
        if outcome is not IncidentOutcome.RESTARTED:
            return _Finding.DOWN if was_down and outcome in NOT_SERVING else _Finding.UNTOUCHED
        has_failed = self._were_all_off or facts.had_stopped or former.owner in self._failed
        has_failed = has_failed or was_down or role.id in facts.failed_roles
        earlier, start = _start_of(role.id, facts.before()), _start_of(role.id, facts.state)
        is_same_run = earlier is not None and start is not None and abs(start - earlier) < SAME_START
        is_new_run = start is not None and not is_same_run and start > self._since - SAME_START
        restored_at = facts.restored.get(role.id)
        latest = restored_at or start
        if latest and self._until + NOTICED_WITHIN < latest <= facts.now and not was_down:
            # A later start hides whether there was one in the gap.
            return _Finding.UNDECIDED if has_failed else _Finding.UNTOUCHED
        if restored_at and has_failed:
            return _Finding.RESUMED
        if is_new_run and has_failed:
            return _Finding.RESTARTED
        if is_same_run and self._were_all_off:
            return _Finding.RESUMED
        if is_same_run:  # after a failure: it was saved, had migrated before, or its host has not been read since
            return _Finding.UNDECIDED if has_failed else _Finding.UNTOUCHED
        if is_new_run:
            return _Finding.UNEXPLAINED
        # Nothing dates its start.
        has_stayed = role.owner == former.owner
        if was_down or self._were_all_off or (has_stayed and former.owner in self._crashed):
            return _Finding.RESTARTED
        return _Finding.UNDECIDED if has_failed or former.owner in self._unread else _Finding.UNTOUCHED

    def affected(self, role: Role, known: AffectedRole | None, *, was_down: bool) -> AffectedRole:
        """Return the role with its longest possible downtime. Later moves and starts do not change that."""
        facts = self._facts
        ran_at = facts.now if was_down else self._until
        start = facts.restored.get(role.id) or _start_of(role.id, facts.state)
        if start and self._since < start <= facts.now:
            ran_at = start
        if known:
            ran_at = min(ran_at, known.since)
        return AffectedRole(
            role.id,
            role.name,
            IncidentOutcome.RESTARTED,
            known.node if known else role.owner,
            ran_at,
            stopped_at=self._since,
            is_estimated=True,
        )
