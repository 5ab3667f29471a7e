"""What the app for housekeeping adds to the core."""

from clustermgr.housekeeping import admin, words
from clustermgr.housekeeping.domain.files import CheckedFiles
from clusters.domain import codec
from clusters.extending import Extension
from clusters.presenters.pages.places import HOUSEKEEPING
from clusters.presenters.search.places import CONSOLE_PAGES, ConsolePage
from clusters.presenters.words.sentences import catalogue_plus

EXTENSION = Extension(
    stored=codec.classes_plus(CheckedFiles),
    texts=(*catalogue_plus(words.SENTENCES), *admin.TEXTS),
    pages=(CONSOLE_PAGES.plus(ConsolePage("housekeeping", HOUSEKEEPING.label, HOUSEKEEPING.icon, "housekeeping")),),
    api=("clustermgr.housekeeping.api",),
    workers=("clustermgr.housekeeping.worker.FileCheckWorker",),
)
