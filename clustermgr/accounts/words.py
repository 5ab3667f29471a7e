"""Why a program cannot give or remove a right."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

RIGHTS = {
    "right-of-administrator": lazy("A token cannot add or remove administrators. Use the Access page."),
    "right-for-own-account": lazy(
        "A token cannot give a right to its own account, to its creator, or to their groups. Use the Access page."
    ),
    "right-could-approve": lazy(
        "This right applies to a cluster that requires approval. A token can only add readers there, so that it "
        "cannot choose its own second person. Use the Access page."
    ),
    "right-is-lower": lazy("This account or group has a higher right there. Remove that right first."),
    "right-needs-holder": lazy("Give either account or group."),
    "right-holder-unknown": lazy("“%(text)s” was not found. The Access page lists all accounts and groups."),
    "right-actions-impossible": lazy("These actions are not possible with this limit: %(actions)s."),
    "right-end-wrong": lazy("The end must be in the future, and before the year 3000."),
}

SENTENCES = Sentences(RIGHTS, {("right-holder-unknown", "text"): str, ("right-actions-impossible", "actions"): str})
