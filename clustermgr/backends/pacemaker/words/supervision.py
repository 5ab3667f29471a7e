"""Sentences about live migrations that fail, or that hold up fencing."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

SENTENCES = Sentences({
    "agent-is-outdated": lazy(
        "The setting on-fail=block stays, because these nodes have an older resource agent or do not respond: "
        "%(nodes)s. Run the script from the Connection page on each, then repair the virtual machine again."
    ),
    "cancelled-for-fencing": lazy(
        "The console cancelled the live migration, because it delayed the fencing or failover of %(nodes)s. The "
        "virtual machine continues to run on its node."
    ),
    "fencing-waits": lazy(
        "%(node)s has not been fenced yet, so its roles cannot fail over. Pacemaker first waits for the migration, "
        "start or stop of: %(roles)s."
    ),
    "setting-undone": lazy("The console undid the change, because it would interrupt a virtual machine. %(why)s"),
    "setting-not-undone": lazy(
        "The console could not undo the change, so Pacemaker may move the virtual machine by its offline action. "
        "%(why)s"
    ),
})  # fmt: skip
