"""A valid request for each address that changes something, in an order in which all succeed, with its event.

In addresses and values, `{Model}` is the id of the newest row of that table, or its key if it has one.
"""

from typing import NamedTuple


class Act(NamedTuple):
    path: str
    event: str
    values: dict | None = None
    by: str = "root"
    method: str = "POST"


WINDOW = {"week": "last", "weekday": "sunday", "opens": "22:00", "closes": "04:00", "node_minutes": 60}
AMS, API = "/clusters/ams/", "/api/v1/clusters/ams/"
OPERATION, SETTING, RIGHTS = "operation-requested", "setting-changed", "rights-changed"
TOKEN = {"name": "ci", "scope": "read", "days": "9", "all_clusters": "yes"}
ADDRESS = {"service": "email", "url": "ops@example.org", "least_level": "2", "all_clusters": "on", "language": "en"}
RIGHT = {"who": "user-{User}", "role": "reader", "limit": "cluster", "cluster": "ams", "end": "never"}
RECEIVER = {"format": "json", "address": "127.0.0.1:1"}
WALL = {"name": "Room", "all_clusters": "on", "language": "en", "time_zone": "UTC", "inches": "55", "metres": "5"}
NIGHT = {"begins_at": "2090-07-01T22:00", "ends_at": "2090-07-02T02:00", "time_zone": "UTC"}
MACHINE = {"memory": "1", "cpus": "1", "source": "empty", "size": "1 GB", "priority": "2000", "offline_action": "1"}
NODE = {"cpus": "64", "memory": "512", "hardware": "R760", "version": "2025", "network": "net-1", "storage": "on"}
POWER_CUT = '{{"version": 1, "objects": {{"role/dc-02": {{"down": 4, "lost": 1}}}}}}'
TURN_OFF = {"typed": "DC-02", "reason": "hangs", "impact": POWER_CUT}
ASK = Act(f"{AMS}do/turn-off?kind=role&key=dc-02", "approval-requested", TURN_OFF)
REASON = {"reason": "A reason."}

ON_CLUSTERS = [
    Act(f"{AMS}do/set-priority?kind=role&key=dc-02", OPERATION, {"priority": "1000"}),
    Act(f"{AMS}undo/{{Operation}}", OPERATION),
    Act(f"{AMS}again/{{failed}}", OPERATION),
    Act(f"{AMS}cancel/{{open}}", "cancel-requested"),
    Act(f"{AMS}properties/?kind=role", OPERATION, {"key": "dc-02", "failback": "on", "seen-failback": "off"}),
    Act(f"{AMS}machines/new/", OPERATION, {"name": "WEB-77", **MACHINE}),
    Act(f"{AMS}add-node/", OPERATION, {"server": "AMS-HV09", **NODE}),
    Act(
        f"{AMS}new-role/",
        OPERATION,
        {"role_type": "generic-service", "new_role": "Spool", "service": "Spooler", "priority": "3000"},
    ),
    Act(f"{AMS}protections/on/?kind=role&key=dev-03", "protection-changed", REASON),
    Act(f"{AMS}protections/off/?kind=role&key=dev-03", "protection-changed", REASON),
    Act(f"{AMS}incidents/{{incident}}/acknowledge/", "incident-acknowledged"),
    Act(f"{AMS}incidents/acknowledge/?new={{incident}}", "incident-acknowledged"),
    Act(f"{AMS}reset-events/", OPERATION),
    Act(f"{AMS}patching/", "run-started", {"node": "ams-hv01", "how": "restart"}),
    Act(f"{AMS}patching/{{PatchingRun}}/decide/?decision=end&node=", "run-ended"),
    Act(f"{AMS}patching/", "schedule-changed", {"node": "ams-hv01", "how": "restart", "delay": "schedule", **WINDOW}),
    Act(f"{AMS}patching/schedule/{{PatchingSchedule}}/?decision=stop", "schedule-changed"),
    Act(f"{AMS}validation/", "run-started", {"test": "disk-failover", "disk": "csv-01"}),
    Act(f"{AMS}validation/{{ValidationRun}}/cancel/", "run-decided"),
    Act(f"{AMS}rehearsals/start/", "run-started"),
    Act(f"{AMS}rehearsals/{{DrillRun}}/cancel/", "run-decided"),
    Act(f"{AMS}rehearsals/nights/", SETTING, {"hour": "2"}),
    Act(f"{AMS}logs/", OPERATION, {"minutes": "60"}),
    Act(f"{AMS}logs/cancel/", "cancel-requested", {"download": "{download}"}),
    Act(f"{AMS}copy/", "cluster-copied", {"name": "Trial"}),
    Act("/clusters/trial/copy/reset/", "cluster-changed"),
    Act("/clusters/trial/connection/remove/", "cluster-changed"),
    Act(f"{AMS}connection/tests/", "check-requested"),
    Act(f"{AMS}connection/name/", "cluster-changed", {"name": "Other"}),
    Act(f"{AMS}connection/time-zone/", "cluster-changed", {"time_zone": "Asia/Tokyo"}),
    Act(f"{AMS}connection/switch/", "cluster-changed", {"enabled": "no"}),
]

