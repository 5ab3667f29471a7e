"""Why delete protection refuses something."""

from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext_lazy

from clusters.domain.values.legible import legible
from clusters.presenters.words.sentences import Sentences

PROTECTIONS = {
    "is-protected": lazy("%(person)s has protected %(name)s from deletion. Switch off its delete protection first."),
    "affects-protected-object": lazy(
        "This action affects %(name)s, which %(person)s has protected from deletion. "
        "Switch off its delete protection first."
    ),
    "cluster-is-protected": lazy(
        "%(person)s has protected the cluster from deletion. Switch off its delete protection first."
    ),
    "cluster-has-protected-objects": ngettext_lazy(
        "The cluster has %(count)s object with delete protection: %(name)s. Switch off its protection first.",
        "The cluster has %(count)s objects with delete protection, such as %(name)s. "
        "Switch off their protection first.",
        "count",
    ),
    "not-protected": lazy("This object has no delete protection."),
    "removal-in-progress": lazy(
        "%(name)s cannot be protected now, because an operation in progress deletes or removes it, or a part of it."
    ),
}

# These are names, not ids: a comma or a number in them has no meaning.
_WITH_NAME = ("is-protected", "affects-protected-object", "cluster-has-protected-objects", "removal-in-progress")
_WITH_PERSON = ("is-protected", "affects-protected-object", "cluster-is-protected")
_NAMES = [*((code, "name") for code in _WITH_NAME), *((code, "person") for code in _WITH_PERSON)]
SENTENCES = Sentences(PROTECTIONS, dict.fromkeys(_NAMES, legible))
