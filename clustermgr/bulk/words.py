"""The sentences of bulk edits."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.fields import field_word
from clusters.presenters.words.sentences import Sentences

REFUSALS = {
    "bulk-not-offered": lazy("This cluster or role does not have the setting."),
    "bulk-not-read": lazy("The current value has not been read yet. Try again in a few minutes."),
    "bulk-has-no-number": lazy("There is no number to increase or decrease. Choose “Set to”."),
    "bulk-needs-one-adapter": lazy("Only for virtual machines with one network adapter. Use Settings for the others."),
    "bulk-needs-an-owner": lazy("At least one node must stay a possible owner. To allow all, use “All nodes”."),
    "bulk-not-a-choice": lazy("“%(value)s” is not a valid value. Use one of these: %(choices)s."),
    "bulk-no-room": lazy(
        "%(node)s has too little free memory for all these changes. Move virtual machines to other nodes first."
    ),
    "bulk-conflict": lazy("An edited setting has also changed in the cluster since the export."),
    "bulk-error-cell": lazy("“%(value)s” is an error of a formula or a script. Enter the value."),
    "bulk-lost-characters": lazy("“%(value)s” has lost characters. Save the file as UTF-8."),
    "bulk-changed-meanwhile": lazy("Left out, because somebody has changed this setting meanwhile: %(setting)s."),
}
NOTICES = {
    "bulk-changed-since-export": lazy(
        "Some settings have changed since the export, and their unedited cells do not revert that. To correct an "
        "earlier import, undo it or export again."
    ),
    "bulk-no-export-id": lazy("Lines without an export ID replace the current values, whoever has changed them."),
    "bulk-encoding-assumed": lazy(
        "This file is not in UTF-8, and was read as %(encoding)s. If letters look wrong, save it as CSV UTF-8, and "
        "import it again."
    ),
    "bulk-lines-refused": lazy("Refused lines of the file: %(count)s."),
    "bulk-export-unknown": lazy(
        "The exported values of some lines are no longer known. These lines may revert what others have changed since."
    ),
    "bulk-settings-not-read": lazy("Some settings were not read again, and can be 15 minutes old or older. %(why)s"),
    "bulk-read-skipped": lazy("The preview has not waited for the cluster."),
}
ENDINGS = {
    "bulk-already-started": lazy("Another start was faster."),
    "bulk-requested-before": lazy("You have already requested approval for the same changes."),
    "bulk-not-reported": lazy("The operation has succeeded, but the cluster does not report the new value."),
    "bulk-stopped": lazy("Stopped by %(user)s."),
    "bulk-not-approved": lazy("The request was not approved."),
    "bulk-restored": lazy("The console was restored from a backup. The result is unknown."),
    "bulk-operation-missing": lazy("The operation is no longer stored. The result is unknown."),
}

SENTENCES = Sentences(
    {**REFUSALS, **NOTICES, **ENDINGS},
    {("bulk-changed-meanwhile", "setting"): field_word},
)
