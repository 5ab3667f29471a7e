"""Why the API does not find an object, or refuses a filter."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

FINDING = {
    "object-not-found": lazy("No object of this kind has the name or id “%(name)s”."),
    "name-not-unique": lazy("Several objects are called “%(name)s”. Use an id instead, such as: %(ids)s."),
    "unknown-filter": lazy("This list has no parameter “%(name)s”. Use one of these: %(known)s."),
    "unknown-filter-value": lazy("The filter does not know “%(name)s”. Use one of these: %(known)s."),
}

# The texts are shown as they are: an id must not be replaced by the name that is not unique.
SENTENCES = Sentences(
    FINDING, {("name-not-unique", "ids"): str, ("name-not-unique", "name"): str, ("object-not-found", "name"): str}
)