ON_THE_CONSOLE = [
    Act("/access/give/", RIGHTS, RIGHT),
    Act("/access/groups/new/", RIGHTS, {"name": "Desk", "reader": "1"}),
    Act("/access/rights/person/{Grant}/", RIGHTS, {**RIGHT, "role": "operate"}),
    Act("/access/rights/person/{Grant}/remove/", RIGHTS),
    Act("/access/view-as/", "viewed-as", {"person": "bob"}),
    Act("/access/view-as/stop/", "viewed-as"),
    Act("/access/audit/check/", "check-requested"),
    Act("/access/audit/receivers/add/", SETTING, {"name": "siem", **RECEIVER}),
    Act("/access/audit/receivers/{AuditReceiver}/send/", "delivery-requested"),
    Act("/access/audit/receivers/{AuditReceiver}/", SETTING, {"remove": "1"}),
    Act("/alerts/addresses/add/", SETTING, {"name": "Team", **ADDRESS}),
    Act("/alerts/addresses/{AlertAddress}/", SETTING, {"name": "Night", **ADDRESS}),
    Act("/alerts/addresses/{AlertAddress}/test/", "delivery-requested"),
    Act(
        "/alerts/quiet-hours/",
        SETTING,
        {"enabled": "on", "begins": "22:00", "ends": "07:00", "time_zone": "UTC", "critical_passes": "no"},
    ),
    Act("/alerts/silences/", SETTING, {"place": "ams/ams-hv01", **NIGHT, **REASON}),
    Act("/walls/save/", SETTING, WALL),
    Act("/walls/delete/?wall=room", SETTING),
    Act("/tokens/new/", "token-changed", TOKEN),
    Act("/tokens/{ApiToken}/renew/", "token-changed", {**TOKEN, "name": "renewed"}),
    Act("/tokens/{ApiToken}/end/", "token-changed"),
    Act("/tokens/programs/new/", "account-changed", {"name": "pipeline", "cluster-ams": "1"}),
    Act("/tokens/programs/{Program}/", RIGHTS, {"name": "pipeline", "cluster-ams": "2"}),
    Act("/tokens/programs/{Program}/token/", "token-changed", TOKEN),
    Act("/tokens/programs/{Program}/delete/", "account-changed"),
    Act("/access/sign-in/second-factor/", SETTING, {"required_for": "superusers"}),
    Act("/accounts/logout/", "signed-out", by="alice"),
]

