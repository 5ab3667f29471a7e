"""Forecasts that the console's simulator makes for real clusters: why there is none, and what they assume."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

SENTENCES = Sentences({
    "forecast-needs-state": lazy("The state of the cluster has not been read yet. Try again in a moment."),
    "forecast-needs-memory-of-roles": lazy(
        "The memory of %(names)s is not known yet, and decides which nodes have room. Try again when it has been read."
    ),
    "forecast-needs-memory-of-nodes": lazy(
        "The free memory of %(names)s is not known yet, and decides where roles can go. Try again when it has been "
        "read."
    ),
    "forecast-simulator-failed": lazy(
        "The simulator cannot continue from the current state of the cluster. The log of the console has the details."
    ),
    "forecast-assumes-owners": lazy(
        "The possible owners of virtual machines are not read from Windows. The forecast assumes that each may run on "
        "every node."
    ),
    "forecast-assumes-targets": lazy(
        "Already moving, to a node that the cluster does not report: %(names)s. The forecast assumes the best "
        "possible node."
    ),
    "forecast-assumes-start": lazy("Failed now: %(names)s. The forecast assumes that the next start succeeds."),
    "forecast-assumes-no-isolation": lazy(
        "If Windows first isolates the node, its virtual machines restart up to %(seconds)s later."
    ),
    "forecast-assumes-other-disks": lazy(
        "The disks of %(names)s have not been read yet. The forecast assumes that they are on other volumes."
    ),
    "forecast-assumes-shutdown": lazy(
        "The integration services of %(names)s have not been read yet. The forecast assumes that the shutdown succeeds."
    ),
})  # fmt: skip
