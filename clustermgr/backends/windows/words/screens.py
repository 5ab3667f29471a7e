"""Sentences about the screens of Hyper-V."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

SENTENCES = Sentences({
    "screen-machine-stopped": lazy("The virtual machine is not running."),
    "screen-left-node": lazy("The virtual machine is no longer on %(node)s."),
    "screen-input-lost": lazy("%(why)s Your last keys and clicks may not have arrived. They are not sent again."),
    "screen-node-without-address": lazy("The console has no address for %(node)s. Enter it on the Connection page."),
    "screen-too-many": lazy("%(number)s VM consoles are open on %(node)s. Close one of them, or use Remote Desktop."),
    "picture-node-busy": lazy("No picture while so many VM consoles are open on %(node)s"),
    "screen-not-in-endpoint": lazy(
        "The JEA endpoint on %(node)s does not allow VM consoles for this account. Install the current endpoint, and "
        "give the account the operator's role."
    ),
    "screen-call-refused": lazy("%(node)s refused a call for the VM console with the error %(error)s."),
    "screen-viewer-not-understood": lazy("The browser sent data that the VM console cannot use. Reload the page."),
    "screen-no-remote-desktop": lazy("Only virtual machines on Windows clusters can be opened with Remote Desktop."),
    "screen-address-unusable": lazy(
        "Remote Desktop cannot use the address of %(node)s. Correct it on the Connection page."
    ),
})  # fmt: skip
