"""The texts of the actions that create, configure and remove roles."""

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.messages import say
from clusters.presenters.words.action_texts import ActionText, FieldWords, OperationText
from clusters.presenters.words.command_fields import as_choice, as_names
from clusters.presenters.words.questions import QUESTIONS, choice_label

TEXTS = {
    "create-role": ActionText(
        lazy("Configure role"),
        lazy("Configure a role on %(what)s"),
        description=("Create a role, such as a file server or a generic service.", say("role-starts")),
        operation=OperationText(
            lazy("Configure role"),
            {
                "node": FieldWords(lazy("Owner Node"), as_names),
                "priority": FieldWords(QUESTIONS["priority"].label, as_choice("priority")),
            },
        ),
    ),
    "rename-role": ActionText(
        lazy("Rename"), lazy("Rename %(what)s"), description=("Rename a role.", say("access-name-stays"))
    ),
    "add-share": ActionText(
        lazy("Add file share"),
        lazy("Add a file share to %(what)s"),
        description=("Add a file share to a file server.", say("share-is-added")),
        button=lazy("Add file share"),
    ),
    "remove-share": ActionText(
        lazy("Remove file share"),
        lazy("Remove a file share from %(what)s"),
        description=("Remove a file share from a file server.", say("share-files-stay")),
        button=lazy("Remove file share"),
    ),
    "add-storage": ActionText(
        lazy("Add storage"),
        lazy("Add storage to %(what)s"),
        description=("Add a disk from Available Storage to a role.", say("added-resource-starts")),
        button=lazy("Add storage"),
        operation=OperationText(
            lazy("Add resource"),
            {
                "resource_type": FieldWords(
                    lazy("Type"),
                    lambda value, names: (
                        _("Disk") if value == "physical-disk" else choice_label("resource_type", value)
                    ),
                )
            },
        ),
    ),
    "add-resource": ActionText(
        lazy("Add resource"),
        lazy("Add a resource to %(what)s"),
        description=("Add a resource to a role.", say("added-resource-starts")),
        button=lazy("Add resource"),
    ),
    "remove-role": ActionText(
        lazy("Remove role"),
        lazy("Remove the role %(what)s"),
        description=("Remove a role from the cluster.", say("role-is-removed"), say("clients-disconnected")),
    ),
    "set-dependencies": ActionText(
        lazy("Dependencies"),
        lazy("Change the dependencies of %(what)s"),
        description=("Change on which resources a resource depends.", say("dependencies-decide-order")),
        button=lazy("Save dependencies"),
        operation=OperationText(lazy("Change dependencies")),
    ),
    "remove-resource": ActionText(
        lazy("Remove resource"),
        lazy("Remove the resource %(what)s"),
        description=("Remove a resource from its role.", say("resource-is-removed")),
    ),
}
