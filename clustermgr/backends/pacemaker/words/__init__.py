"""The sentences for the messages of Pacemaker clusters."""

from clustermgr.backends.pacemaker.words import (
    adding,
    causes,
    cloning,
    cluster,
    connection,
    drains,
    guests,
    hosts,
    placement_reasons,
    supervision,
    switching,
    whole_cluster,
)
from clusters.presenters.words.sentences import register_sentences

TEXTS = register_sentences(
    adding.SENTENCES,
    causes.SENTENCES,
    cloning.SENTENCES,
    cluster.SENTENCES,
    connection.SENTENCES,
    drains.SENTENCES,
    guests.SENTENCES,
    hosts.SENTENCES,
    placement_reasons.SENTENCES,
    supervision.SENTENCES,
    switching.SENTENCES,
    whole_cluster.SENTENCES,
)
