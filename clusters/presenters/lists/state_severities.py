"""How bad the states of a cluster's objects look, whatever their causes. That is the `state` of the API."""

from clusters.domain.incidents.conditions.pools import pool_problems
from clusters.domain.incidents.conditions.problems import is_down
from clusters.domain.incidents.rules import IncidentLevel
from clusters.domain.items import Disk, Network
from clusters.domain.pools.items import StoragePool
from clusters.domain.state import State
from clusters.domain.values.role_statuses import CRITICAL, UNKNOWN, WARNING
from clusters.presenters.lists.quorum import QuorumWords
from clusters.presenters.lists.role_counts import RoleCounts
from clusters.presenters.words import states


def severities_by_kind(state: State, roles: RoleCounts, quorum: QuorumWords) -> dict[str, int]:
    return {
        "role": CRITICAL if any(map(is_down, roles.with_issues.values())) else roles.worst,
        "disk": max((_severity(states.DISK, disk.state) for disk in state.all(Disk)), default=0),
        "pool": _of_pools(state),
        "network": max((_severity(states.NETWORK, network.state) for network in state.all(Network)), default=0),
        "node": max(map(states.node_severity, state.nodes()), default=0),
        "quorum": max(quorum.severity, quorum.witness_severity),
    }


def _of_pools(state: State) -> int:
    of_resources = (_severity(states.RESOURCE, pool.state) for pool in state.all(StoragePool))
    of_health = (CRITICAL if one.level is IncidentLevel.CRITICAL else WARNING for one in pool_problems(state))
    return max((*of_resources, *of_health), default=0)


def _severity(table: dict[str, states.Entry], value: str) -> int:
    return states.TONES.index(table[value][1]) if value in table else UNKNOWN
