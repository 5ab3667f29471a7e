"""The texts of copies and rehearsals."""

from clustermgr.rehearsals.words import copy_differences, copy_refusals, refusals
from clusters.presenters.words.sentences import catalogue_plus

TEXTS = catalogue_plus(copy_differences.SENTENCES, copy_refusals.SENTENCES, refusals.SENTENCES)
