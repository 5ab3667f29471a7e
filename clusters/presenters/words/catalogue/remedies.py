"""What settles each fact that a verdict can lack."""

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.placement.role_needs import NOT_UNDERSTOOD
from clusters.domain.verdicts.pools import UNREAD_POOL

CHECK_CONNECTION = lazy("If this lasts, look for the cause on the Connection page.")
WAIT_FOR_NODE = lazy("Wait until the node has returned, or is down.")
ASK_LATER = lazy("Ask again when that has ended.")

REMEDIES = {
    "state-is-outdated verdict-never-observed verdict-quorum-unknown memory-may-not-suffice": CHECK_CONNECTION,
    "verdict-volume-users-unknown verdict-other-machines-unknown windows-owners-not-read": CHECK_CONNECTION,
    "volume-access-unknown hypervisor-unconfirmed verdict-pool-copies-unknown": CHECK_CONNECTION,
    " ".join(UNREAD_POOL): CHECK_CONNECTION,
    "verdict-quorum-changes verdict-updating-runs migration-target-unknown node-shutting-down": ASK_LATER,
    "fits-only-if-early": lazy("Give large roles a higher priority, or free some memory."),
    "start-order-decides": lazy("Free some memory."),
    "partner-has-other-nodes": lazy("Give both the same possible owners."),
    "host-may-need-memory": lazy("It has not reported how much it needs. Free some memory."),
    "failed-role-may-not-start": lazy("Start the role, or take it offline."),
    "last-migration-fails": lazy("Correct that, or first move the machine in another way."),
    "nodes-without-common-network": lazy("Repair their networks."),
    "disk-paths-unknown verdict-witness-path-unknown": lazy("Repair the paths."),
    "volume-path-hidden": lazy("End the redirected access, so that Windows reports the paths again."),
    "verdict-role-pending": lazy("Ask again when that has ended. If a guest hangs, turn it off."),
    "verdict-fault-not-judged": lazy("The forecast shows its effects."),
    "verdict-witness-unknown": lazy("Check the witness on the Quorum page."),
    "verdict-node-unknown verdict-role-state-unknown verdict-room-of-isolated-node": WAIT_FOR_NODE,
    "node-unreachable-for-nodes": WAIT_FOR_NODE,
    "node-unclean node-unclean-online": lazy("Ask again after the fencing."),
    "node-fencing-unknown": lazy("Name the node in pcmk_host_list or pcmk_host_map of its fencing device."),
    "node-fencing-device-failed": lazy("Repair the device, and clean up its failures."),
    " ".join((*NOT_UNDERSTOOD, "capacity-may-not-suffice")): lazy("A forecast or a rehearsal asks the scheduler."),
    "verdict-memory-ignored": lazy("Give nodes and machines a utilization, and set placement-strategy."),
    "mirror-disconnected mirror-behind": lazy("Check the copies with drbdadm status."),
    "mirror-unreported": lazy("Let the agent of DRBD use its default promotion scores."),
    "recording-incomplete": lazy("Record the cluster again, with all nodes running."),
    "no-such-node": lazy("Check the name of the node."),
}
