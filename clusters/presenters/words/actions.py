"""Texts of actions, their questions and choices, and of operations. `vms` adds its own."""

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import pgettext_lazy

from clusters.domain.requests.operation_names import shown_name
from clusters.domain.values.tables import Table
from clusters.presenters.words import role_actions
from clusters.presenters.words.action_texts import ActionText, ChoiceText, QuestionText

ACTIONS: Table[str, ActionText] = Table(
    {
        "pause-drain": ActionText(lazy("Pause, drain roles"), lazy("Drain %(what)s")),
        "pause": ActionText(lazy("Pause, do not drain roles"), lazy("Pause %(what)s without draining")),
        "resume-fail-back": ActionText(lazy("Resume, fail roles back"), lazy("Resume %(what)s and fail roles back")),
        "resume": ActionText(lazy("Resume, do not fail roles back"), lazy("Resume %(what)s")),
        "start-node": ActionText(lazy("Start Cluster service"), lazy("Start the Cluster service of %(what)s")),
        "start-node-to-join": ActionText(
            lazy("Start Cluster service without forming a cluster"),
            lazy("Start the Cluster service of %(what)s without forming a cluster"),
        ),
        "stop-node": ActionText(lazy("Stop Cluster service"), lazy("Stop the Cluster service of %(what)s")),
        "set-vote": ActionText(lazy("Change the vote"), lazy("Change the vote of %(what)s")),
        "shut-down-node": ActionText(lazy("Shut down the node"), lazy("Shut down %(what)s")),
        "restart-node": ActionText(lazy("Restart the node"), lazy("Restart %(what)s")),
        "force-quorum": ActionText(lazy("Start with forced quorum"), lazy("Start %(what)s with forced quorum")),
        "start-storage-maintenance": ActionText(
            lazy("Start storage maintenance mode"), lazy("Start storage maintenance mode of %(what)s")
        ),
        "end-storage-maintenance": ActionText(
            lazy("End storage maintenance mode"), lazy("End storage maintenance mode of %(what)s")
        ),
        "clear-quarantine": ActionText(lazy("Clear the quarantine"), lazy("Clear the quarantine of %(what)s")),
        "evict": ActionText(lazy("Evict"), lazy("Evict %(what)s")),
        "node-maintenance-on": ActionText(
            lazy("Turn on maintenance mode"), lazy("Turn on maintenance mode for %(what)s")
        ),
        "node-maintenance-off": ActionText(
            lazy("Turn off maintenance mode"), lazy("Turn off maintenance mode for %(what)s")
        ),
        "cluster-maintenance-on": ActionText(
            lazy("Turn on maintenance mode for the cluster"), lazy("Turn on maintenance mode for %(what)s")
        ),
        "cluster-maintenance-off": ActionText(
            lazy("Turn off maintenance mode for the cluster"), lazy("Turn off maintenance mode for %(what)s")
        ),
        "start-updating": ActionText(lazy("Start the cluster's own updating"), lazy("Start Cluster-Aware Updating")),
        "unmanage": ActionText(lazy("Unmanage"), lazy("Unmanage %(what)s")),
        "manage": ActionText(lazy("Manage"), lazy("Manage %(what)s")),
        "fence": ActionText(lazy("Fence"), lazy("Fence %(what)s")),
        "confirm-off": ActionText(lazy("Confirm that the node is off"), lazy("Confirm that %(what)s is off")),
        "clean-up": ActionText(lazy("Clean up failures"), lazy("Clean up the failures of %(what)s")),
        "start-role": ActionText(lazy("Start"), lazy("Start %(what)s")),
        "stop-role": ActionText(lazy("Stop role"), lazy("Stop %(what)s")),
        "move-role-best": ActionText(lazy("Move to the best node"), lazy("Move %(what)s to the best possible node")),
        "move-role": ActionText(lazy("Move"), lazy("Move %(what)s")),
        "set-priority": ActionText(lazy("Change startup priority"), lazy("Change the startup priority of %(what)s")),
        "set-preferred-owners": ActionText(lazy("Preferred owners"), lazy("Change the preferred owners of %(what)s")),
        "set-failover": ActionText(lazy("Failover and failback"), lazy("Change failover and failback of %(what)s")),
        "set-anti-affinity": ActionText(lazy("Anti-affinity"), lazy("Change the anti-affinity of %(what)s")),
        "set-apart-always": ActionText(
            lazy("Enforced anti-affinity"), lazy("Change the enforced anti-affinity of %(what)s")
        ),
        "set-failures": ActionText(lazy("Failures"), lazy("Change the response to failures of %(what)s")),
        "set-resource-failures": ActionText(lazy("Failures"), lazy("Change the response to failures of %(what)s")),
        "bring-online": ActionText(lazy("Bring online"), lazy("Bring %(what)s online")),
        "take-offline": ActionText(lazy("Take offline"), lazy("Take %(what)s offline")),
        "set-possible-owners": ActionText(lazy("Possible owners"), lazy("Change the possible owners of %(what)s")),
        "set-policies": ActionText(lazy("Policies"), lazy("Change the policies of %(what)s")),
        "simulate-failure": ActionText(lazy("Simulate failure"), lazy("Simulate a failure of %(what)s")),
        "share-disk": ActionText(lazy("Add to Cluster Shared Volumes"), lazy("Add %(what)s to Cluster Shared Volumes")),
        "unshare-disk": ActionText(
            lazy("Remove from Cluster Shared Volumes"), lazy("Remove %(what)s from Cluster Shared Volumes")
        ),
        "move-disk-best": ActionText(lazy("Move to the best node"), lazy("Move %(what)s to the best possible node")),
        "move-disk": ActionText(lazy("Move"), lazy("Move %(what)s")),
        "maintenance-on": ActionText(lazy("Turn on maintenance mode"), lazy("Turn on maintenance mode for %(what)s")),
        "maintenance-off": ActionText(
            lazy("Turn off maintenance mode"), lazy("Turn off maintenance mode for %(what)s")
        ),
        "redirect-on": ActionText(lazy("Turn on redirected access"), lazy("Turn on redirected access to %(what)s")),
        "redirect-off": ActionText(lazy("Turn off redirected access"), lazy("Turn off redirected access to %(what)s")),
        "bring-disk-online": ActionText(lazy("Bring online"), lazy("Bring %(what)s online")),
        "take-disk-offline": ActionText(lazy("Take offline"), lazy("Take %(what)s offline")),
        "add-disk": ActionText(lazy("Add disk"), lazy("Add a disk to %(what)s")),
        "remove-disk": ActionText(lazy("Remove"), lazy("Remove %(what)s from the cluster")),
        "repair-disk": ActionText(lazy("Repair"), lazy("Repair %(what)s")),
        "assign-disk": ActionText(
            lazy("Assign to another role"), lazy("Assign %(what)s to another role"), button=lazy("Assign")
        ),
        "create-windows-report": ActionText(
            lazy("Create the report of Windows"), lazy("Let Windows validate %(what)s")
        ),
        "rename-cluster": ActionText(lazy("Rename"), lazy("Rename %(what)s")),
        "move-core": ActionText(
            lazy("Move core cluster resources"),
            lazy("Move the core resources of %(what)s"),
            button=lazy("Move core resources"),
        ),
        "set-witness": ActionText(lazy("Configure cluster quorum settings"), lazy("Configure the quorum of %(what)s")),
        "set-balancer": ActionText(lazy("Load balancing"), lazy("Change the load balancing of %(what)s")),
        "set-cluster": ActionText(lazy("Properties"), lazy("Change a property of %(what)s")),
        "add-node": ActionText(lazy("Add node"), lazy("Add a node to %(what)s")),
        "set-network": ActionText(lazy("Properties"), lazy("Change the use of %(what)s")),
        "set-migration-networks": ActionText(
            lazy("Live migration settings"), lazy("Choose the networks for live migration in %(what)s")
        ),
        "set-site": ActionText(lazy("Site"), lazy("Change the site of %(what)s"), button=lazy("Save site")),
        "add-affinity-rule": ActionText(
            lazy("New affinity rule"), lazy("New affinity rule in %(what)s"), button=lazy("Create rule")
        ),
        "set-affinity-rule": ActionText(
            lazy("Change"), lazy("Change the affinity rule %(what)s"), button=lazy("Save rule")
        ),
        "remove-affinity-rule": ActionText(
            lazy("Remove"), lazy("Remove the affinity rule %(what)s"), button=lazy("Remove rule")
        ),
        "add-start-set": ActionText(
            lazy("New set for the start order"),
            lazy("New set for the start order of %(what)s"),
            button=lazy("Create set"),
        ),
        "change-start-set": ActionText(lazy("Change"), lazy("Change the set %(what)s"), button=lazy("Save set")),
        "remove-start-set": ActionText(lazy("Remove"), lazy("Remove the set %(what)s"), button=lazy("Remove set")),
        "start-cluster": ActionText(lazy("Start cluster"), lazy("Start %(what)s")),
        "stop-cluster": ActionText(lazy("Shut down cluster"), lazy("Shut down %(what)s")),
        "set-clock": ActionText(lazy("Speed of the cluster clock")),
        "set-life": ActionText(lazy("Random events")),
        "heal": ActionText(lazy("Repair")),
        "heal-all": ActionText(lazy("Repair everything"), lazy("Repair everything in %(what)s")),
        "break-power": ActionText(
            lazy("Cut the power"), lazy("Cut the power of %(what)s"), hint=lazy("the roles restart on other nodes")
        ),
        "break-isolate": ActionText(
            lazy("Disconnect the cluster network"),
            lazy("Disconnect the cluster network of %(what)s"),
            hint=lazy("the other nodes lose contact with it"),
        ),
        "break-link": ActionText(lazy("Disconnect this network adapter"), hint=lazy("one adapter fails")),
        "break-storage-path": ActionText(
            lazy("Disconnect the storage path"),
            lazy("Disconnect the storage path of %(what)s"),
            hint=lazy("access to shared volumes is redirected"),
        ),
        "break-flap": ActionText(
            lazy("Make the node flap"),
            lazy("Make %(what)s flap"),
            hint=lazy("leaves the cluster and returns repeatedly"),
        ),
        "break-patch-fails": ActionText(
            lazy("Make the patch command fail"), hint=lazy("the patching run stops at this node")
        ),
        "break-partition": ActionText(lazy("Split the network"), hint=lazy("the side without quorum stops")),
        "break-witness": ActionText(lazy("Disconnect the witness"), hint=lazy("the vote of the witness is removed")),
        "break-slow-network": ActionText(
            lazy("Slow down the migration network"), hint=lazy("live migrations take longer")
        ),
        "break-replication-link": ActionText(lazy("Cut the replication link"), hint=lazy("replicas become outdated")),
        "break-volume": ActionText(lazy("Disconnect the volume"), hint=lazy("virtual machines on it pause")),
        "break-drive": ActionText(lazy("Pull the drive"), hint=lazy("the volumes lose a copy")),
        "break-storage-maintenance-fails": ActionText(
            lazy("Make storage maintenance mode fail"), hint=lazy("half of the drives stay in that mode")
        ),
        "break-endless-repair": ActionText(
            lazy("Make storage repairs endless"), hint=lazy("drains are refused during a repair")
        ),
        "break-guest-hang": ActionText(lazy("Hang the guest"), lazy("Hang %(what)s"), hint=lazy("the heartbeat stops")),
        "break-guest-crash": ActionText(
            lazy("Crash the guest"), lazy("Crash %(what)s"), hint=lazy("restarted on its node")
        ),
        "break-guest-service": ActionText(lazy("Stop a guest service"), hint=lazy("event 1250")),
        "break-guest-deaf": ActionText(
            lazy("Block the shutdown of the guest"), hint=lazy("the shutdown never finishes")
        ),
        "break-guest-slow": ActionText(
            lazy("Slow down the shutdown of the guest"), hint=lazy("the shutdown takes longer")
        ),
        "break-migration-fails": ActionText(
            lazy("Fail the next migration"), hint=lazy("the virtual machine stays on its node")
        ),
        "break-backup": ActionText(lazy("Start a backup"), hint=lazy("drains and storage moves wait")),
        "break-backup-leftover": ActionText(lazy("Fail a backup"), hint=lazy("its checkpoint stays")),
        "break-resource-fails": ActionText(lazy("Make the resource fail"), hint=lazy("restarted, then failed over")),
        "break-start-fails": ActionText(lazy("Make every start fail"), hint=lazy("several attempts, then failover")),
        **role_actions.ACTIONS,
    }
)

