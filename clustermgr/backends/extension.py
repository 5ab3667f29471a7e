"""What the app for the backends adds to the core."""

from clustermgr.backends.pacemaker import words as pacemaker_words
from clustermgr.backends.simulator.machines import old_checkpoints
from clustermgr.backends.windows import words as windows_words
from clusters.domain.codec import UPCASTS
from clusters.extending import Extension

EXTENSION = Extension(
    stored=(UPCASTS.register({"vms.vm": old_checkpoints.with_disk}),),
    texts=(*pacemaker_words.TEXTS, *windows_words.TEXTS),
)
