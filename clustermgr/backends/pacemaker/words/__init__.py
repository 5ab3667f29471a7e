"""The sentences for the messages of Pacemaker clusters."""

from clustermgr.backends.pacemaker.words import (
    adding,
    causes,
    cloning,
    cluster,
    drains,
    guests,
    hosts,
    placement_reasons,
    supervision,
    switching,
)
from clusters.presenters.words.sentences import catalogue_plus

TEXTS = catalogue_plus(
    adding.SENTENCES,
    causes.SENTENCES,
    cloning.SENTENCES,
    cluster.SENTENCES,
    drains.SENTENCES,
    guests.SENTENCES,
    hosts.SENTENCES,
    placement_reasons.SENTENCES,
    supervision.SENTENCES,
    switching.SENTENCES,
)