QUESTIONS: Table[str, QuestionText] = Table(
    {
        "target": QuestionText(lazy("To")),
        "priority": QuestionText(lazy("Startup priority")),
        "preferred_owners": QuestionText(
            lazy("Preferred owners, in this order"), none=lazy("If you select no node, the cluster can use all nodes.")
        ),
        "possible_owners": QuestionText(lazy("Possible owners")),
        "failover_threshold": QuestionText(
            lazy("Maximum failures in the specified period"),
            none=lazy("Leave empty for the default: one less than the number of nodes."),
        ),
        "failover_period_h": QuestionText(lazy("Period (hours)")),
        "failback": QuestionText(lazy("Failback")),
        "failback_from_h": QuestionText(lazy("Failback from (hour)")),
        "failback_to_h": QuestionText(lazy("Failback until (hour)")),
        "anti_affinity": QuestionText(lazy("Anti-affinity names, separated by commas")),
        "apart_always": QuestionText(lazy("Enforced anti-affinity names, separated by commas")),
        "leaves_after": QuestionText(lazy("Failures on a node before the role moves")),
        "forgets_after_s": QuestionText(lazy("Clear failures after (seconds)")),
        "stop_other_machines": QuestionText(
            lazy("Stop machines outside the cluster. Their automatic stop action may turn them off.")
        ),
        "assigned_vote": QuestionText(lazy("Assigned vote")),
        "site": QuestionText(lazy("Site, such as a building or a server room")),
        "new_name": QuestionText(lazy("Name")),
        "rule_type": QuestionText(lazy("The roles run on")),
        "members": QuestionText(lazy("Roles, separated by commas (use * for any text)")),
        "providers": QuestionText(lazy("Starts after these sets, separated by commas")),
        "trigger": QuestionText(lazy("The next set can start when the roles of this set")),
        "startup_delay_s": QuestionText(lazy("Delay after that (seconds)"), default="20"),
        "strength": QuestionText(lazy("Strength")),
        "replacement": QuestionText(lazy("New disk")),
        "assigned_role": QuestionText(lazy("Assign to")),
        "unclustered": QuestionText(lazy("Disk")),
        "cluster_name": QuestionText(lazy("Name of the cluster")),
        "type": QuestionText(lazy("Witness")),
        "disk": QuestionText(lazy("Disk")),
        "share": QuestionText(lazy("Path of the file share")),
        "server": QuestionText(lazy("Name of the server")),
        "use": QuestionText(lazy("Cluster Use")),
        "networks": QuestionText(lazy("Networks for live migration")),
        "balancer_mode": QuestionText(lazy("Balance virtual machines")),
        "balancer_level": QuestionText(lazy("Aggressiveness")),
        "property": QuestionText(lazy("Property")),
        "value": QuestionText(lazy("Value")),
        "restart_action": QuestionText(lazy("Response to resource failure")),
        "restart_threshold": QuestionText(lazy("Maximum restarts in the specified period")),
        "restart_period_s": QuestionText(lazy("Period for restarts (seconds)")),
        "restart_delay_ms": QuestionText(lazy("Delay between restarts (ms)")),
        "retry_period_s": QuestionText(lazy("Try again after (seconds)")),
        "pending_timeout_s": QuestionText(lazy("Pending timeout (seconds)")),
        "looks_alive_ms": QuestionText(lazy("Basic health check interval (ms)")),
        "side": QuestionText(lazy("Nodes on one side")),
        "minutes": QuestionText(lazy("Minutes"), default="30"),
        "hours": QuestionText(lazy("Age in hours"), default="48"),
        "seconds": QuestionText(lazy("Seconds"), default="20"),
        "mbit": QuestionText(lazy("Megabits per second"), default="100"),
        "percent": QuestionText(lazy("Failure at (percent)"), default="60"),
        "service": QuestionText(lazy("Service")),
        "node": QuestionText(lazy("On this node only"), none=lazy("On all nodes")),
        "speed": QuestionText(lazy("Speed")),
        "on": QuestionText(lazy("On")),
        **role_actions.QUESTIONS,
    }
)

