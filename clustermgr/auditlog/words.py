"""Words for the audit log: events, ways, and what a check has found."""

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clustermgr.auditlog.domain.findings import SealFault, SealFinding
from clusters.domain.audit.events import AuditEvent, Way

EVENTS = {
    AuditEvent.SIGNED_IN: lazy("Signed in"),
    AuditEvent.SIGNED_OUT: lazy("Signed out"),
    AuditEvent.SIGN_IN_REFUSED: lazy("Sign-in refused"),
    AuditEvent.IDENTITY_CONFIRMED: lazy("Identity confirmed"),
    AuditEvent.EMERGENCY_SIGN_IN: lazy("Emergency sign-in"),
    AuditEvent.SESSION_ENDED: lazy("Session ended"),
    AuditEvent.FACTOR_ADDED: lazy("Second factor added"),
    AuditEvent.FACTOR_REMOVED: lazy("Second factor removed"),
    AuditEvent.ACCOUNT_CHANGED: lazy("Account changed"),
    AuditEvent.RIGHTS_CHANGED: lazy("Rights changed"),
    AuditEvent.VIEWED_AS: lazy("Viewed as another person"),
    AuditEvent.SETTING_CHANGED: lazy("Setting changed"),
    AuditEvent.PROTECTION_CHANGED: lazy("Delete protection changed"),
    AuditEvent.TOKEN_CHANGED: lazy("Token changed"),
    AuditEvent.CLUSTER_CHANGED: lazy("Cluster or connection changed"),
    AuditEvent.ADMINISTRATION_CHANGED: lazy("Changed in the Django admin"),
    AuditEvent.ACCESS_REFUSED: lazy("Access refused"),
    AuditEvent.CHANGE_REFUSED: lazy("Change refused"),
    AuditEvent.REFUSALS_COUNTED: lazy("Further refusals counted"),
    AuditEvent.SCREEN_SHOWN: lazy("VM console opened"),
    AuditEvent.SCREEN_PICTURE_SHOWN: lazy("Picture of a screen shown"),
    AuditEvent.RECORDING_CHANGED: lazy("Recorded rehearsal changed"),
    AuditEvent.RUN_STARTED: lazy("Run started"),
    AuditEvent.SCHEDULE_CHANGED: lazy("Schedule changed"),
    AuditEvent.WINDOW_MISSED: lazy("Maintenance window missed"),
    AuditEvent.RUN_DECIDED: lazy("Decision about a run"),
    AuditEvent.RUN_ENDED: lazy("Run ended"),
    AuditEvent.CLUSTER_COPIED: lazy("Cluster copied"),
    AuditEvent.AUDIT_EXPORTED: lazy("Audit log exported"),
    AuditEvent.ENTRIES_DELETED: lazy("Old entries deleted"),
    AuditEvent.BACKUP_WRITTEN: lazy("Backup written"),
    AuditEvent.KEYS_ROTATED: lazy("Key for stored secrets replaced"),
    AuditEvent.DELIVERY_REQUESTED: lazy("Delivery requested"),
    AuditEvent.CHECK_REQUESTED: lazy("Check requested"),
    AuditEvent.SEAL_BROKEN: lazy("Broken seal found"),
    AuditEvent.BACKUP_RESTORED: lazy("Backup restored"),
    AuditEvent.CHAIN_BROKEN: lazy("End of the audit log changed"),
    AuditEvent.OPERATION_REQUESTED: lazy("Operation requested"),
    AuditEvent.OPERATION_ENDED: lazy("Operation ended"),
    AuditEvent.INCIDENT_ACKNOWLEDGED: lazy("Incident acknowledged"),
    AuditEvent.CANCEL_REQUESTED: lazy("Cancellation requested"),
    AuditEvent.APPROVAL_REQUESTED: lazy("Approval requested"),
    AuditEvent.APPROVAL_GIVEN: lazy("Request approved"),
    AuditEvent.APPROVAL_REJECTED: lazy("Request rejected"),
    AuditEvent.APPROVAL_WITHDRAWN: lazy("Request withdrawn"),
    AuditEvent.APPROVAL_SKIPPED: lazy("Approval skipped in an emergency"),
    AuditEvent.OBJECTS_LISTED: lazy("Objects of a large request"),
}
WAYS = {
    Way.PAGE: lazy("Page"),
    Way.TOKEN: lazy("Token"),
    Way.SCHEDULE: lazy("Automatic"),
    Way.COMMAND: lazy("Command on the server"),
    Way.DIRECTORY: lazy("Directory or provider"),
}
FINDINGS = {
    SealFault.CHANGED: lazy("The content was changed, or was not written by the console."),
    SealFault.MISPLACED: lazy(
        "The seal does not follow from the previous one. An entry was inserted, moved or changed."
    ),
    SealFault.MISSING: lazy("Removed from the database."),
    SealFault.UNKNOWN_KEY: lazy("Signed with a key that this console does not have. Restore the file audit-keys."),
    SealFault.FORGED_UNSEALED: lazy("Not sealed yet, and not written by the console."),
    SealFault.FORGED_END: lazy(
        "The stored beginning or end of the log was changed. Entries may have been removed there."
    ),
    SealFault.DIFFERS_FROM_COPY: lazy("The copy has another seal."),
}

_EVENTS = {event.value: text for event, text in EVENTS.items()}
_WAYS = {way.value: text for way, text in WAYS.items()}


def event_label(event: str) -> str:
    """Return the name of the event, or its code if another version has stored it."""
    return str(_EVENTS.get(event, event))


def way_label(way: str) -> str:
    """Return the name of the way, or its code if another version has stored it."""
    return str(_WAYS.get(way, way))


def finding_text(finding: SealFinding) -> str:
    """Return the entries and what is wrong with them."""
    numbers = {"first": finding.first, "last": finding.last}
    if finding.kind is SealFault.FORGED_UNSEALED:
        place = _("Row %(id)s") % {
            "id": finding.first if finding.first == finding.last else "{first}–{last}".format(**numbers)
        }
    elif finding.first == finding.last:
        place = _("Entry %(first)s") % numbers
    else:
        place = _("Entries %(first)s to %(last)s") % numbers
    return f"{place}: {FINDINGS[finding.kind]}"
