"""Why the API does not send the changes of a cluster."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

WATCHING = {
    "position-invalid": lazy("This is not a position. Use the field position of a list or of earlier changes."),
    "kind-of-change-unknown": lazy("There is no such kind. Use one of these: %(kinds)s."),
    "too-many-streams": lazy(
        "This account has too many open pages and streams. Close some, or increase CLUSTERMGR_SOCKETS_PER_PERSON."
    ),
}

SENTENCES = Sentences(WATCHING)
