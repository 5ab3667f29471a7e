"""Replaces the version of each token and limited right with the list of what it may do. Never change these lists."""

from django.db import migrations, models

V1_2 = 102
# By the version that added them.
POWERS = {
    102: {
        "DELETE silences/{silence}", "GET audit", "GET clusters/{cluster}/logs", "GET clusters/{cluster}/logs/latest",
        "GET clusters/{cluster}/windows-reports/{report}", "GET silences",
        "PATCH clusters/{cluster}/machines/{key:machine}/settings",
        "PATCH clusters/{cluster}/networks/{key:network}/settings", "PATCH clusters/{cluster}/quorum",
        "POST clusters/{cluster}/approvals/{approval}/approve", "POST clusters/{cluster}/approvals/{approval}/reject",
        "POST clusters/{cluster}/approvals/{approval}/withdraw", "POST clusters/{cluster}/copies",
        "POST clusters/{cluster}/incidents/acknowledge", "POST clusters/{cluster}/incidents/{incident}/acknowledge",
        "POST clusters/{cluster}/logs/latest/cancel", "POST clusters/{cluster}/machines",
        "POST clusters/{cluster}/nodes", "POST clusters/{cluster}/operations/{operation}/cancel",
        "POST clusters/{cluster}/operations/{operation}/repeat", "POST clusters/{cluster}/operations/{operation}/undo",
        "POST clusters/{cluster}/patching", "POST clusters/{cluster}/patching/{run}/{decision}",
        "POST clusters/{cluster}/protections/off", "POST clusters/{cluster}/protections/on",
        "POST clusters/{cluster}/recent-events/reset", "POST clusters/{cluster}/rehearsals",
        "POST clusters/{cluster}/rehearsals/{run}/cancel", "POST clusters/{cluster}/roles",
        "POST clusters/{cluster}/validations", "POST clusters/{cluster}/validations/{validation}/cancel",
        "POST silences", "add-affinity-rule", "add-disk", "add-machine", "add-node", "add-resource", "add-share",
        "add-start-set", "add-storage", "apply-checkpoint", "approve commands", "approve lower-level",
        "approve patching", "approve remove-cluster", "approve unprotect", "approve validation", "assign-disk",
        "break-flap", "break-guest-crash", "break-guest-deaf", "break-guest-hang", "break-guest-service",
        "break-guest-slow", "break-isolate", "break-link", "break-migration-fails", "break-partition",
        "break-patch-fails", "break-power", "break-resource-fails", "break-slow-network", "break-start-fails",
        "break-storage-path", "break-volume", "break-witness", "bring-disk-online", "bring-online", "cancel-migration",
        "change-outside", "change-start-set", "clean-up", "clear-quarantine", "cluster-maintenance-off",
        "cluster-maintenance-on", "configure-machine", "confirm-off", "create-checkpoint", "create-machine",
        "create-role", "create-windows-report", "delete-checkpoint", "delete-machine", "delete-saved-state",
        "discard-machine", "end-storage-maintenance", "evacuate-volume", "evict", "fence", "force-quorum", "heal",
        "heal-all", "live-migrate", "live-migrate-best", "maintenance-off", "maintenance-on", "manage", "move-core",
        "move-disk", "move-disk-best", "move-machine", "move-machine-best", "move-role", "move-role-best",
        "move-storage", "node-maintenance-off", "node-maintenance-on", "pause", "pause-drain", "pause-machine",
        "quick-migrate", "quick-migrate-best", "redirect-off", "redirect-on", "refresh-configuration",
        "remove-affinity-rule", "remove-disk", "remove-machine", "remove-resource", "remove-role", "remove-share",
        "remove-start-set", "rename-checkpoint", "rename-cluster", "rename-role", "repair-disk", "repair-machine",
        "reset-machine", "reset-monitored", "restart-node", "resume", "resume-fail-back", "resume-machine", "save",
        "set-affinity-rule", "set-anti-affinity", "set-apart-always", "set-balancer", "set-clock", "set-cluster",
        "set-dependencies", "set-failover", "set-failures", "set-life", "set-machine", "set-migration-networks",
        "set-monitoring", "set-network", "set-offline-action", "set-policies", "set-possible-owners",
        "set-preferred-owners", "set-priority", "set-resource-failures", "set-site", "set-vote", "set-witness",
        "share-disk", "shut-down", "shut-down-forced", "shut-down-node", "simulate-failure", "start-cluster",
        "start-node", "start-node-to-join", "start-role", "start-storage-maintenance", "start-updating", "stop-cluster",
        "stop-machine", "stop-node", "stop-role", "take-disk-offline", "take-offline", "turn-off", "unmanage",
        "unshare-disk",
    },
    103: {
        "DELETE alert-addresses/{number}", "DELETE clusters/{cluster}/alert-silences/{silence}",
        "DELETE clusters/{cluster}/copy", "DELETE clusters/{cluster}/patching-schedule", "DELETE rights/{right}",
        "DELETE walls/{wall}", "DELETE walls/{wall}/screens/{screen}", "GET alert-addresses",
        "GET alert-addresses/{number}", "GET alert-rules", "GET quiet-hours", "GET rights", "GET rights/{right}",
        "GET walls", "GET walls/{wall}", "GET walls/{wall}/screens", "PATCH alert-addresses/{number}",
        "PATCH alert-rules/{rule}", "PATCH quiet-hours", "PATCH walls/{wall}", "POST alert-addresses",
        "POST alert-addresses/{number}/test", "POST clusters/{cluster}/alert-silences",
        "POST clusters/{cluster}/copy/reset", "POST clusters/{cluster}/housekeeping/{finding}/keep",
        "POST clusters/{cluster}/housekeeping/{finding}/list-again", "POST clusters/{cluster}/patching-schedule",
        "POST rights", "POST walls", "approve action-test", "approve patching-schedule", "break-backup",
        "break-backup-leftover", "break-drive", "break-endless-repair", "break-replication-link",
        "break-storage-maintenance-fails", "clone-machine", "pause-replication", "remove-answer-file",
        "resume-replication", "resynchronize-replication", "start-test-failover", "stop-test-failover",
    },
    106: {"restart-machine"},
    107: {"start-cluster on Pacemaker", "stop-cluster on Pacemaker"},
}  # fmt: skip
USE = {"open-screen", "restart-machine", "shut-down", "start-role"}
OPERATE_MACHINES = USE | {
    "apply-checkpoint", "cancel-migration", "clean-up", "configure-machine", "create-checkpoint", "live-migrate",
    "live-migrate-best", "manage", "move-machine", "move-machine-best", "move-storage", "pause-machine",
    "quick-migrate", "quick-migrate-best", "refresh-configuration", "rename-checkpoint", "repair-machine",
    "reset-monitored", "resume-machine", "save", "set-anti-affinity", "set-apart-always", "set-failover",
    "set-failures", "set-machine", "set-monitoring", "set-offline-action", "set-preferred-owners", "set-priority",
    "shut-down-forced", "stop-machine", "unmanage",
}  # fmt: skip
OPERATE = OPERATE_MACHINES | {
    "acknowledge", "bring-online", "delete-checkpoint", "delete-machine", "delete-saved-state",
    "end-storage-maintenance", "move-role", "move-role-best", "node-maintenance-off", "node-maintenance-on", "pause",
    "pause-drain", "remove-machine", "reset-machine", "restart-node", "resume", "resume-fail-back", "set-policies",
    "set-possible-owners", "set-resource-failures", "shut-down-node", "start-node", "start-storage-maintenance",
    "stop-node", "stop-role", "take-offline", "turn-off",
}  # fmt: skip
SETS = {"use": USE, "operate-machines": OPERATE_MACHINES, "operate": OPERATE}


