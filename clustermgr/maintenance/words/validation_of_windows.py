"""What validation tests find only in Windows clusters."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

FINDINGS = {
    "windows-node-version-missing": lazy("Windows does not report the version of these nodes: %(nodes)s."),
    "windows-quorum-not-read": lazy("The quorum configuration could not be read, so the witness is unknown."),
    "found-other-windows-versions": lazy("The nodes run different versions of Windows Server: %(versions)s."),
    "found-highest-level-unknown": lazy("The console does not know the highest functional level of %(version)s."),
    "found-no-drain-on-shutdown": lazy("A node that shuts down does not drain its roles first."),
    "found-one-network-each": lazy("Each node has only one network for cluster traffic."),
    "found-adapters-unknown": lazy("The state of these network adapters is unknown: %(adapters)s."),
    "found-migration-networks-unknown": lazy("The settings for live migrations could not be read."),
    "found-migrations-routed": lazy("Live migrations from %(nodes)s need a router. This connection is not tested."),
    "found-maintenance-unknown": lazy(
        "These disks are online, but Windows does not report whether they are in maintenance mode: %(disks)s."
    ),
    "found-witness-inside": lazy("The file share witness is on %(server)s, which is part of this cluster."),
}

SENTENCES = Sentences(FINDINGS)
