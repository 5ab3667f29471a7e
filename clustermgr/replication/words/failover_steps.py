"""The title and the explanation of each step of a real failover."""

from django.utils.translation import gettext_lazy as lazy

_START = (
    lazy("Start the machines"),
    lazy("Each moves to its node in the list, and starts. The commands do not wait for programs in the guests."),
)
STEPS = {
    "check": (
        lazy("Check both sides"),
        lazy("This changes nothing. Also check that the primary cluster accepts replication in the other direction."),
    ),
    "shut-down": (
        lazy("Shut down the machines"),
        lazy(
            "Nothing stops unless all machines pass the check again. They then shut down in reverse start order, and "
            "clients lose their connections. No machine is turned off."
        ),
    ),
    "send": (
        lazy("Send the last changes"),
        lazy(
            "A machine for which this fails does not fail over. To go back, choose Cancel Planned Failover in Failover"
            " Cluster Manager."
        ),
    ),
    "isolate": (
        lazy("Make sure that the primaries are off, and stay off"),
        lazy(
            "A cluster that does not respond may still run them, and starts them when its power returns. Disconnect "
            "it from the clients."
        ),
    ),
    "planned-fail-over": (
        lazy("Fail over to the replicas"),
        lazy("A replica fails over and starts only if its primary is off and has sent its last changes."),
    ),
    "fail-over": (
        lazy("Fail over to the replicas"),
        lazy("This uses the latest recovery point. It does not check that the primaries are off."),
    ),
    "reverse": (
        lazy("Reverse the replication"),
        lazy("If this fails, you can still start the machines. Reverse it later in Failover Cluster Manager."),
    ),
    "planned-start": _START,
    "start": _START,
    "complete": (
        lazy("Check the data, and then complete the failover"),
        lazy("This deletes the other recovery points, and cannot be undone."),
    ),
    "protect": (
        lazy("Replicate again when the lost cluster is back"),
        lazy(
            "Keep the old primaries off, and save what you need from their disks. Then choose Reverse Replication in "
            "Failover Cluster Manager, which overwrites them."
        ),
    ),
}
