"""The texts of the actions for affinity rules and sites."""

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.messages import say
from clusters.presenters.words.action_texts import ActionText, OperationText

TEXTS = {
    "set-site": ActionText(
        lazy("Site"),
        lazy("Change the site of %(what)s"),
        description=("Change the site of a node.", say("affinity-rule-immediate")),
        button=lazy("Save site"),
        operation=OperationText(lazy("Change site")),
    ),
    "add-affinity-rule": ActionText(
        lazy("New affinity rule"),
        lazy("New affinity rule in %(what)s"),
        description=("Create a rule that keeps roles together or apart.", say("affinity-rule-immediate")),
        button=lazy("Create rule"),
    ),
    "set-affinity-rule": ActionText(
        lazy("Change"),
        lazy("Change the affinity rule %(what)s"),
        description=("Change an affinity rule.", say("affinity-rule-immediate")),
        button=lazy("Save rule"),
        operation=OperationText(lazy("Change affinity rule")),
    ),
    "remove-affinity-rule": ActionText(
        lazy("Remove"),
        lazy("Remove the affinity rule %(what)s"),
        description=("Remove an affinity rule.", say("roles-stay-without-rule")),
        button=lazy("Remove rule"),
        operation=OperationText(lazy("Remove affinity rule")),
    ),
}
