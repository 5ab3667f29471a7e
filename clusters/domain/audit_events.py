"""The kinds of entries in the audit log. The values are stored and sent to other programs, so they never change."""

from enum import StrEnum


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
    ACCESS_REFUSED = "access-refused"
    OPERATION_REQUESTED = "operation-requested"
    APPROVAL_REQUESTED = "approval-requested"
    APPROVAL_GIVEN = "approval-given"
    APPROVAL_REJECTED = "approval-rejected"
    APPROVAL_WITHDRAWN = "approval-withdrawn"
    APPROVAL_SKIPPED = "approval-skipped"
