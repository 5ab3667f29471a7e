"""The texts of the actions that clone virtual machines."""

from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import pgettext_lazy

from clusters.domain.messages import say
from clusters.presenters.words.action_texts import ActionText

TEXTS = {
    "clone-machine": ActionText(
        pgettext_lazy("verb", "Clone"),
        lazy("Clone %(what)s"),
        description=("Clone a virtual machine that is off.", say("clone-copies-disks")),
    ),
}
