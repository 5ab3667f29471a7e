"""What the app for connections adds to the core."""

from clustermgr.connections import admin, words
from clusters.extending import Extension

EXTENSION = Extension(
    texts=(*words.TEXTS, *admin.TEXTS),
    workers=("clustermgr.connections.worker.SelfTestWorker",),
)
