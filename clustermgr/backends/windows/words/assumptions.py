"""The table of what the console assumes about Windows without proof.

The self-test and tests/winlab/README.md are written from it. The lab has a switch with the name of each entry.
"""

from dataclasses import dataclass

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences


@dataclass(frozen=True, slots=True)
class Assumption:
    claim: Promise
    if_false: Promise
    remedy: Promise
    confirmed_by: str = ""  # the code of a passed result of the self-test
    refuted_by: tuple[str, ...] = ()  # codes of its results, and checks that warn or fail
    why_no_switch: str = ""


CHECK_RIGHTS = lazy("Check the rights of the account.")
REPORT = lazy("Report this, with the recording of the self-test.")
NO_REMEDY = lazy("You need not do anything.")
USE_MANAGER = lazy("Use Failover Cluster Manager for this.")
INSTALL_AGAIN = lazy("Install the current JEA endpoint, or connect without it.")

ASSUMPTIONS = {
    "second-hop": Assumption(
        lazy("Migrations need no second hop."),
        lazy("Live migration fails; quick migration still works."),
        lazy("Use a JEA endpoint with a gMSA, or switch on delegation."),
    ),
    "subscription": Assumption(
        lazy("The account may subscribe to changes."),
        lazy("The console reads every 3 seconds."),
        CHECK_RIGHTS,
        confirmed_by="self-test-subscribed",
        refuted_by=("subscription",),
    ),
    "notifications": Assumption(
        lazy("Notifications arrive from all nodes."),
        lazy("One change of state appears about 5 seconds late. Then the console reads every 3 seconds."),
        REPORT,
        refuted_by=("delivery",),
    ),
    "prompt-start": Assumption(
        lazy("Actions begin within 5 seconds."),
        lazy("The console waits 2 minutes; then the result is unknown."),
        lazy("Check the object before you try again."),
    ),
    "error-codes": Assumption(
        lazy("Refusals contain a Win32 code."),
        lazy("The console recognizes or shows their text."),
        NO_REMEDY,
    ),
    "stored-settings": Assumption(
        lazy("Windows stores priority and failback hours."),
        lazy("The change fails, and names the setting."),
        USE_MANAGER,
    ),
    "volume-state": Assumption(
        lazy("Only read-only accounts are refused the state of volumes."),
        lazy("The console refuses actions."),
        lazy("Override this on the Connection page."),
    ),
    "logons": Assumption(
        lazy("Nodes accept the right password, also while starting."),
        lazy("The console uses other nodes, and retries slowly."),
        lazy("Check Netlogon and the NTLM policy on the node."),
    ),
    "endpoint": Assumption(
        lazy("The JEA endpoint accepts the account."),
        lazy("Connecting fails with the cause."),
        INSTALL_AGAIN,
        confirmed_by="self-test-logon-to-endpoint",
        refuted_by=("windows-endpoint-missing",),
    ),
    "file-system": Assumption(
        lazy("Cmdlets in the JEA endpoint can resolve paths."),
        lazy("Functions of the JEA endpoint call them."),
        INSTALL_AGAIN,
    ),
    "full-language": Assumption(
        lazy("PowerShell runs in full language mode."),
        lazy("Connecting fails with the cause."),
        lazy("Sign the JEA endpoint, and allow the signer in App Control."),
        confirmed_by="self-test-versions",
        refuted_by=("windows-language-constrained",),
    ),
    "quotas": Assumption(
        lazy("WinRM allows enough sessions."),
        lazy("The console names the quota."),
        lazy("Raise that quota on the node."),
        refuted_by=("windows-too-many-sessions", "windows-too-many-sessions-of-endpoint"),
    ),
    "idle-sessions": Assumption(
        lazy("Nodes keep idle sessions."),
        lazy("The console opens new ones."),
        NO_REMEDY,
    ),
    "namespaces": Assumption(
        lazy("The documented rights suffice."),
        lazy("The console names the missing data and right."),
        CHECK_RIGHTS,
        confirmed_by="self-test-has-rights",
        refuted_by=("rights",),
    ),
    "fast-reads": Assumption(
        lazy("Reads take a few seconds."),
        lazy("Changes appear that much later."),
        lazy("Check the load of the node."),
        confirmed_by="self-test-read",
        refuted_by=("self-test-read-slow",),
    ),
    "machine-list": Assumption(
        lazy("One node lists all machines."),
        lazy("The console asks each node."),
        lazy("Give each node an address."),
        confirmed_by="self-test-machines-complete",
        refuted_by=("machine-list", "self-test-machine-list-absent"),
    ),
    "summaries": Assumption(
        lazy("WMI returns summaries of machines."),
        lazy("The console uses Get-VM."),
        INSTALL_AGAIN,
    ),
    "machine-rows": Assumption(
        lazy("Hyper-V reports its machines."),
        lazy("The console warns, and uses the cluster's states."),
        CHECK_RIGHTS,
        confirmed_by="self-test-machines-complete",
    ),
    "event-ids": Assumption(
        lazy("Events have the published IDs."),
        lazy("Changes lack their causes."),
        REPORT,
    ),
    "migration-status": Assumption(
        lazy("Resources report live migrations, as Failover Cluster Manager also expects."),
        lazy("No progress appears. Long queues can make results unknown."),
        REPORT,
        confirmed_by="self-test-migration-seen",
        refuted_by=("migration-status",),
    ),
    "uptime": Assumption(
        lazy("Uptime continues through a migration."),
        lazy("Events confirm the migration; otherwise its result is unknown."),
        lazy("Check the uptime inside the guest."),
    ),
    "backup-status": Assumption(
        lazy("Machines report backups, and stay during a drain."),
        lazy("Drains also wait for young recovery checkpoints."),
        lazy("Drain outside backup hours."),
    ),
    "checkpoint-types": Assumption(
        lazy("Production checkpoints have the type Standard."),
        lazy("They count as backups."),
        REPORT,
    ),
    "counters": Assumption(
        lazy("Counters are named after disks and adapters."),
        lazy("Storage and network use are unknown."),
        REPORT,
        confirmed_by="self-test-counters-found",
        refuted_by=("counters",),
    ),
    "processor-load": Assumption(
        lazy("ProcessorLoad is a share of the node, and LoadPercentage of one processor."),
        lazy("Processor use is wrong, and busy machines can seem idle."),
        REPORT,
        confirmed_by="self-test-processor-load-agrees",
        refuted_by=("self-test-processor-load-differs",),
    ),
    "tpm": Assumption(
        lazy("The certificates of TPMs are readable."),
        lazy("Verdicts on those machines are unknown."),
        REPORT,
        confirmed_by="self-test-tpm-found",
        refuted_by=("tpm",),
    ),
    "memory-demand": Assumption(
        lazy("Running machines report their memory demand."),
        lazy("Their demand is unknown."),
        lazy("Install the current JEA endpoint, and use dynamic memory."),
    ),
    "listed-volumes": Assumption(
        lazy("Shared volumes are listed as resources."),
        lazy("The console reads them separately."),
        NO_REMEDY,
    ),
    "newer-columns": Assumption(
        lazy("Newer versions report drain errors and failback."),
        lazy("The console follows the roles."),
        NO_REMEDY,
    ),
    "language": Assumption(
        lazy("Windows is in English."),
        lazy("The console uses numbers and types."),
        NO_REMEDY,
    ),
    "role-names": Assumption(
        lazy("Virtual Machine Manager is not used."),
        lazy("The console accepts its names, and keeps its mark."),
        NO_REMEDY,
    ),
    "domain": Assumption(
        lazy("Nodes belong to a domain."),
        lazy("The connection tests warn."),
        lazy("Use the same local account on each node."),
    ),
    "edition": Assumption(
        lazy("Nodes do not run Azure Local."),
        lazy("The console refuses patching."),
        lazy("Use the updates of Azure Local."),
    ),
    "pool-rights": Assumption(
        lazy("The account sees storage pools."),
        lazy("Their health is unknown; patching waits."),
        CHECK_RIGHTS,
        confirmed_by="self-test-pools-linked",
        refuted_by=("windows-pool-not-listed",),
    ),
    "pool-statuses": Assumption(
        lazy("Storage statuses have the published numbers."),
        lazy("Words work too. Other numbers stop patching."),
        REPORT,
        refuted_by=("self-test-pool-status-unknown",),
    ),
    "pool-links": Assumption(
        lazy("Pool disks name their nodes and resources."),
        lazy("Volumes are matched by name; verdicts are unknown."),
        REPORT,
        confirmed_by="self-test-pools-linked",
        refuted_by=("self-test-pools-unlinked",),
    ),
    "pool-groups": Assumption(
        lazy("WMI lists the groups of storage pools."),
        lazy("The console uses the resource of the pool."),
        NO_REMEDY,
    ),
    "storage-maintenance": Assumption(
        lazy("Storage maintenance mode works remotely."),
        lazy("Patching stops before the restart."),
        lazy("Install the updates on the node itself."),
        refuted_by=("self-test-scale-units-fail", "self-test-scale-units-missing"),
    ),
    "drain-in-2025": Assumption(
        lazy("As in 2022, a drain in 2025 starts storage maintenance mode."),
        lazy("Nodes restart without it; storage can stall."),
        lazy("Install the updates on the node itself."),
        why_no_switch="needs Windows",
    ),
    "adding-roles": Assumption(
        lazy("Adding a role needs no second hop."),
        lazy("Only that request fails."),
        lazy("Use delegation, or give the JEA endpoint a gMSA."),
        why_no_switch="needs Windows",
    ),
    "starting-nodes": Assumption(
        lazy("Start-ClusterNode needs no second hop."),
        lazy("Forcing quorum, starting to join and clearing a quarantine fail. The Cluster service stays stopped."),
        lazy("Run the command that the failure names on the node itself."),
    ),
    "guest-services": Assumption(
        lazy("A node can ask a guest for its monitored services, although that is a second hop."),
        lazy("The Services inside tab names the requirements."),
        lazy("Use delegation, or give the JEA endpoint a gMSA."),
        why_no_switch="needs Windows",
    ),
    "free-memory": Assumption(
        lazy("The memory balancer reports what machines can still get."),
        lazy("Verdicts on nearly full nodes are unknown or wrong."),
        REPORT,
        why_no_switch="needs Windows",
    ),
    "disk-conversion": Assumption(
        lazy("Convert-VHD copies disks with checkpoints."),
        lazy("Such clones fail, and are removed."),
        lazy("Export and import in Hyper-V Manager."),
    ),
    "disk-stamps": Assumption(
        lazy("Only writing changes a disk's time or header, and always does."),
        lazy("Clones fail, or miss a short start."),
        lazy("Export and import in Hyper-V Manager."),
        why_no_switch="needs Windows",
    ),
    "replica-times": Assumption(
        lazy("Both sides report the last copy."),
        lazy("Its age is unknown."),
        REPORT,
        confirmed_by="self-test-replication-complete",
        refuted_by=("self-test-replication-incomplete",),
    ),
    "replica-actions": Assumption(
        lazy("Replication actions work remotely."), lazy("Only that request fails."), USE_MANAGER
    ),
    "test-roles": Assumption(
        lazy("Test machines become roles."), lazy("Drains are refused during tests."), lazy("Stop the test failover.")
    ),
    "test-links": Assumption(
        lazy("Tests survive when both machines move."),
        lazy("The drain reports the lost test."),
        lazy("Delete the test machine."),
    ),
    "update-task": Assumption(
        lazy("The update task starts remotely."),
        lazy("Patching fails with Windows' error."),
        lazy("Install the updates on the node itself."),
    ),
    "lasting-pause": Assumption(
        lazy("Nodes stay paused after a restart."),
        lazy("Patching stops before the next round."),
        lazy("Drain the node, and patch it again."),
    ),
    "updating": Assumption(
        lazy("Cluster-Aware Updating answers remotely."),
        lazy("Each patching run pauses once."),
        lazy("Check that no updates are being installed, then continue."),
    ),
    "reports": Assumption(
        lazy("VM consoles, logs and validation work remotely."),
        lazy("Only that request fails."),
        USE_MANAGER,
    ),
    "kerberos": Assumption(
        lazy("Kerberos works with Active Directory."),
        lazy("Connecting fails with the cause."),
        lazy("Use a JEA endpoint with a gMSA, or NTLM."),
        why_no_switch="needs a domain controller",
    ),
    "answer-files": Assumption(
        lazy("Guests read answer files; Hyper-V releases ejected media."),
        lazy("Windows asks on its screen; the removal fails."),
        lazy("Answer on the screen; delete the file manually."),
        why_no_switch="needs Windows",
    ),
    "shutdown-events": Assumption(
        lazy("Boots, shutdowns and service failures are logged as published. An isolated node logs event 1135."),
        lazy("Why a node failed is not known."),
        lazy("Read the System log of the node."),
        why_no_switch="needs Windows",
    ),
    "scripts": Assumption(
        lazy("Scripts and signatures work in PowerShell 5.1."),
        lazy("Calls fail with Windows' error."),
        REPORT,
        why_no_switch="needs Windows",
    ),
    "meanings": Assumption(
        lazy("Numbers and orders mean what is published."),
        lazy("Details can be wrong, unnoticed."),
        lazy("Compare the details with Failover Cluster Manager."),
        why_no_switch="such replies look correct",
    ),
}


def _claim(name: str) -> str:
    return str(ASSUMPTIONS[name].claim) if name in ASSUMPTIONS else name


def _otherwise(name: str) -> str:
    """A stored result can name an assumption that the table no longer has."""
    found = ASSUMPTIONS.get(name)
    return f"{found.if_false} {found.remedy}" if found else ""


SENTENCES = Sentences(
    {
        "assumption": lazy("Assumed: %(claim)s"),
        "assumption-confirmed": lazy("The replies of this cluster confirm this."),
        "assumption-false": lazy("Not true on this cluster. %(otherwise)s"),
        "assumption-open": lazy("If this is not true: %(otherwise)s"),
    },
    {
        ("assumption", "claim"): _claim,
        ("assumption-false", "otherwise"): _otherwise,
        ("assumption-open", "otherwise"): _otherwise,
    },
)
