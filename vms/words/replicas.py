"""The texts of the actions for Hyper-V Replica."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.action_texts import ChoiceText, QuestionText
from clusters.presenters.words.catalogue.refusals import memory
from clusters.presenters.words.questions import CHOICES, QUESTIONS
from clusters.presenters.words.sentences import Sentences, register_sentences

OF_REPLICAS = {
    "not-replicated": lazy("The virtual machine is neither a primary nor a replica."),
    "replication-not-read": lazy("The state of the replication has not been read. Check the Connection page."),
    "real-failover-in-progress": lazy("A real failover has begun. Complete or cancel it in Failover Cluster Manager."),
    "only-on-replica": lazy("This is done on the replica, not on the primary."),
    "not-on-test-machine": lazy("This is a test machine. Select its replica instead."),
    "only-on-primary": lazy("This is done on the primary, not on the replica."),
    "replication-is-paused": lazy("Replication is already paused."),
    "replication-is-not-paused": lazy("Replication is not paused."),
    "replication-sends-nothing": lazy("Replication is not running."),
    "no-resynchronization-needed": lazy("The replica does not need to be resynchronized."),
    "resynchronization-needed": lazy("The replica must be resynchronized. Do that on the primary."),
    "no-test-failover": lazy("No test failover is in progress."),
    "test-failover-in-progress": lazy("A test failover is in progress. Stop it on the replica first."),
    "replica-is-incomplete": lazy("The initial replication is not complete."),
    "replica-gets-older": lazy("The replica receives no changes until you resume. A failover would lose them."),
    "changes-pile-up": lazy("The changes take up space on the primary. A long pause can require a resynchronization."),
    "replica-catches-up": lazy("The primary sends the changes that the replica has missed."),
    "resynchronization-reads-disks": lazy(
        "Both sides read all disks of the machine. This can slow down storage and network for hours."
    ),
    "test-machine-starts": lazy(
        "A test machine starts from the latest recovery point. The primary and the replication continue."
    ),
    "test-machine-has-no-network": lazy(
        "It is connected to no network, because it has the name and address of the primary."
    ),
    "test-machine-is-deleted": lazy(
        "The test machine is turned off and deleted, with all changes in it. The replica stays."
    ),
    "replica-starts-after-failover": lazy("A replica starts only after a failover. To try it, use Test failover."),
    "replica-disks-stay": lazy("Only the replication may change the disks and checkpoints of a replica."),
    "replica-is-not-deleted": lazy("This is a replica. Remove its replication in Failover Cluster Manager first."),
    "replica-outlives-primary": lazy("Its replica stays on the other server, and receives no more changes."),
    "test-machine-cannot-move": lazy(
        "The test machine of %(role)s is outside the cluster, so it cannot leave the node. "
        "Stop the test failover first."
    ),
    "test-stays-with-replica": lazy(
        "A test machine must stay on the node of its replica. Stop the test failover first."
    ),
    "test-machine-stays-disconnected": lazy(
        "A test machine gets no network, because it has the name and address of the primary."
    ),
    "test-memory-unknown": lazy("It is unknown whether the node of the replica has enough free memory."),
    "test-does-not-fit": lazy(
        "The test needs %(needed_mb)s on %(node)s, which has %(free_mb)s free. Move the replica first."
    ),
    "incident-test-forgotten": lazy("These tests began more than a day ago, or at an unknown time: %(roles)s."),
}
SENTENCES = Sentences(OF_REPLICAS, {("test-does-not-fit", name): memory for name in ("needed_mb", "free_mb")})

RESULTS = {"not-checked": lazy("Not checked"), "worked": lazy("It worked"), "failed": lazy("It did not work")}

TEXTS = (
    *register_sentences(SENTENCES),
    QUESTIONS.register({"result": QuestionText(lazy("Did the test machine work?"), default="not-checked")}),
    CHOICES.register({("result", result): ChoiceText(label) for result, label in RESULTS.items()}),
)
