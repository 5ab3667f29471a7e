"""What a restore does with each table, so that no work continues by itself and nothing final comes back.

Every table needs a rule. Before you let one stay as in the backup, ask whether a row can make the console act later,
and whether it can be used up, rejected or ended.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from django.apps import apps
from django.db import transaction

from clustermgr.server.backups import ended_access, open_work
from clustermgr.server.backups.previous import Restore
from clusters.ledger import journal_store, ledger
from clusters.models import Ledger, Retention

Rule = Callable[[Restore], Iterable[str]]
"""Changes the restored rows, and returns the lines to print."""


def _start_new_histories(restore: Restore) -> Iterator[str]:
    """Make open pages reload, because the sequence numbers of the backup will be used again."""
    for cluster_id in Ledger.objects.values_list("cluster_id", flat=True):
        ledger.start_new_history(cluster_id)
    return iter(())


def _keep_longer_retentions(restore: Restore) -> Iterator[str]:
    """The backup may be from before a retention was raised, and the next start would then delete older records."""
    restored = dict(Retention.objects.values_list("name", "days"))
    for name, days in restore.previous.retention_days.items():
        if days > restored.get(name, 0):
            Retention.objects.update_or_create(name=name, defaults={"days": days})
    return iter(())


CHANGED: dict[str, Rule] = {
    "clusters.Operation": open_work.end_operations_as_unknown,
    "clusters.PatchingRun": open_work.hold_patching_runs,
    "clusters.PatchingSchedule": open_work.hold_patching_schedules,
    "clusters.ValidationRun": open_work.cancel_validation_runs,
    "clusters.ActionTestRun": open_work.end_action_tests,
    "clusters.BulkEdit": open_work.end_bulk_edits,
    "clusters.Approval": open_work.end_requests,
    "clusters.AlertMessage": open_work.give_up_alerts,
    "clusters.Silence": open_work.end_unconfirmed_silences,
    "sessions.Session": ended_access.keep_present_sessions,
    "clusters.Screen": ended_access.revoke_screens,
    "clusters.ApiToken": ended_access.end_tokens,
    "mfa.Authenticator": ended_access.remove_recovery_codes,  # apps and passkeys are those of the backup
    "clusters.Ledger": _start_new_histories,
    "clusters.Retention": _keep_longer_retentions,
}

DELETED: dict[str, dict[str, Any]] = {
    "clusters.Claim": {},
    "clusters.Blob": {"name__startswith": journal_store.PREFIX},  # the others are simulations and reports
    "clusters.Inquiry": {},
    "clusters.StoredAnswer": {},  # they can describe work that the restore has ended
    "clusters.ListOrder": {},
    "clusters.FileCheck": {},
    "clusters.SelfTestRun": {"ended_at": None},
    "clusters.PairingCode": {},
    "clusters.OpenIdLinkRequest": {"is_separate": False},  # the next sign-in of the person asks again
    "clusters.Process": {},
    "vms.ScreenTicket": {},
    "account.EmailConfirmation": {},
}
"""The conditions of the rows that are deleted."""


@dataclass(frozen=True, slots=True)
class Kept:
    """Tables that stay as in the backup, and why that does no harm. `names` are separated by spaces."""

    why: str
    app: str
    names: str


ACCOUNTS = "Accounts and permissions are what a restore is for"
OBSERVED = "The next observation corrects them"
KEPT = (
    Kept(ACCOUNTS, "auth", "User User_groups User_user_permissions Group Group_permissions Permission"),
    Kept(ACCOUNTS, "account", "EmailAddress"),
    Kept(ACCOUNTS, "clusters", "Grant GroupGrant LimitedPermission Program DirectoryGroup FactorRule FactorNotice"),
    Kept("Permissions depend on them, and no cluster has them", "vms", "KeptTags"),
    Kept("They only add a warning, which ends when the clone runs on a network", "vms", "UnconnectedClone"),
    Kept("The next check asks their source again", "clusters", "CompanyAccount OpenIdRenewal"),
    Kept(
        "Settings are what a restore is for",
        "clusters",
        "Cluster Copy Credential Secret Directory OpenIdProvider ApprovalRule Protection AlertAddress "
        "AlertAddress_clusters AlertRule QuietHours AcceptedLoss Wall Wall_clusters MaskedNumber HiddenColumns "
        "FirstSteps SavedQuery GeneralApprovalRule",
    ),
    Kept(
        OBSERVED,
        "clusters",
        "ClusterInfo Limits ActiveFault Node Network Interface Role Resource GroupSet AffinityRule Disk "
        "StoragePool PoolVirtualDisk PhysicalDisk StorageJob "
        "UnclusteredDisk VolumeAccess Witness Source Gauge Incident NodeAbsence UnconfirmedRole",
    ),
    Kept(OBSERVED, "vms", "VirtualMachine GuestService StoredFile UnclusteredMachine HostOffer"),
    Kept(
        "They only describe the past",
        "clusters",
        "Change ChangeCount Transition LogEntry StoredState Outage Sample Total RefusedSignIn RefusalCount EndedRole",
    ),
    Kept("They only describe the past", "vms", "LastFailoverTest"),
    Kept("They only describe the past", "admin", "LogEntry"),
    Kept("Their work runs on a simulation, never on the cluster", "clusters", "DrillRun NightlyDrill Recording"),
    Kept("They only delete a password, and a medium that its machine no longer needs", "vms", "AnswerFile"),
    Kept("Revoking a refresh token twice changes nothing", "clusters", "OpenIdRevocation"),
    Kept("They only hide a line of a list, and run out by themselves", "clusters", "KeptFinding"),
    Kept("The counters run out by themselves", "clusters", "WrongTries"),
    Kept("`clustermgr.auditlog.services.restoring` adds the newer entries", "clusters", "AuditEntry AuditChain"),
    Kept("Receivers recognise an entry that arrives twice by its number", "clusters", "AuditReceiver"),
    Kept("They belong to the program", "clusters", "StaticFile"),
    Kept("They belong to the program", "contenttypes", "ContentType"),
)


@transaction.atomic
def apply(restore: Restore) -> list[str]:
    """Apply all rules to the restored database. Return the lines to print."""
    for label, conditions in DELETED.items():
        apps.get_model(label)._default_manager.filter(**conditions).delete()
    return [line for rule in CHANGED.values() for line in rule(restore)]
