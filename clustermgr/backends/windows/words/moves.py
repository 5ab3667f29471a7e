"""How roles of a Windows cluster start, stop and move, and why they do not."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

SENTENCES = Sentences({
    "windows-move-queued": lazy("The cluster has queued the move. Other moves end first."),
    "windows-start-queued": lazy("The cluster starts other roles first."),
    "windows-move-leaving": lazy("Going offline, and then moving to %(target)s."),
    "windows-move-arriving": lazy("Coming online on %(node)s."),
    "windows-role-not-online": lazy("The role did not come online. %(why)s"),
    "windows-role-not-offline": lazy("The role did not go offline. %(why)s"),
    "windows-not-moved": lazy("The role did not move to %(target)s. Its owner node is %(node)s. %(why)s"),
    "windows-moved-not-online": lazy("The role moved to %(node)s, but did not come online there. %(why)s"),
    "windows-role-see-events": lazy("Check the events of the role."),
})  # fmt: skip
