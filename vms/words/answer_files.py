"""The answer files of Windows guests."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

SETUP_LABELS = {
    "computer_name": lazy("Computer name"),
    "admin_password": lazy("Administrator password"),
    "time_zone": lazy("Time zone"),
    "locale": lazy("Language and region"),
    "ip_address": lazy("IP address"),
    "gateway": lazy("Default gateway"),
    "dns_servers": lazy("DNS servers"),
}
SENTENCES = Sentences(
    {
        "guest-password-forgotten": lazy(
            "The console no longer has the administrator password. Use New virtual machine to enter it again."
        ),
        "guest-password-unreadable": lazy(
            "The console cannot decrypt the administrator password. Give all its processes the same encryption keys."
        ),
        "answer-file-needs-template": lazy("An answer file needs a Windows template that is not a cloud image."),
        "answer-file-is-deleted": lazy(
            "The medium with the answer file is ejected and deleted. If Windows has not read it yet, Windows asks for "
            "its settings on the screen."
        ),
        "answer-file-of-saved-machine": lazy("The saved state needs the medium. Start the virtual machine first."),
        "answer-file-not-found": lazy("The answer file was not found. It may be on %(disk)s, which is not online."),
        "answer-file-stays": lazy("%(file)s contains the administrator password, and was not deleted. %(why)s"),
        "checkpoint-may-need-answer-file": lazy(
            "A checkpoint may need this file. Delete the checkpoints, or change the password in Windows."
        ),
    }
)
