"""Do the volumes of Storage Spaces Direct keep enough copies, and their pool its majority?

A failure is judged by what goes offline. A planned outage must also follow Microsoft's procedure: one node at a time,
and only while all volumes are healthy.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, replace
from functools import cache

from clusters.domain.messages import say, to_parameter
from clusters.domain.pools.copies import HiddenDamage, has_known_layout, hidden_damage, nodes_down, why_drives_unknown
from clusters.domain.pools.items import PoolVirtualDisk, StoragePool
from clusters.domain.pools.maintenance_mode import needs_maintenance_step, nodes_in_maintenance
from clusters.domain.pools.resilience import Resilience, has_tie_breaker
from clusters.domain.pools.settling import is_stopped, settling
from clusters.domain.pools.states import StorageHealth
from clusters.domain.state import State
from clusters.domain.unread import is_marked_as_old
from clusters.domain.verdicts.age import OLD_DATA
from clusters.domain.verdicts.outage import Manner, Outage
from clusters.domain.verdicts.verdict import YES, Limit, Verdict, join, no, remark, unknown

POOL_STOPS = "verdict-pool-loses-quorum"
LOSES_VOLUMES = frozenset({POOL_STOPS, "verdict-pool-too-few-copies", "verdict-pool-last-copy"})
NEEDS_MAINTENANCE_MODE = "verdict-pool-needs-maintenance-mode"
UNREAD_POOL = frozenset({
    "pool-unread", "pool-without-virtual-disks", "pool-volume-health-unknown", "pool-drives-unread",
    "pool-drives-unlisted", "pool-drive-unknown", "verdict-pool-layout-unknown", "verdict-pool-health-unknown",
})  # fmt: skip
"""Codes of missing facts that a cluster with a pool usually reports."""
PERFORMANCE_HISTORY = "ClusterPerformanceHistory"
"""The virtual disk on which Windows keeps its measurements. No role needs it."""


@dataclass(frozen=True, slots=True)
class Absence:
    """What earlier outages have taken."""

    away: frozenset[str]
    drained: frozenset[str]
    has_witness: bool


class Pools:
    """The pools of a cluster with Storage Spaces Direct. `without_volume` says what stops with a cluster disk."""

    def __init__(self, state: State, without_volume: Callable[[str], Verdict]) -> None:
        self._state = state
        self._without_volume = cache(without_volume)
        pools = state.all(StoragePool)
        self._pools = [Resilience(state, pool) for pool in sorted(pool.id for pool in pools) or [""]]
        self._is_stopped = any(map(is_stopped, pools))
        self._down = nodes_down(state)
        self._in_maintenance = nodes_in_maintenance(state)
        self._needs_step = needs_maintenance_step(state)
        self._settling = settling(state)
        self._unread = self._settling.why if self._settling.is_unknown else why_drives_unknown(state)

    def verdict(self, outage: Outage, before: Absence) -> Verdict:
        """Return what this outage adds to the losses."""
        down = self._down | before.away
        leaving = frozenset(outage.nodes) - down
        if outage.witness or (leaving and outage.manner is not Manner.DRAIN):
            counted = self._quorum(down | leaving, before.has_witness and not outage.witness)
            if counted.reasons:
                return counted
        if not leaving:
            return YES
        # From 2022 on, a drain puts the drives into storage maintenance mode.
        absent = down if self._needs_step else down | before.drained
        keeps_drives = outage.manner is Manner.DRAIN and self._needs_step
        losing_drives = frozenset() if keeps_drives else leaving - absent - self._in_maintenance
        verdicts = list(self._copies(absent, losing_drives))
        if outage.manner is not Manner.FAIL:
            verdicts += self._procedure(absent - leaving, leaving, outage.manner)
        return join(verdicts)

    def _quorum(self, down: frozenset[str], has_witness: bool) -> Verdict:
        breaks_tie = has_witness and has_tie_breaker(self._state)
        pools = [Resilience(self._state, None)] if self._unread else self._pools
        if all(pool.has_quorum(down, breaks_tie) for pool in pools):
            return YES
        nodes = len(self._state.nodes())
        return no(Limit.STORAGE, say("verdict-pool-loses-quorum", left=nodes - len(down), all=nodes))

    def _copies(self, absent: frozenset[str], leaving: frozenset[str]) -> Iterator[Verdict]:
        if self._unread:
            yield OLD_DATA if is_marked_as_old(self._state) else unknown(Limit.STORAGE, self._unread)
        elif self._is_stopped:
            yield no(Limit.STORAGE, self._settling.why)
        elif leaving:
            for pool in self._pools:
                weak = (drive for drive in pool.drives if drive.has_warning and drive.node not in absent | leaving)
                yield from (remark(say("verdict-pool-drive-warns", name=one.name, node=one.node)) for one in weak)
                yield from (self._volume(pool, one, absent | leaving) for one in pool.volumes if not one.is_offline)

    def _volume(self, pool: Resilience, volume: PoolVirtualDisk, absent: frozenset[str]) -> Verdict:
        if volume.name == PERFORMANCE_HISTORY:
            return YES
        if not has_known_layout(volume):
            return unknown(Limit.STORAGE, say("verdict-pool-layout-unknown", name=volume.name))
        if not pool.bears(volume, absent):
            return self._loss(volume, is_certain=True)
        hidden = hidden_damage(volume, pool.affected(volume, self._down))
        if hidden is HiddenDamage.NONE:
            return YES
        bears_one_more = all(pool.bears(volume, absent | {node}) for node in pool.nodes)
        if volume.health is StorageHealth.UNHEALTHY or (hidden is HiddenDamage.LIKELY and not bears_one_more):
            return self._loss(volume, is_certain=False)
        return unknown(Limit.STORAGE, say("verdict-pool-copies-unknown"))

    def _loss(self, volume: PoolVirtualDisk, *, is_certain: bool) -> Verdict:
        why = (
            say("verdict-pool-too-few-copies", name=volume.name)
            if is_certain
            else say("verdict-pool-last-copy", name=volume.name)
        )
        if not volume.disk:
            return no(Limit.STORAGE, why)
        users = self._without_volume(volume.disk)
        return replace(users, reasons=tuple(replace(reason, message=why) for reason in users.reasons))

    def _procedure(self, absent: frozenset[str], leaving: frozenset[str], manner: Manner) -> Iterator[Verdict]:
        if any(len(pool.nodes & (absent | leaving)) > 1 for pool in self._pools):
            yield no(Limit.STORAGE, say("verdict-pool-one-node-at-a-time"))
        if leaving <= self._in_maintenance:  # the volumes do without these drives already
            return
        if not (self._settling.is_settled or self._settling.is_unknown or self._is_stopped):
            yield no(Limit.STORAGE, say("verdict-pool-not-settled", why=to_parameter([self._settling.why])))
        elif self._needs_step and manner is Manner.RESTART:
            yield remark(say("verdict-pool-needs-maintenance-mode"))
