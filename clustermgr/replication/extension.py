"""What the app for replication adds to the core."""

from clustermgr.replication.services import old_primaries
from clustermgr.replication.words import starts
from clusters.extending import Extension
from clusters.operations.admitting import COMMAND_REFUSALS
from clusters.presenters.pages.places import REPLICATION
from clusters.presenters.search.places import CONSOLE_PAGES, ConsolePage
from clusters.presenters.words.sentences import register_sentences

EXTENSION = Extension(
    rules=(COMMAND_REFUSALS.register(old_primaries.start_refusal),),
    texts=register_sentences(starts.SENTENCES),
    pages=(CONSOLE_PAGES.register(ConsolePage("replication", REPLICATION.label, REPLICATION.icon, "replication")),),
    api=("clustermgr.replication.api",),
)
