"""The texts of copies and rehearsals."""

from clustermgr.rehearsals.words import copy_differences, copy_refusals, refusals
from clusters.presenters.words.sentences import register_sentences

TEXTS = register_sentences(copy_differences.SENTENCES, copy_refusals.SENTENCES, refusals.SENTENCES)
