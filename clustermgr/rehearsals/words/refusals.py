"""Why ready-made rehearsals have no result, and why a request about them is refused."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

SENTENCES = Sentences(
    {
        "drill-cancelled": lazy("The run was cancelled."),
        "drill-interrupted": lazy("The console stopped three times during the rehearsals."),
        "drill-needs-response": lazy("The cluster did not respond, so its current state was unknown."),
        "drill-needs-quorum": lazy("The cluster had no quorum. Rehearsals begin with a running cluster."),
        "drill-simulator-failed": lazy("The simulator has failed. The log of the console has the details."),
        "drill-takes-too-long": lazy("The rehearsal took too long, and was stopped."),
        "drill-unreadable": lazy("Another version of the console wrote this report, so it cannot be shown."),
        "drill-memory-unread": lazy("The memory of some nodes or roles is unknown."),
        "drill-disks-unread": lazy("The disks of some virtual machines have not been read yet."),
        "drill-votes-differ": lazy("The cluster reports that it keeps its quorum, but the copy loses it."),
        "drill-no-such-loss": lazy("This report has no such loss. Reload the page."),
        "drill-nights-of-copy": lazy("A copy does not follow its original. Schedule the rehearsals of the original."),
    }
)
