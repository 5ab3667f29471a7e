"""What a command takes from a virtual machine."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

LOSSES = {
    "offline-action-turns-off": lazy("%(names)s: the offline action is Turn off. Data can be lost, as in a power cut."),
    "offline-action-will-turn-off": lazy(
        "%(names)s: Take offline and Move are then like a power cut. Data can be lost."
    ),
    "stop-action-will-turn-off": lazy("%(names)s: a shutdown of the host is then like a power cut. Data can be lost."),
    "running-machine-loses-memory": lazy("%(names)s: loses memory while running. Applications can fail."),
    "running-machine-loses-disk": lazy("%(names)s: loses the disk %(name)s while running. Applications can fail."),
    "running-machine-loses-network": lazy("%(names)s: loses network connections while running."),
    "machine-loses-tpm": lazy("%(names)s: without the TPM, a guest with BitLocker starts only with its recovery key."),
    "present-state-not-kept": lazy(
        "%(names)s: the current state is not kept. All changes since the checkpoint are lost."
    ),
    "before-applying": lazy("Before applying %(checkpoint)s"),
    "before-applying-one": lazy("Before applying a checkpoint (%(number)s)"),
    "checkpoint-not-restorable": lazy("A deleted checkpoint cannot be restored."),
    "checkpoints-not-restorable": lazy("The checkpoints that continue it are deleted, too, and cannot be restored."),
}

SENTENCES = Sentences(LOSSES)
