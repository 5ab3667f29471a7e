"""Texts of the actions that create, configure and remove roles."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words import values
from clusters.presenters.words.action_texts import ActionText, ChoiceText, QuestionText

ACTIONS = {
    "create-role": ActionText(lazy("Configure role"), lazy("Configure a role on %(what)s")),
    "rename-role": ActionText(lazy("Rename"), lazy("Rename %(what)s")),
    "remove-role": ActionText(lazy("Remove role"), lazy("Remove the role %(what)s")),
    "add-storage": ActionText(lazy("Add storage"), lazy("Add storage to %(what)s"), button=lazy("Add storage")),
    "add-resource": ActionText(lazy("Add resource"), lazy("Add a resource to %(what)s"), button=lazy("Add resource")),
    "remove-resource": ActionText(lazy("Remove resource"), lazy("Remove the resource %(what)s")),
    "set-dependencies": ActionText(
        lazy("Dependencies"), lazy("Change the dependencies of %(what)s"), button=lazy("Save dependencies")
    ),
    "add-share": ActionText(
        lazy("Add file share"), lazy("Add a file share to %(what)s"), button=lazy("Add file share")
    ),
    "remove-share": ActionText(
        lazy("Remove file share"), lazy("Remove a file share from %(what)s"), button=lazy("Remove file share")
    ),
}
QUESTIONS = {
    "new_role": QuestionText(lazy("Name of the role")),
    "role_name": QuestionText(lazy("Name of the role")),
    "role_type": QuestionText(lazy("Type")),
    "resource_type": QuestionText(lazy("Type")),
    "runs": QuestionText(lazy("Service, command line, script or client access name")),
    "access_name": QuestionText(lazy("Client access name")),
    "address": QuestionText(lazy("IP address (empty: from DHCP)")),
    "free_disk": QuestionText(lazy("Disk from Available Storage")),
    "role_disk": QuestionText(lazy("Disk")),
    "share_name": QuestionText(lazy("Name of the file share")),
    "folder": QuestionText(lazy("Folder on the disk, such as \\Shares\\Projects")),
    "shared": QuestionText(lazy("File share")),
    "depends_on": QuestionText(
        lazy("Depends on all of these (AND)"), none=lazy("The resource comes online after all of them.")
    ),
    "depends_on_any": QuestionText(
        lazy("Depends on one of these (OR)"), none=lazy("The resource comes online as soon as one of them is.")
    ),
}
CHOICES = {
    ("resource_type", "client-access-point"): ChoiceText(
        lazy("Client Access Point"), lazy("Enter the name with which clients find the role, and its address.")
    ),
    ("resource_type", "generic-service"): ChoiceText(
        values.RESOURCE_TYPES["generic-service"], lazy("Enter the name of the service, such as Spooler.")
    ),
    ("resource_type", "generic-application"): ChoiceText(
        values.RESOURCE_TYPES["generic-application"], lazy("Enter the command line that starts the application.")
    ),
    ("resource_type", "generic-script"): ChoiceText(
        values.RESOURCE_TYPES["generic-script"], lazy("Enter the path of the script, the same on all nodes.")
    ),
    **{
        ("role_type", name): ChoiceText(values.ROLE_TYPES[name])
        for name in ("file-server", "generic-service", "generic-application", "generic-script")
    },
}
OPERATIONS = {
    "create-role": lazy("Configure role"),
    "remove-role": lazy("Remove role"),
    "add-resource": lazy("Add resource"),
    "remove-resource": lazy("Remove resource"),
    "set-dependencies": lazy("Change dependencies"),
    "add-share": lazy("Add file share"),
    "remove-share": lazy("Remove file share"),
}