def powers_in(release):
    return {name for added_in, names in POWERS.items() if added_in <= release for name in names}


def granted_in(release, action_set, chosen):
    if action_set == "chosen":
        names = OPERATE & {name + ending for name in chosen for ending in ("", "-best")}
    else:
        names = SETS.get(action_set, set()) & (powers_in(release) | {"open-screen", "acknowledge"})
    if "restart-node" in names and release > V1_2:
        names.add("silence-alerts")
    return names


def store(apps, schema_editor):
    for token in apps.get_model("clusters", "ApiToken").objects.all():
        token.powers = sorted(powers_in(token.release))
        token.save(update_fields=["powers"])
    for right in apps.get_model("clusters", "LimitedPermission").objects.all():
        right.granted = sorted(granted_in(right.release, right.action_set, right.actions))
        right.save(update_fields=["granted"])


class Migration(migrations.Migration):
    dependencies = [("clusters", "0117_limits_of_drains_data_4d244c52")]

    operations = [
        migrations.AddField("apitoken", "powers", models.JSONField(default=list, editable=False)),
        migrations.AddField("limitedpermission", "granted", models.JSONField(null=True, editable=False)),
        migrations.RunPython(store),
        migrations.RemoveField("apitoken", "release"),
        migrations.RemoveField("limitedpermission", "release"),
    ]
