"""Texts about cloning virtual machines."""

from collections.abc import Sequence

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.states import NodeState
from clusters.presenters.actions.current_values import KNOWN, READS
from clusters.presenters.words.action_texts import QuestionText
from clusters.presenters.words.catalogue.refusals import memory
from clusters.presenters.words.names import name_of
from clusters.presenters.words.questions import QUESTIONS
from clusters.presenters.words.sentences import Sentences, reasons, register_sentences
from vms.domain import sizing
from vms.domain.actions.cloning import offers_new_identity

REFUSALS = {
    "clone-needs-off": lazy("Shut it down first, for a consistent copy."),
    "clone-of-saved": lazy(
        "A part of the data is still in the saved memory. Start the virtual machine, and then shut it down."
    ),
    "clone-of-replica": lazy("The disks of a replica change while it is off. Clone the primary virtual machine."),
    "clone-without-disks": lazy("The console knows no disk of this virtual machine, so there is nothing to copy."),
    "clone-size-unknown": lazy("The size of the disk %(name)s is unknown, so its copy could fill the volume."),
    "clone-space-unknown": lazy("The free space on %(disk)s is unknown, so the copy could fill the volume."),
    "clone-disk-shared": lazy("Another virtual machine also uses the disk %(name)s. Detach this disk first."),
    "clone-name-invalid": lazy(
        "The name of a clone has at most %(most)s characters, and no slashes or invisible characters."
    ),
    "clone-name-incomplete": lazy(
        "Files of another virtual machine named %(name)s still exist. Delete them, or choose another name."
    ),
    "clone-identity-impossible": lazy(
        "A clone can get its own name and address only on Pacemaker, if the console has created the original from a "
        "cloud image with an account."
    ),
    "clone-one-machine": lazy("Select only one virtual machine to clone."),
    "busy-cloning": lazy("The virtual machine is being cloned. Wait, or cancel that."),
    "clone-original-changed": lazy("The original was started or changed while its disks were copied."),
}
PROGRESS = {
    "cloning": lazy("Copying the disks to %(disk)s for a clone"),
    "clone-copying": lazy("Copying disk %(number)s of %(count)s for %(machine)s"),
}
WITH_REASON = {
    "later-clone-refused": lazy("Nothing was requested, because the copy %(name)s is not possible: %(reason)s"),
    "clone-removed": lazy("%(machine)s was not created: %(reason)s The incomplete copy was removed."),
    "clone-left": lazy(
        "%(machine)s was not created: %(reason)s The incomplete copy could not be removed. Use “Delete an incomplete "
        "virtual machine” later."
    ),
}
EFFECTS = {
    "clone-copies-disks": lazy(
        "Each clone gets a copy of all disks. The original does not change, and must stay off until all copies are "
        "complete."
    ),
    "clone-needs-space": lazy("Each clone needs up to %(size_mb)s on its volume."),
    "clone-space-checked-later": lazy("The sizes of the disks are read, and the space is checked, before the copy."),
    "clone-keeps-guest": lazy(
        "A clone has its own ID and MAC addresses, but the computer name, fixed IP addresses and passwords of the "
        "original."
    ),
    "clone-may-lack-network": lazy(
        "The clone of a Linux guest, such as a cloud image, may have no network or get the DHCP address of the "
        "original. To correct that in the VM console, you need an account with a password."
    ),
    "clone-with-cloud-init": lazy(
        "With cloud-init, a clone gets its own computer name, SSH host keys and DHCP address. Accounts and passwords "
        "stay the same."
    ),
    "clone-without-cloud-init": lazy(
        "Without cloud-init, a clone keeps the computer name of the original, and usually has no network."
    ),
    "clone-may-keep-addresses": lazy(
        "If somebody has set fixed IP addresses or disabled cloud-init inside %(role)s, the clone may use the same "
        "addresses. Clients may then reach the wrong virtual machine, or neither."
    ),
    "clone-without-checkpoints": lazy("A clone gets the current state, without the checkpoints."),
    "clone-has-new-tpm": lazy("A clone gets an empty TPM. Encrypted disks then need their recovery key."),
    "clone-is-connected": lazy(
        "The clone uses the computer name and fixed IP addresses of %(role)s on the same network. Clients may reach "
        "the wrong virtual machine, or neither."
    ),
    "clone-first-connected": lazy(
        "%(machine)s is a clone of %(name)s, and has not been on a network yet. If its guest still has the computer "
        "name and fixed IP addresses of the original, clients may reach the wrong virtual machine, or neither."
    ),
    "clone-adapters-unread": lazy(
        "%(machine)s is a clone of %(name)s, and its network adapters have not been read. If they are connected, "
        "clients may reach the wrong virtual machine, or neither. Open its settings to read them."
    ),
}
SENTENCES = Sentences(
    {**REFUSALS, **PROGRESS, **WITH_REASON, **EFFECTS},
    {**{(code, "reason"): reasons for code in WITH_REASON}, ("clone-needs-space", "size_mb"): memory},
)


def _volumes(state: State, key: Key) -> Sequence[tuple[str, str]]:
    volumes = ((volume.id, volume.name) for volume in sizing.shared_volumes(state))
    return [("", _("The volume with most free space")), *volumes]


def _nodes(state: State, key: Key) -> Sequence[tuple[str, str]]:
    nodes = ((node.id, node.name) for node in state.nodes() if node.state is NodeState.UP)
    return [("", _("Best possible node")), *nodes]


ACTION = "clone-machine"
TEXTS = (
    *register_sentences(SENTENCES),
    QUESTIONS.register_unique(
        {
            "clone_name": QuestionText(lazy("Name of the clone")),
            "copies": QuestionText(
                lazy("Number of copies"), "1", lazy("Further copies get the next numbers in their names.")
            ),
            "owner": QuestionText(lazy("Owner Node")),
            "connect": QuestionText(lazy("Connect the network adapters like those of the original")),
            "start": QuestionText(lazy("Start the clone")),
            "new_identity": QuestionText(lazy("Give the clone its own name and address with cloud-init")),
        }
    ),
    KNOWN.register({(ACTION, "volume"): _volumes, (ACTION, "owner"): _nodes}),
    READS.register(
        {
            (ACTION, "clone_name"): lambda state, key: sizing.free_name(state, name_of(state, key)),
            (ACTION, "owner"): lambda state, key: "",
            (ACTION, "new_identity"): offers_new_identity,
        }
    ),
)
