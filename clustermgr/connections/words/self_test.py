"""The results of the self-test of a Windows cluster."""

from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext_lazy

from clusters.presenters.words.sentences import Sentences

RUN = {
    "self-test-unavailable": lazy("Only Windows clusters have a self-test."),
    "self-test-interrupted": lazy(
        "The console stopped several times during the self-test. Check its log and its memory, then start the "
        "test again."
    ),
    "self-test-error": lazy("The self-test ended with an internal error. The log of the console has the details."),
    "self-test-unreadable": lazy("Another version of the console ran this self-test. Start it again."),
}

CONNECTION = {
    "self-test-logon": lazy("%(method)s over %(transport)s works, without a JEA endpoint."),
    "self-test-logon-to-endpoint": lazy("%(method)s over %(transport)s works with the JEA endpoint %(endpoint)s."),
    "self-test-size": lazy(
        "Each node has an address. Nodes: %(count)s. Groups: %(groups)s. Virtual machines: %(machines)s."
    ),
    "self-test-members-missing": lazy(
        "Not tested, because the console has no address for them: %(names)s. Add these nodes on the Connection page."
    ),
    "self-test-cluster-not-read": lazy("No node could read the cluster. The results of the nodes name the causes."),
    "self-test-session": lazy("Opened in %(seconds)s."),
    "self-test-versions": lazy(
        "Windows Server %(version)s (build %(build)s), PowerShell %(powershell)s, version %(module)s of the console's "
        "module."
    ),
    "self-test-version-unknown": lazy(
        "The version of Windows could not be read. PowerShell has version %(powershell)s."
    ),
    "self-test-has-rights": lazy("Windows refused no read of %(user)s for lack of a right."),
    "self-test-lacks-rights": lazy(
        "%(user)s may not read everything. Install the JEA endpoint. Or grant the account access to the cluster and "
        "to root\\MSCluster in WMI, and add it to Hyper-V Administrators and Event Log Readers on this node."
    ),
    "self-test-endpoint-lacks-rights": lazy(
        "The JEA endpoint may not read everything. Add its gMSA to the group Administrators on this node."
    ),
}

READS = {
    "self-test-read": ngettext_lazy("%(count)s row in %(seconds)s.", "%(count)s rows in %(seconds)s.", "count"),
    "self-test-read-slow": ngettext_lazy(
        "%(count)s row in %(seconds)s. This is slow, so the console shows changes of this data late.",
        "%(count)s rows in %(seconds)s. This is slow, so the console shows changes of this data late.",
        "count",
    ),
    "self-test-incomplete": lazy("Read in %(seconds)s, but incomplete: %(tables)s. Windows says: %(reason)s"),
    "self-test-nothing-read": lazy("The reads that this test needs have failed."),
    "self-test-no-hyper-v": lazy("Hyper-V cannot be read. This cluster has no virtual machines, and does not need it."),
}

NOTIFICATIONS = {
    "self-test-subscribed": lazy("The first heartbeat of %(node)s arrived after %(seconds)s."),
    "self-test-subscription-ended": lazy("%(node)s ended the subscription without an error."),
    "self-test-no-subscription": lazy("Without a subscription, the console finds changes only by reading repeatedly."),
    "self-test-delivered": lazy("Notifications in %(seconds)s: %(count)s. About objects on other nodes: %(others)s."),
    "self-test-no-notification": lazy(
        "No notification arrived in %(seconds)s, and no change of a role was seen. So it is not known whether "
        "notifications arrive. Run the test again, and move an unimportant role to another node meanwhile."
    ),
    "self-test-changes-missed": ngettext_lazy(
        "%(count)s role changed without a notification. The console shows such changes only after minutes. Check "
        "the service Windows Management Instrumentation on the node.",
        "%(count)s roles changed without a notification. The console shows such changes only after minutes. Check "
        "the service Windows Management Instrumentation on the node.",
        "count",
    ),
}

MACHINES = {
    "self-test-no-machines": lazy("The cluster has no virtual machines."),
    "self-test-machine-list-absent": lazy(
        "This Windows does not list all virtual machines in root\\HyperVCluster\\v2. The console reads each "
        "node instead."
    ),
    "self-test-machines-missing": lazy(
        "Virtual machines that root\\HyperVCluster\\v2 does not list: %(missing)s of %(total)s. The console reads "
        "them from their nodes."
    ),
    "self-test-machines-unfilled": lazy(
        "root\\HyperVCluster\\v2 lists all virtual machines, but lacks values that their nodes have: %(columns)s. The "
        "console may show them as unknown."
    ),
    "self-test-machines-complete": lazy(
        "root\\HyperVCluster\\v2 lists all virtual machines (%(total)s). No value is missing in those that were "
        "compared with their nodes (%(compared)s)."
    ),
    "self-test-migration-status-missing": lazy(
        "The resources of virtual machines do not report their status. The console cannot show migrations in progress."
    ),
    "self-test-migration-seen": lazy("The cluster reported a virtual machine that was being moved, copied or merged."),
    "self-test-no-migration": lazy("The status can be read, but no migration was seen during the test."),
    "self-test-no-running-machine": lazy("No running virtual machine with a disk or an adapter was found here."),
    "self-test-tpm-found": lazy("TPMs whose certificates were found on their own node: %(found)s of %(total)s."),
    "self-test-counters-found": lazy("All disks and adapters of running virtual machines (%(total)s) have counters."),
    "self-test-processor-load-agrees": lazy(
        "Virtual machines use %(coarse)s %% of the node according to ProcessorLoad, and %(exact)s %% according to "
        "LoadPercentage."
    ),
    "self-test-processor-load-low": lazy(
        "Virtual machines use %(coarse)s %% of the node according to ProcessorLoad, and %(exact)s %% according to "
        "LoadPercentage. That is too little to compare the figures."
    ),
    "self-test-processor-load-differs": lazy(
        "Virtual machines use %(coarse)s %% of the node according to ProcessorLoad, and %(exact)s %% according to "
        "LoadPercentage. The figures should be close. Test again, because the load may have changed between them."
    ),
    "self-test-processor-load-missing": lazy(
        "Virtual machines use %(coarse)s %% of the node according to ProcessorLoad, and %(exact)s %% according to "
        "LoadPercentage. Without LoadPercentage, the console cannot find idle machines."
    ),
    "self-test-counters-missing": lazy(
        "Disks and adapters of running virtual machines with counters: %(found)s of %(total)s. The use of the others "
        "is unknown."
    ),
}

SENTENCES = Sentences({**RUN, **CONNECTION, **READS, **NOTIFICATIONS, **MACHINES})
