"""The kinds of problems that open an incident, with their defaults for alerts."""

from dataclasses import dataclass
from enum import IntEnum, StrEnum


class IncidentLevel(IntEnum):
    WARNING = 2
    CRITICAL = 3


class RuleCode(StrEnum):
    """The codes of the rules, as stored."""

    QUORUM = "quorum"
    WITNESS = "witness"
    NODE_DOWN = "node-down"
    NODE_ISOLATED = "node-isolated"
    NODE_QUARANTINED = "node-quarantined"
    NODE_TO_BE_FENCED = "node-to-be-fenced"
    OUT_OF_SERVICE = "out-of-service"
    NO_FAILOVER = "no-failover"
    CORE_RESOURCE = "core-resource"
    HYPERVISOR_DOWN = "hypervisor-down"
    NODE_OVERFILLED = "node-overfilled"
    ROLES_TOGETHER = "roles-together"
    ROLE_FAILED = "role-failed"
    NOT_BACK = "roles-not-back"
    ROLE_DEGRADED = "role-degraded"
    RUNNING_TWICE = "running-twice"
    REPLICATION = "replication"
    TEST_FORGOTTEN = "test-forgotten"
    DRAIN_STUCK = "drain-stuck"
    VOLUME_FAILED = "volume-failed"
    VOLUME_REDIRECTED = "volume-redirected"
    VOLUME_UNREACHABLE = "volume-unreachable"
    VOLUME_FULL = "volume-full"
    MIRROR_DEGRADED = "mirror-degraded"
    POOL_FAILED = "pool-failed"
    POOL_AT_RISK = "pool-at-risk"
    VOLUME_UNHEALTHY = "volume-unhealthy"
    DRIVE_FAILED = "drive-failed"
    STORAGE_MAINTENANCE = "storage-maintenance"
    NETWORK_FAILED = "network-failed"
    STORAGE_NETWORK = "storage-network"
    NO_RESPONSE = "no-response"
    UNOBSERVED_FAILURE = "unobserved-failure"
    LOGON_REFUSED = "logon-refused"
    DATA_MISSING = "data-missing"
    ENDPOINT_OUTDATED = "endpoint-outdated"
    ADDRESS_MISSING = "address-missing"
    FORMER_NODE = "former-node"
    STATE_UNKNOWN = "state-unknown"
    DRIFT = "drift"
    OPERATION_FAILED = "operation-failed"
    PATCHING_WAITS = "patching-waits"
    PATCHING_MISSED = "patching-missed"
    REHEARSAL_WORSE = "rehearsal-worse"
    PATCHING_LEFT_OFF = "patching-left-off"


@dataclass(frozen=True, slots=True)
class Rule:
    """A rule with its defaults.

    `level` is the highest level of its incidents. An alert is sent only if the incident lasts `only_after_min` minutes.
    `threshold` is None if the rule has none. `alerts`: alerts are sent unless an administrator turns them off.
    """

    code: RuleCode
    level: IncidentLevel
    only_after_min: int = 0
    threshold: int | None = None
    alerts: bool = True


_W = IncidentLevel.WARNING
_C = IncidentLevel.CRITICAL

RULES: dict[str, Rule] = {
    rule.code.value: rule
    for rule in (
        # The threshold is the number of nodes that the cluster must be able to lose.
        Rule(RuleCode.QUORUM, _C, threshold=1),
        Rule(RuleCode.WITNESS, _W, only_after_min=5),
        Rule(RuleCode.NODE_DOWN, _C),
        Rule(RuleCode.NODE_ISOLATED, _W, only_after_min=4),
        Rule(RuleCode.NODE_QUARANTINED, _W, only_after_min=4),
        Rule(RuleCode.NODE_TO_BE_FENCED, _C),
        # `plans` has the times after which planned work becomes this problem.
        Rule(RuleCode.OUT_OF_SERVICE, _W),
        Rule(RuleCode.NO_FAILOVER, _W),
        # The cluster restarts a failed name or address, and both are offline while their group moves.
        Rule(RuleCode.CORE_RESOURCE, _W, only_after_min=5),
        Rule(RuleCode.HYPERVISOR_DOWN, _C),
        Rule(RuleCode.NODE_OVERFILLED, _W, only_after_min=2),
        Rule(RuleCode.ROLES_TOGETHER, _W, only_after_min=30),
        Rule(RuleCode.ROLE_FAILED, _C, only_after_min=2),
        Rule(RuleCode.NOT_BACK, _C, only_after_min=2),
        Rule(RuleCode.ROLE_DEGRADED, _W),
        Rule(RuleCode.RUNNING_TWICE, _C),
        Rule(RuleCode.REPLICATION, _C, only_after_min=5),
        Rule(RuleCode.TEST_FORGOTTEN, _W, only_after_min=15),
        # Also the time without progress after which a drain is stuck.
        Rule(RuleCode.DRAIN_STUCK, _W, only_after_min=15),
        Rule(RuleCode.VOLUME_FAILED, _C),
        Rule(RuleCode.VOLUME_REDIRECTED, _W, only_after_min=10),
        Rule(RuleCode.VOLUME_UNREACHABLE, _W, only_after_min=5),
        # In percent. Half of the rest is the threshold for a critical level: 80 and 90 %.
        Rule(RuleCode.VOLUME_FULL, _C, only_after_min=15, threshold=80),
        Rule(RuleCode.MIRROR_DEGRADED, _W),
        Rule(RuleCode.POOL_FAILED, _C),
        Rule(RuleCode.POOL_AT_RISK, _W, only_after_min=15),
        Rule(RuleCode.VOLUME_UNHEALTHY, _C, only_after_min=2),
        # After the restart of a node, reading its physical disks can take minutes.
        Rule(RuleCode.DRIVE_FAILED, _W, only_after_min=5),
        Rule(RuleCode.STORAGE_MAINTENANCE, _W, only_after_min=15),
        # Critical if it is the only network between the nodes.
        Rule(RuleCode.NETWORK_FAILED, _C, only_after_min=2),
        Rule(RuleCode.STORAGE_NETWORK, _W, only_after_min=2),
        Rule(RuleCode.NO_RESPONSE, _C, only_after_min=2),
        # Its incidents are over when they are found.
        Rule(RuleCode.UNOBSERVED_FAILURE, _W),
        # A node refuses logons for a while after each restart.
        Rule(RuleCode.LOGON_REFUSED, _W, only_after_min=5),
        Rule(RuleCode.DATA_MISSING, _W, only_after_min=5),
        Rule(RuleCode.ENDPOINT_OUTDATED, _W),
        # Whoever adds or removes a node needs some minutes to change the connection.
        Rule(RuleCode.ADDRESS_MISSING, _W, only_after_min=15),
        Rule(RuleCode.FORMER_NODE, _W, only_after_min=15),
        Rule(RuleCode.STATE_UNKNOWN, _W, only_after_min=10),
        Rule(RuleCode.DRIFT, _W, only_after_min=60, alerts=False),
        Rule(RuleCode.OPERATION_FAILED, _W),
        # Whoever installs the updates needs some minutes until the run can continue.
        Rule(RuleCode.PATCHING_WAITS, _W, only_after_min=15),
        Rule(RuleCode.PATCHING_MISSED, _W),
        # The run sends a message of its own.
        Rule(RuleCode.REHEARSAL_WORSE, _W, alerts=False),
        Rule(RuleCode.PATCHING_LEFT_OFF, _C),
    )
}
"""All rules by code, in the order of pages."""