WITH_APPROVAL = [
    Act("/access/requests/levels/", SETTING, {"level": "destroys"}),
    Act("/access/requests/levels/ams/", SETTING, {"level": "interrupts"}),
    ASK,
    Act("/access/requests/{Approval}/reject", "approval-rejected", REASON, "alice"),
    ASK,
    Act("/access/requests/{Approval}/withdraw", "approval-withdrawn"),
    ASK,
    Act(f"{API}approvals/{{Approval}}/reject", "approval-rejected", REASON, "alice"),
    ASK,
    Act(f"{API}approvals/{{Approval}}/withdraw", "approval-withdrawn"),
    ASK,
    Act("/access/requests/{Approval}/approve", "approval-given", by="alice"),
    ASK,
    Act(f"{API}approvals/{{Approval}}/approve", "approval-given", by="alice"),
    ASK,
    Act("/access/requests/{Approval}/emergency", "approval-skipped", REASON),
]

IN_THE_API = [
    Act(f"{API}actions/set-priority", OPERATION, {"objects": ["dc-02"], "priority": 1000}),
    Act(f"{API}operations/{{Operation}}/undo", OPERATION),
    Act(f"{API}operations/{{failed}}/repeat", OPERATION),
    Act(f"{API}operations/{{open}}/cancel", "cancel-requested"),
    Act(f"{API}roles", OPERATION, {"name": "Spool", "type": "generic-service", "runs": "Spooler"}),
    Act(f"{API}nodes", OPERATION, {"name": "AMS-HV09"}),
    Act(f"{API}machines", OPERATION, {"name": "WEB-77"}),
    Act(f"{API}machines/DC-02/settings", OPERATION, {"notes": "new"}, method="PATCH"),
    Act(f"{API}networks/net-1/settings", OPERATION, {"name": "Backbone"}, method="PATCH"),
    Act(f"{API}quorum", OPERATION, {"witness": "none"}, method="PATCH"),
    Act(f"{API}incidents/{{incident}}/acknowledge", "incident-acknowledged"),
    Act(f"{API}incidents/acknowledge#{{incident}}", "incident-acknowledged"),
    Act(f"{API}protections/on", "protection-changed", {"kind": "vm", "object": "dev-03"}),
    Act(f"{API}protections/off", "protection-changed", {"kind": "vm", "object": "dev-03"}),
    Act(f"{API}recent-events/reset", OPERATION),
    Act(f"{API}patching", "run-started", {"nodes": ["AMS-HV01"]}),
    Act(f"{API}patching/{{PatchingRun}}/end", "run-ended"),
    Act(f"{API}patching-schedule", "schedule-changed", {"method": "restart", **WINDOW}),
    Act(f"{API}patching-schedule", "schedule-changed", method="DELETE"),
    Act(f"{API}validations", "run-started", {"tests": ["Nodes"]}),
    Act(f"{API}validations/{{ValidationRun}}/cancel", "run-ended"),
    Act(f"{API}rehearsals", "run-started"),
    Act(f"{API}rehearsals/{{DrillRun}}/cancel", "run-decided"),
    Act(f"{AMS}logs/", OPERATION, {"minutes": "60"}),
    Act(f"{API}logs/latest/cancel", "cancel-requested"),
    Act(f"{API}copies", "cluster-copied", {"name": "Trial"}),
    Act("/api/v1/clusters/trial/copy/reset", "cluster-changed"),
    Act("/api/v1/clusters/trial/copy", "cluster-changed", method="DELETE"),
    Act(f"{API}alert-silences", SETTING, {"minutes": 90}, "alice"),
    Act(f"{API}alert-silences/{{Silence}}", SETTING, by="alice", method="DELETE"),
    Act("/api/v1/alert-addresses", SETTING, {"name": "Team", "service": "email", "address": "ops@example.org"}),
    Act("/api/v1/alert-addresses/{AlertAddress}", SETTING, {"name": "Night"}, method="PATCH"),
    Act("/api/v1/alert-addresses/{AlertAddress}/test", "delivery-requested"),
    Act("/api/v1/alert-addresses/{AlertAddress}", SETTING, method="DELETE"),
    Act("/api/v1/alert-rules/node-down", SETTING, {"cluster": "ams", "enabled": False}, method="PATCH"),
    Act("/api/v1/quiet-hours", SETTING, {"enabled": True}, method="PATCH"),
    Act("/api/v1/walls", SETTING, {"name": "Room"}),
    Act("/api/v1/walls/room", SETTING, {"masked": True}, method="PATCH"),
    Act("/api/v1/walls/room", SETTING, method="DELETE"),
    Act("/api/v1/rights", RIGHTS, {"account": "charlie", "role": "reader", "cluster": "ams"}),
    Act("/api/v1/rights/person-{Grant}", RIGHTS, method="DELETE"),
    Act("/api/v1/silences", SETTING, {"cluster": "ams", "minutes": 90}),
    Act("/api/v1/silences/{Silence}", SETTING, method="DELETE"),
]

