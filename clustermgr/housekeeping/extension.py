"""What the app for housekeeping adds to the core."""

from clustermgr.housekeeping import admin, words
from clustermgr.housekeeping.domain.files import CheckedFiles
from clusters.domain import codec
from clusters.extending import Extension
from clusters.presenters.pages.places import HOUSEKEEPING
from clusters.presenters.search.places import CONSOLE_PAGES, ConsolePage
from clusters.presenters.words.sentences import register_sentences

EXTENSION = Extension(
    stored=codec.register_classes(CheckedFiles),
    texts=(*register_sentences(words.SENTENCES), *admin.TEXTS),
    pages=(CONSOLE_PAGES.register(ConsolePage("housekeeping", HOUSEKEEPING.label, HOUSEKEEPING.icon, "housekeeping")),),
    api=("clustermgr.housekeeping.api",),
    workers=("clustermgr.housekeeping.worker.FileCheckWorker",),
)
