"""What the app for the backends adds to the core."""

from clustermgr.backends.pacemaker import words as pacemaker_words
from clustermgr.backends.windows import words as windows_words
from clusters.extending import Extension

EXTENSION = Extension(
    texts=(*pacemaker_words.TEXTS, *windows_words.TEXTS),
)