STATE_RULES = frozenset({
    RuleCode.QUORUM, RuleCode.WITNESS, RuleCode.NODE_DOWN, RuleCode.NODE_ISOLATED, RuleCode.NODE_QUARANTINED,
    RuleCode.NODE_TO_BE_FENCED, RuleCode.ROLE_FAILED, RuleCode.RUNNING_TWICE, RuleCode.VOLUME_FAILED,
    RuleCode.VOLUME_REDIRECTED,
})  # fmt: skip
STATE_RULES = frozenset(RuleCode) - {
    RuleCode.VOLUME_FULL, RuleCode.DRIFT, RuleCode.NO_RESPONSE, RuleCode.OPERATION_FAILED, RuleCode.DRAIN_STUCK,
    RuleCode.NETWORK_FAILED, RuleCode.PATCHING_WAITS, RuleCode.REPLICATION, RuleCode.REHEARSAL_WORSE,
    RuleCode.LOGON_REFUSED, RuleCode.DATA_MISSING, RuleCode.POOL_FAILED, RuleCode.TEST_FORGOTTEN,
    RuleCode.VOLUME_UNHEALTHY, RuleCode.DRIVE_FAILED, RuleCode.STORAGE_MAINTENANCE, RuleCode.PATCHING_MISSED,
    RuleCode.POOL_AT_RISK, RuleCode.NODE_OVERFILLED, RuleCode.ROLES_TOGETHER, RuleCode.PATCHING_LEFT_OFF,
    RuleCode.HYPERVISOR_DOWN, RuleCode.MIRROR_DEGRADED, RuleCode.OUT_OF_SERVICE, RuleCode.UNOBSERVED_FAILURE,
    RuleCode.ADDRESS_MISSING, RuleCode.FORMER_NODE, RuleCode.ENDPOINT_OUTDATED,
}  # fmt: skip
"""Rules whose problems begin with a change of the object's state."""

NO_FAILURES = (
    RuleCode.DRIFT, RuleCode.REPLICATION, RuleCode.OUT_OF_SERVICE, RuleCode.NO_FAILOVER, RuleCode.ROLE_DEGRADED,
    RuleCode.STATE_UNKNOWN, RuleCode.VOLUME_UNREACHABLE, RuleCode.NOT_BACK, RuleCode.ADDRESS_MISSING,
    RuleCode.FORMER_NODE, RuleCode.ENDPOINT_OUTDATED,
)  # fmt: skip
"""Rules that do not say that their object has failed."""

_NODE_RULES = frozenset({
    RuleCode.NODE_DOWN, RuleCode.NODE_ISOLATED, RuleCode.NODE_QUARANTINED, RuleCode.NODE_TO_BE_FENCED,
})  # fmt: skip


OF_QUORUM = (RuleCode.QUORUM, RuleCode.NO_RESPONSE)
"""Rules under which a lost quorum appears. Windows usually stops responding with it."""

OF_CONTACT = frozenset({RuleCode.NO_RESPONSE, RuleCode.LOGON_REFUSED, RuleCode.DATA_MISSING})
"""Rules about the console's connection to the cluster."""


def is_node_failure(rule: str) -> bool:
    """Return whether the rule is about a node that has left the cluster."""
    return rule in _NODE_RULES


def family(rule: str) -> str:
    """Return the same text for rules that are stages of one problem: a node that is isolated may be removed later."""
    return "node" if rule in _NODE_RULES else str(rule)
