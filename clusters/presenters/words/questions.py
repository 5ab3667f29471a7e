"""The texts of the questions of actions, and of their choices. `vms` adds its own."""

from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import pgettext_lazy

from clusters.domain.values.registries import Registry
from clusters.presenters.words import values
from clusters.presenters.words.action_texts import ChoiceText, QuestionText

QUESTIONS: Registry[str, QuestionText] = Registry(
    {
        "target": QuestionText(lazy("To"), description="The node to move to, by name or id"),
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
        "failback": QuestionText(lazy("Failback"), description="Whether the role returns to its preferred owner"),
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
        "rule_type": QuestionText(lazy("The roles run on"), description="Where the roles run"),
        "members": QuestionText(
            lazy("Roles, separated by commas (use * for any text)"),
            description="The names of the roles; * matches any text",
        ),
        "providers": QuestionText(lazy("Starts after these sets, separated by commas")),
        "trigger": QuestionText(lazy("The next set can start when the roles of this set")),
        "startup_delay_s": QuestionText(lazy("Delay after that (seconds)"), default="20"),
        "strength": QuestionText(lazy("Strength")),
        "replacement": QuestionText(lazy("New disk"), description="The new disk, from the list unclustered-disks"),
        "assigned_role": QuestionText(lazy("Assign to"), description="The role that gets the disk"),
        "unclustered": QuestionText(lazy("Disk"), description="A disk from the list unclustered-disks"),
        "cluster_name": QuestionText(lazy("Name of the cluster")),
        "type": QuestionText(lazy("Witness")),
        "disk": QuestionText(lazy("Disk"), description="The disk for a disk witness"),
        "share": QuestionText(lazy("Path of the file share")),
        "server": QuestionText(lazy("Name of the server")),
        "use": QuestionText(lazy("Cluster Use")),
        "networks": QuestionText(lazy("Networks for live migration")),
        "balancer_mode": QuestionText(lazy("Balance virtual machines")),
        "balancer_level": QuestionText(lazy("Aggressiveness")),
        "property": QuestionText(lazy("Property"), description="The name of the property, such as SameSubnetDelay"),
        "value": QuestionText(lazy("Value"), description="The new value of the property"),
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
        "speed": QuestionText(lazy("Speed"), description="How many times as fast as real time"),
        "on": QuestionText(lazy("On"), description="Whether random events happen"),
        "new_role": QuestionText(lazy("Name of the role")),
        "role_name": QuestionText(lazy("Name of the role")),
        "role_type": QuestionText(lazy("Type")),
        "resource_type": QuestionText(lazy("Type")),
        "runs": QuestionText(lazy("Service, command line, script or client access name")),
        "access_name": QuestionText(lazy("Client access name")),
        "address": QuestionText(lazy("IP address (empty: from DHCP)")),
        "free_disk": QuestionText(lazy("Disk from Available Storage")),
        "role_disk": QuestionText(lazy("Disk")),
        "share_name": QuestionText(lazy("Name of the file share")),
        "folder": QuestionText(lazy("Folder on the disk, such as \\Shares\\Projects")),
        "shared": QuestionText(lazy("File share")),
        "depends_on": QuestionText(
            lazy("Depends on all of these (AND)"), none=lazy("The resource comes online after all of them.")
        ),
        "depends_on_any": QuestionText(
            lazy("Depends on one of these (OR)"), none=lazy("The resource comes online as soon as one of them is.")
        ),
    }
)


CHOICES: Registry[tuple[str, str], ChoiceText] = Registry(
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
        ("resource_type", "client-access-point"): ChoiceText(
            lazy("Client Access Point"), lazy("Enter the name with which clients find the role, and its address.")
        ),
        ("resource_type", "generic-service"): ChoiceText(
            values.RESOURCE_TYPES["generic-service"], lazy("Enter the name of the service, such as Spooler.")
        ),
        ("resource_type", "generic-application"): ChoiceText(
            values.RESOURCE_TYPES["generic-application"], lazy("Enter the command line that starts the application.")
        ),
        ("resource_type", "generic-script"): ChoiceText(
            values.RESOURCE_TYPES["generic-script"], lazy("Enter the path of the script, the same on all nodes.")
        ),
        **{
            ("role_type", name): ChoiceText(values.ROLE_TYPES[name])
            for name in ("file-server", "generic-service", "generic-application", "generic-script")
        },
    }
)
"""By question and answer."""


def question_label(name: str) -> str:
    """Return the label of the question. A question without texts is shown by its name."""
    return str(QUESTIONS[name].label) if name in QUESTIONS else name


def choice_label(question: str, answer: str) -> str:
    """Return the label of the answer. An answer without texts is shown as it is."""
    return str(CHOICES[question, answer].label) if (question, answer) in CHOICES else answer
