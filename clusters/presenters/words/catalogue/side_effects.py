"""What a command does to running roles, because of its content and the present state."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

SIDE_EFFECTS = {
    "roles-restart-elsewhere": lazy("%(names)s: may stop and continue on another node. Clients lose the connection."),
    "roles-must-leave": lazy("%(names)s: may be stopped, or moved to another node."),
    "running-role-loses-disk": lazy("%(names)s: loses the disk while running."),
    "roles-lose-address": lazy("%(names)s: an IP address on this network goes offline. Clients lose the connection."),
    "failure-turns-off": lazy("%(names)s: the failure is like a power cut. Data can be lost."),
    "machines-lose-power": lazy("%(names)s: would stop as in a power cut. Data can be lost."),
    "destroying-not-permitted": lazy("Your rights do not include changes that cannot be undone. %(why)s"),
}

SENTENCES = Sentences(SIDE_EFFECTS)
