"""The fields of roles."""

from datetime import datetime
from typing import Annotated

from pydantic import Field

from clusters.api.reading.fields import Identity
from clusters.api.reading.kinds import ObjectKind
from clusters.api.reading.references import References
from clusters.api.schemas import MessageOut, Output
from clusters.domain.items import Disk, Node, Role
from clusters.domain.states import RoleState, RoleType
from clusters.domain.values.replication import Replication, ReplicationState
from clusters.presenters.words import states

ROLE_STATES = frozenset({*RoleState, *states.ROLE})


class RoleSummary(Identity):
    """The fields that a virtual machine has in common with its role."""

    type: RoleType
    state: RoleState
    status: Annotated[
        str, Field(description="As pages show it, such as running, off, saved, live-migrating or failed.")
    ]
    progress: Annotated[int | None, Field(description="Of the work that `status` names, in percent.")]
    owner: Annotated[str | None, Field(description="The id of the owner node.")]
    owner_name: str | None
    target: Annotated[str | None, Field(description="The id of the new node during a move.")]
    target_name: str | None
    priority: Annotated[int, Field(description="3000 high, 2000 medium, 1000 low, 0 no auto start.")]
    information: MessageOut | None


class ShareData(Output):
    """A folder that a file server shares."""

    name: str
    disk: str | None
    disk_name: str | None
    path: str


class RoleReplicationData(Output):
    """This side of the replication of a virtual machine."""

    state: ReplicationState
    interval_s: Annotated[int | None, Field(description="Null: only the state has been read.")]
    primary_server: str | None
    replica_server: str | None
    stuck_at: Annotated[datetime | None, Field(description="The time of the last copy, only while it is too old.")]
    test_machine: Annotated[str | None, Field(description="Its name, during a test failover.")]


class RoleData(RoleSummary):
    """A virtual machine or service that the cluster keeps running, or a group that the cluster uses itself."""

    home: Annotated[str | None, Field(description="The id of the node from which a drain moved the role.")]
    home_name: str | None
    preferred_owners: list[str]
    preferred_owner_names: list[str | None]
    persistent_online: Annotated[bool, Field(description="False after an administrator has stopped the role.")]
    failover_threshold: Annotated[
        int | None, Field(description="Maximum failures in the period. Null: the cluster's default.")
    ]
    failover_period_h: int
    failback: bool
    failback_from_h: int | None
    failback_to_h: int | None
    anti_affinity: Annotated[list[str], Field(description="Its anti-affinity class names.")]
    memory_mb: Annotated[int | None, Field(description="The memory that the role is known to need on its node.")]
    tags: list[str]
    ip_addresses: Annotated[list[str], Field(description="Of its virtual machine.")]
    shares: list[ShareData]
    replication_mode: str | None
    replication_health: str | None
    replication: RoleReplicationData | None
    backup: Annotated[str | None, Field(description="While its machine is being backed up: `reported` or `presumed`.")]
    drift: Annotated[list[MessageOut], Field(description="Settings that were changed outside the cluster.")]
    placement_reasons: Annotated[list[MessageOut], Field(description="Why the role is on its node, or runs nowhere.")]


def summarize_role(role: Role, others: References) -> RoleSummary:
    return {
        "id": role.id,
        "name": role.name,
        "type": role.type,
        "state": role.state,
        "status": role.status,
        "progress": role.progress,
        "owner": role.owner or None,
        "owner_name": others.name(Node, role.owner),
        "target": role.target or None,
        "target_name": others.name(Node, role.target),
        "priority": role.priority,
        "information": others.message(role.information),
    }


def describe_role(role: Role, others: References) -> RoleData:
    return {
        **summarize_role(role, others),
        "home": role.home or None,
        "home_name": others.name(Node, role.home),
        "preferred_owners": list(role.preferred_owners),
        "preferred_owner_names": others.names(Node, role.preferred_owners),
        "persistent_online": role.persistent_online,
        "failover_threshold": role.failover_threshold,
        "failover_period_h": role.failover_period_h,
        "failback": role.failback,
        "failback_from_h": role.failback_from_h,
        "failback_to_h": role.failback_to_h,
        "anti_affinity": list(role.anti_affinity),
        "memory_mb": role.memory_mb or None,
        "tags": list(role.tags),
        "ip_addresses": list(role.ip_addresses),
        "shares": [
            {"name": one.name, "disk": one.disk or None, "disk_name": others.name(Disk, one.disk), "path": one.path}
            for one in role.shares
        ],
        "backup": role.backup or None,
        "replication_mode": role.replication_mode or None,
        "replication_health": role.replication_health or None,
        "replication": _replication(role.replication) if role.replication else None,
        "drift": others.messages(role.drift),
        "placement_reasons": others.messages(role.placement_reasons),
    }


def _replication(replication: Replication) -> RoleReplicationData:
    return {
        "state": replication.state,
        "interval_s": replication.interval_s,
        "primary_server": replication.primary_server or None,
        "replica_server": replication.replica_server or None,
        "stuck_at": replication.stuck_at,
        "test_machine": replication.test.name if replication.test else None,
    }


ROLES = ObjectKind(
    item=Role,
    endpoint="roles",
    singular="role",
    shape=RoleData,
    describe=describe_role,
    filters=("state", "node", "tag", "type"),
    states=ROLE_STATES,
    page_kind="role",
)
