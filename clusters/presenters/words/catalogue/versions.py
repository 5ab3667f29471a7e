"""Versions of Windows that the console does not know, and figures that a cluster has not reported."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

SENTENCES = Sentences({
    "windows-version-unknown": lazy(
        "The console does not know build %(build)s of Windows Server, and applies the rules of %(version)s."
    ),
    "windows-version-missing": lazy(
        "The nodes have not reported their version of Windows Server. The console applies the rules of %(version)s."
    ),
    "memory-may-not-suffice": lazy("Unknown whether the memory is enough."),
    "forecast-memory-unknown": lazy("The free memory of %(nodes)s is unknown. Some roles may not fit."),
})  # fmt: skip