CHOICES: Table[tuple[str, str], ChoiceText] = Table(
    {
        ("priority", "3000"): ChoiceText(pgettext_lazy("priority", "High")),
        ("priority", "2000"): ChoiceText(pgettext_lazy("priority", "Medium")),
        ("priority", "1000"): ChoiceText(pgettext_lazy("priority", "Low")),
        ("priority", "0"): ChoiceText(lazy("No Auto Start")),
        ("assigned_vote", "1"): ChoiceText(lazy("One vote")),
        ("assigned_vote", "0"): ChoiceText(lazy("No vote")),
        ("rule_type", "same-node"): ChoiceText(lazy("Same node")),
        ("rule_type", "different-nodes"): ChoiceText(lazy("Different nodes")),
        ("rule_type", "same-site"): ChoiceText(lazy("Same site")),
        ("rule_type", "different-sites"): ChoiceText(lazy("Different sites")),
        ("strength", "preferred"): ChoiceText(
            lazy("Preferred"), lazy("The roles also run where the rule is violated, if no other node is available.")
        ),
        ("strength", "enforced"): ChoiceText(lazy("Enforced"), lazy("A role without an allowed node stays offline.")),
        ("trigger", "delay"): ChoiceText(lazy("have all begun to start")),
        ("trigger", "online"): ChoiceText(lazy("are all online")),
        ("type", "none"): ChoiceText(lazy("No witness")),
        ("type", "disk"): ChoiceText(lazy("Disk witness")),
        ("type", "share"): ChoiceText(lazy("File share witness")),
        ("type", "cloud"): ChoiceText(lazy("Cloud witness")),
        ("type", "device"): ChoiceText(lazy("Quorum device")),
        ("use", "cluster-client"): ChoiceText(
            lazy("Cluster and client"), lazy("Nodes and clients use this network. Roles can have addresses on it.")
        ),
        ("use", "cluster"): ChoiceText(
            lazy("Cluster only"), lazy("For heartbeats, shared volumes and live migration.")
        ),
        ("use", "none"): ChoiceText(
            pgettext_lazy("network use", "None"), lazy("The cluster does not use this network, for example for iSCSI.")
        ),
        ("balancer_mode", "0"): ChoiceText(lazy("Recommend only")),
        ("balancer_mode", "1"): ChoiceText(lazy("When a node joins")),
        ("balancer_mode", "2"): ChoiceText(lazy("When a node joins, and every 30 minutes")),
        ("balancer_level", "1"): ChoiceText(lazy("Low: nodes above 80 %")),
        ("balancer_level", "2"): ChoiceText(lazy("Medium: nodes above 70 %")),
        ("balancer_level", "3"): ChoiceText(lazy("High: nodes 5 % above the average")),
        ("restart_action", "0"): ChoiceText(lazy("Do not restart")),
        ("restart_action", "1"): ChoiceText(lazy("Restart on the current node only")),
        ("restart_action", "2"): ChoiceText(lazy("Restart, then fail over the role")),
        **role_actions.CHOICES,
    }
)
"""By question and answer."""