STORIES = {"clusters": ON_CLUSTERS, "console": ON_THE_CONSOLE, "approval": WITH_APPROVAL, "api": IN_THE_API}

IN_OWN_TESTS = {
    "alerts/delivery/test_page.py": "alert-rules alert-retry",
    "connections/pacemaker/test_connection_page.py": "add-step connection-change",
    "connections/pacemaker/test_former_nodes.py": "connection-former-node",
    "connections/pacemaker/test_migration_transport.py": "connection-migration-transport",
    "connections/pacemaker/test_self_test.py": "connection-self-test-switch",
    "connections/windows/test_action_test.py": "connection-self-test-actions",
    "connections/pacemaker/test_patch_command.py": "connection-patch-command",
    "connections/windows/test_consent.py": "connection-delegation",
    "rehearsals/copies/test_cluster_files.py": "add-file",
    "accounts/factors/test_codes.py": "login factor factors factors-app factors-recovery factors-remove",
    "accounts/factors/test_entrance.py": "factors-passkey all-sessions-end",
    "accounts/factors/test_passkeys.py": "factor-passkey login-passkey confirm-passkey",
    "accounts/openid/test_renewal.py": "openid-sign-out",
    "accounts/openid/test_settings_pages.py": "openid-add openid-provider openid-delete openid-link",
    "rehearsals/recordings/conftest.py": "recording recording-switch",
    "accounts/pages/test_access_rights.py": "mapped-groups mapped-group mapped-group-remove",
    "accounts/pages/test_directory_settings.py": "directory directory-remove",
    "rehearsals/pages/test_rehearsals.py": "rehearsals-accept",
    "clusters/pages/configuration/test_network_settings.py": "network-settings",
    "clusters/pages/configuration/test_new_disks.py": "add-disk",
    "housekeeping/test_keeping.py": "housekeeping-keep keep_finding list_finding_again",
    "walls/api/test_walls.py": "revoke_wall_screen",
    "walls/pages/test_pairing.py": "walls-approve walls-revoke",
    "accounts/pages/test_proxy_sign_in.py": "proxy-sign-in",
    "clusters/pages/configuration/test_quorum_page.py": "quorum",
    "accounts/pages/test_sessions.py": "sessions-end password_change",
}
"""Addresses that need more than the sample cluster, by the tests that use them. `unrecorded.py` demands the entries."""

WITHOUT_ACT = """
    new-machine-summary new-role-summary properties-changes
    network-changes quorum-changes add-node-checks command
    properties-command forecast lost inquiry-again approval-forecast wait_for_operations walls-find add screen
    machine-screen-ticket openid-sign-in openid-confirm openid-test columns view query-save query-delete set_language
    first-steps approval-command new-role-command add-node-command quorum-command network-settings-command
    add-disk-command acknowledge-command protect-command unprotect-command patching-command validation-command
    logs-command copy-command keep-command alert-address-add-command alert-address-command alert-rules-command
    alert-quiet-hours-command alert-silences-command walls-save-command access-give-command access-remove-command
    walls-delete-command walls-revoke-command reset-copy-command delete-copy-command rehearsals-start-command
    undo-command again-command read-sizes
""".split()
"""Previews, first steps and personal preferences. `unrecorded.py` fails if one of them changes anything else."""
