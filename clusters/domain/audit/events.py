"""The kinds of entries in the audit log. The values are stored and sent to other programs, so they never change."""

from enum import StrEnum


class Way(StrEnum):
    """How the person, or the console itself, caused the event."""

    PAGE = "page"
    TOKEN = "token"  # noqa: S105 (no secret)
    SCHEDULE = "schedule"  # the console by itself, such as the steps of a patching run
    COMMAND = "command"
    DIRECTORY = "directory"  # also an OpenID provider or a proxy


class AuditEvent(StrEnum):
    """What happened."""

    SIGNED_IN = "signed-in"
    SIGNED_OUT = "signed-out"
    SIGN_IN_REFUSED = "sign-in-refused"
    IDENTITY_CONFIRMED = "identity-confirmed"
    EMERGENCY_SIGN_IN = "emergency-sign-in"
    SESSION_ENDED = "session-ended"
    FACTOR_ADDED = "factor-added"
    FACTOR_REMOVED = "factor-removed"
    ACCOUNT_CHANGED = "account-changed"
    RIGHTS_CHANGED = "rights-changed"
    VIEWED_AS = "viewed-as"
    SETTING_CHANGED = "setting-changed"
    PROTECTION_CHANGED = "protection-changed"
    TOKEN_CHANGED = "token-changed"  # noqa: S105 (no secret)
    CLUSTER_CHANGED = "cluster-changed"
    ADMINISTRATION_CHANGED = "administration-changed"
    ACCESS_REFUSED = "access-refused"
    CHANGE_REFUSED = "change-refused"
    REFUSALS_COUNTED = "refusals-counted"
    SCREEN_SHOWN = "screen-shown"
    SCREEN_PICTURE_SHOWN = "screen-picture-shown"
    RUN_STARTED = "run-started"
    RUN_DECIDED = "run-decided"
    RUN_ENDED = "run-ended"
    SCHEDULE_CHANGED = "schedule-changed"
    WINDOW_MISSED = "window-missed"
    RECORDING_CHANGED = "recording-changed"
    CLUSTER_COPIED = "cluster-copied"
    AUDIT_EXPORTED = "audit-exported"
    ENTRIES_DELETED = "entries-deleted"
    BACKUP_WRITTEN = "backup-written"
    KEYS_ROTATED = "keys-rotated"
    DELIVERY_REQUESTED = "delivery-requested"
    CHECK_REQUESTED = "check-requested"
    SEAL_BROKEN = "seal-broken"
    BACKUP_RESTORED = "backup-restored"
    CHAIN_BROKEN = "chain-broken"
    LAST_SEAL = "last-seal"
    OPERATION_ENDED = "operation-ended"
    INCIDENT_ACKNOWLEDGED = "incident-acknowledged"
    CANCEL_REQUESTED = "cancel-requested"
    OPERATION_REQUESTED = "operation-requested"
    APPROVAL_REQUESTED = "approval-requested"
    APPROVAL_GIVEN = "approval-given"
    APPROVAL_REJECTED = "approval-rejected"
    APPROVAL_WITHDRAWN = "approval-withdrawn"
    APPROVAL_SKIPPED = "approval-skipped"
    OBJECTS_LISTED = "objects-listed"


REFUSALS = frozenset({AuditEvent.SIGN_IN_REFUSED, AuditEvent.ACCESS_REFUSED, AuditEvent.CHANGE_REFUSED})
ALARMING = (REFUSALS - {AuditEvent.CHANGE_REFUSED}) | {
    AuditEvent.SEAL_BROKEN,
    AuditEvent.REFUSALS_COUNTED,
    AuditEvent.EMERGENCY_SIGN_IN,
    AuditEvent.APPROVAL_SKIPPED,
    AuditEvent.CHAIN_BROKEN,
}
"""Events that are sent with a higher severity."""