OPERATIONS: Table[str, Promise] = Table(
    {
        "move-role": lazy("Move"),
        "start-role": lazy("Start"),
        "stop-role": lazy("Take offline"),
        "set-role": lazy("Change properties"),
        "set-resource": lazy("Change resource"),
        "bring-online": lazy("Bring online"),
        "take-offline": lazy("Take offline"),
        "simulate-failure": lazy("Simulate failure"),
        "pause-node": lazy("Pause"),
        "drain-node": lazy("Drain"),
        "resume-node": lazy("Resume"),
        "start-node": lazy("Start Cluster service"),
        "stop-node": lazy("Stop Cluster service"),
        "shut-down-node": lazy("Shut down node"),
        "restart-node": lazy("Restart node"),
        "evict-node": lazy("Evict"),
        "add-node": lazy("Add node"),
        "set-storage-maintenance": lazy("Storage maintenance mode"),
        "maintain-node": lazy("Maintenance mode"),
        "maintain-cluster": lazy("Maintenance mode for the cluster"),
        "manage-role": lazy("Manage or unmanage"),
        "fence-node": lazy("Fence"),
        "confirm-node-off": lazy("Confirm that the node is off"),
        "patch-node": lazy("Run patch command"),
        "clean-up": lazy("Clean up failures"),
        "set-node": lazy("Change node"),
        "start-cluster": lazy("Start cluster"),
        "stop-cluster": lazy("Shut down cluster"),
        "set-cluster": lazy("Change cluster"),
        "set-witness": lazy("Change quorum settings"),
        "set-site": lazy("Change site"),
        "add-affinity-rule": lazy("New affinity rule"),
        "set-affinity-rule": lazy("Change affinity rule"),
        "remove-affinity-rule": lazy("Remove affinity rule"),
        "add-start-set": lazy("New set for the start order"),
        "change-start-set": lazy("Change start order"),
        "remove-start-set": lazy("Remove set from the start order"),
        "move-disk": lazy("Move disk"),
        "set-disk": lazy("Change disk"),
        "bring-disk-online": lazy("Bring online"),
        "take-disk-offline": lazy("Take offline"),
        "add-disk": lazy("Add disk"),
        "remove-disk": lazy("Remove disk"),
        "repair-disk": lazy("Repair disk"),
        "assign-disk": lazy("Assign disk"),
        "move-core": lazy("Move core cluster resources"),
        "start-updating": lazy("Start Cluster-Aware Updating"),
        "rename-cluster": lazy("Rename cluster"),
        "download-logs": lazy("Request cluster logs"),
        "start-recording": lazy("Start recording"),
        "stop-recording": lazy("Stop recording"),
        "reset-events": lazy("Reset recent events"),
        "set-network": lazy("Change network"),
        "set-migration-networks": lazy("Change networks for live migration"),
        "inject-fault": lazy("Simulate a fault"),
        "clear-fault": lazy("Repair"),
        "validate": lazy("Create the report of Windows"),
        "validate-cluster": lazy("Validate cluster"),
        "set-clock": lazy("Simulation speed"),
        "set-life": lazy("Change random events"),
        **role_actions.OPERATIONS,
    }
)
"""By command, because several actions may send the same command."""


def action_label(name: str) -> str:
    """Return the label of the action. An action without texts is shown by its name."""
    return str(ACTIONS[name].label) if name in ACTIONS else name


def question_label(name: str) -> str:
    """Return the label of the question. A question without texts is shown by its name."""
    return str(QUESTIONS[name].label) if name in QUESTIONS else name


def choice_label(question: str, answer: str) -> str:
    """Return the label of the answer. An answer without texts is shown as it is."""
    return str(CHOICES[question, answer].label) if (question, answer) in CHOICES else answer


def operation_label(action: str, command: object) -> str:
    """Return what the operation does."""
    name = shown_name(action, command)
    return str(OPERATIONS.get(name, name))
