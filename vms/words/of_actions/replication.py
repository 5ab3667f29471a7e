"""The texts of the actions for Hyper-V Replica."""

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.messages import say
from clusters.presenters.words.action_texts import ActionText

TEXTS = {
    "pause-replication": ActionText(
        lazy("Pause replication"),
        lazy("Pause the replication of %(what)s"),
        description=("Pause the replication of a virtual machine.", say("replica-gets-older"), say("changes-pile-up")),
    ),
    "resume-replication": ActionText(
        lazy("Resume replication"),
        lazy("Resume the replication of %(what)s"),
        description=("Resume the replication of a virtual machine.", say("replica-catches-up")),
    ),
    "resynchronize-replication": ActionText(
        lazy("Start resynchronization"),
        lazy("Resynchronize the replica of %(what)s"),
        description=("Resynchronize a virtual machine with its replica.", say("resynchronization-reads-disks")),
    ),
    "start-test-failover": ActionText(
        lazy("Test failover"),
        lazy("Start a test failover of %(what)s"),
        description=(
            "Start a test failover of a replica.",
            say("test-machine-starts"),
            say("test-machine-has-no-network"),
        ),
    ),
    "stop-test-failover": ActionText(
        lazy("Stop test failover"),
        lazy("Stop the test failover of %(what)s"),
        description=("Stop a test failover.", say("test-machine-is-deleted")),
    ),
}
