"""The texts of the actions of nodes."""

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.messages import say
from clusters.presenters.words.action_texts import ActionText, FieldWords, OperationText
from clusters.presenters.words.command_fields import ACCEPTED, PROOF, WHOLE_CLUSTER, as_flag

TEXTS = {
    "pause-drain": ActionText(
        lazy("Pause, drain roles"),
        lazy("Drain %(what)s"),
        description=(
            "Pause a node, and move its roles to other nodes.",
            "Roles with a high priority move first.",
            say("node-accepts-no-roles"),
        ),
        operation=OperationText(
            lazy("Pause"),
            {
                "before_updates": FieldWords(lazy("Before updates"), as_flag, is_condition=True),
                "not_after": FieldWords(lazy("Latest start")),
                **PROOF,
                **ACCEPTED,
            },
        ),
    ),
    "pause": ActionText(
        lazy("Pause, do not drain roles"),
        lazy("Pause %(what)s without draining"),
        description=("Pause a node, and leave its roles running on it.", say("node-accepts-no-roles")),
    ),
    "resume-fail-back": ActionText(
        lazy("Resume, fail roles back"),
        lazy("Resume %(what)s and fail roles back"),
        description=("Resume a paused node, and fail its roles back.", say("drained-roles-return")),
        operation=OperationText(lazy("Resume")),
    ),
    "resume": ActionText(
        lazy("Resume, do not fail roles back"),
        lazy("Resume %(what)s"),
        description=("Resume a paused node, so that it accepts roles again.", say("nothing-returns")),
    ),
    "start-node": ActionText(
        lazy("Start Cluster service"),
        lazy("Start the Cluster service of %(what)s"),
        description=("Start the Cluster service of a node.", say("node-joins")),
        operation=OperationText(lazy("Start Cluster service")),
    ),
    "start-node-to-join": ActionText(
        lazy("Start Cluster service without forming a cluster"),
        lazy("Start the Cluster service of %(what)s without forming a cluster"),
        description=("Start the Cluster service without forming a cluster.", say("node-forms-no-cluster")),
        hint=lazy("Joins a cluster that runs already"),
    ),
    "stop-node": ActionText(
        lazy("Stop Cluster service"),
        lazy("Stop the Cluster service of %(what)s"),
        description=("Stop the Cluster service of a node.", "Its roles fail over.", say("node-inactive-until-started")),
        hint=lazy("Roles fail over, and the node leaves the cluster"),
        operation=OperationText(lazy("Stop Cluster service"), PROOF | WHOLE_CLUSTER | ACCEPTED),
    ),
    "start-storage-maintenance": ActionText(
        lazy("Start storage maintenance mode"),
        lazy("Start storage maintenance mode of %(what)s"),
        description=("Start storage maintenance mode of a drained node.", say("storage-maintenance-starts")),
        hint=lazy("After the drain, just before the restart"),
        operation=OperationText(lazy("Storage maintenance mode")),
    ),
    "end-storage-maintenance": ActionText(
        lazy("End storage maintenance mode"),
        lazy("End storage maintenance mode of %(what)s"),
        description=("End storage maintenance mode of a node.", say("storage-maintenance-ends")),
        hint=lazy("The pool uses its physical disks again"),
    ),
    "set-vote": ActionText(
        lazy("Change the vote"),
        lazy("Change the vote of %(what)s"),
        description=("Give a node a vote in the quorum, or remove its vote.", say("vote-changes-quorum")),
        operation=OperationText(lazy("Change node")),
    ),
    "shut-down-node": ActionText(
        lazy("Shut down the node"),
        lazy("Shut down %(what)s"),
        description=("Shut down a node.", say("node-shuts-down")),
        operation=OperationText(
            lazy("Shut down node"),
            {"not_after": FieldWords(lazy("Latest start")), **PROOF, **WHOLE_CLUSTER, **ACCEPTED},
        ),
    ),
    "restart-node": ActionText(
        lazy("Restart the node"),
        lazy("Restart %(what)s"),
        description=("Restart a node.", say("node-restarts-and-joins")),
    ),
    "force-quorum": ActionText(
        lazy("Start with forced quorum"),
        lazy("Start %(what)s with forced quorum"),
        description=(
            "Start a node with forced quorum.",
            say("force-quorum-authoritative"),
            say("force-quorum-two-halves"),
        ),
        hint=lazy("Only if the other nodes cannot be started"),
    ),
    "clear-quarantine": ActionText(
        lazy("Clear the quarantine"),
        lazy("Clear the quarantine of %(what)s"),
        description=("Let a quarantined node join the cluster again.", say("quarantine-has-a-cause")),
        hint=lazy("The node can join again immediately"),
    ),
    "evict": ActionText(
        lazy("Evict"),
        lazy("Evict %(what)s"),
        description=("Remove a node from the cluster.", say("evicted-must-be-added-again")),
        operation=OperationText(lazy("Evict"), PROOF | ACCEPTED),
    ),
}
