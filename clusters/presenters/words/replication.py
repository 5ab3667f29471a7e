"""Texts about the replication of a role's virtual machine."""

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import pgettext_lazy

from clusters.domain.items import Role
from clusters.domain.values.replication import ReplicationHealth, ReplicationMode, ReplicationState
from clusters.presenters.words.values import Words, word

MODES: Words = {
    ReplicationMode.PRIMARY: pgettext_lazy("replication mode", "Primary"),
    ReplicationMode.REPLICA: pgettext_lazy("replication mode", "Replica"),
    ReplicationMode.TEST_REPLICA: pgettext_lazy("replication mode", "Test replica"),
    ReplicationMode.EXTENDED_REPLICA: pgettext_lazy("replication mode", "Extended replica"),
}
HEALTH: Words = {
    ReplicationHealth.NORMAL: lazy("Replication health: normal"),
    ReplicationHealth.WARNING: lazy("Replication health: warning"),
    ReplicationHealth.CRITICAL: lazy("Replication health: critical"),
    ReplicationHealth.UNKNOWN: lazy("Replication health: unknown"),
}
STATES: Words = {
    ReplicationState.UNKNOWN: lazy("Unknown"),
    ReplicationState.READY_FOR_INITIAL: lazy("Initial replication not started"),
    ReplicationState.INITIAL: lazy("Initial replication not complete"),
    ReplicationState.REPLICATING: lazy("Replicating"),
    ReplicationState.PREPARED: lazy("Prepared for planned failover"),
    ReplicationState.FAILOVER_WAITS: lazy("Failover waits to be completed"),
    ReplicationState.FAILED_OVER: lazy("Failover complete"),
    ReplicationState.PAUSED: lazy("Replication paused"),
    ReplicationState.ERROR: lazy("Replication error"),
    ReplicationState.NEEDS_RESYNC: lazy("Resynchronization required"),
    ReplicationState.RESYNCING: lazy("Resynchronizing"),
    ReplicationState.RESYNC_PAUSED: lazy("Resynchronization paused"),
    ReplicationState.FAILING_OVER: lazy("Failover in progress"),
    ReplicationState.FAILING_BACK: lazy("Failback in progress"),
    ReplicationState.FAILED_BACK: lazy("Failback complete"),
    ReplicationState.UPDATING_DISKS: lazy("Updating the replicated disks"),
    ReplicationState.UPDATE_FAILED: lazy("Update of the replicated disks failed"),
}


def replication_text(role: Role) -> str:
    """Return health and mode; "" without replication."""
    mode = word(MODES, role.replication_mode)
    if not role.replication_health:
        return mode
    return _("%(health)s (%(mode)s)") % {"health": word(HEALTH, role.replication_health), "mode": mode}
