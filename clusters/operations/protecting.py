"""Switches delete protection on and off. The lock on the cluster's ledger orders this with all other requests."""

from functools import partial

from django.db import transaction
from django.utils import timezone

from clusters.access import permissions
from clusters.access.permissions import User
from clusters.audit.recording import record
from clusters.domain import protections
from clusters.domain.actions.registry import protections_refusal
from clusters.domain.audit.events import AuditEvent
from clusters.domain.commands import CLUSTER
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.protections import Protection
from clusters.domain.state import State
from clusters.ledger import ledger, notify, snapshots
from clusters.ledger import protections as stored
from clusters.models import Cluster
from clusters.operations import approvals
from clusters.operations.services import Refused

MAX_REASON = 500  # characters


def switch_on(cluster: Cluster, key: Key, user: User, reason: str = "") -> Protection:
    """Protect a role, a disk or the cluster. An existing protection stays as it is. Raises Denied, Refused."""
    permissions.require_operator(user, cluster)
    state = snapshots.current(cluster.pk).state
    item = state.get(key) if key.kind in protections.KINDS else None
    if item is None and key != CLUSTER:
        raise Refused(say("no-such-object"))
    name = item.name if item and key != CLUSTER else cluster.name
    protection = Protection(str(key), name[:255], user.get_username(), timezone.now(), reason.strip()[:MAX_REASON])
    with transaction.atomic():
        number = _next_number(cluster)
        if existing := protections.find(stored.with_stored(cluster.pk, state), key):
            return existing
        # The cluster may have received such an operation already, so the protection would promise too much.
        protected = protections.with_protections(state, [protection])
        if any(protections_refusal(protected, open_.command) for open_ in ledger.open_operations(cluster.pk)):
            raise Refused(say("removal-in-progress", name=name))
        stored.save(cluster.pk, number, protection)
        record(AuditEvent.PROTECTION_CHANGED, user, name, cluster, object=str(key), on=True, reason=protection.reason)
    return protection


def request_switch_off(cluster: Cluster, key: Key, user: User, reason: str = "") -> None:
    """End the protection, or ask a second person to approve that. Raises Denied, AwaitsApproval."""
    permissions.require_operator(user, cluster)
    state = snapshots.current(cluster.pk).state
    if protection := protections.find(state, key):
        proposal = approvals.unprotect([protection.subject], [_name(cluster, state, protection)])
        approvals.require(cluster, user, proposal, reason)
        switch_off(cluster, key, user, reason=reason)


def switch_off(cluster: Cluster, key: Key, user: User, approved_by: str = "", reason: str = "") -> None:
    """End the protection, if there is one. Approval must be given, or not be needed. Raises Denied."""
    permissions.require_operator(user, cluster)
    state = snapshots.current(cluster.pk).state
    with transaction.atomic():
        number = _next_number(cluster)
        if protection := protections.find(stored.with_stored(cluster.pk, state), key):
            stored.delete(cluster.pk, number, protection.subject)
            name = _name(cluster, state, protection)
            details = {"object": protection.id, "reason": reason.strip()[:MAX_REASON], "approved_by": approved_by}
            record(AuditEvent.PROTECTION_CHANGED, user, name, cluster, on=False, **details)


def _name(cluster: Cluster, state: State, protection: Protection) -> str:
    return cluster.name if protection.subject == CLUSTER else protections.present_name(state, protection)


def _next_number(cluster: Cluster) -> int:
    number = ledger.next_seq(cluster.pk)
    transaction.on_commit(partial(notify.position_changed_from_thread, cluster.pk, number))
    return number
