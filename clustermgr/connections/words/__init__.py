"""The sentences for the results of connection tests and self-tests."""

from clustermgr.connections.words import action_test, connection_tests, self_test
from clusters.presenters.words.sentences import register_sentences

TEXTS = register_sentences(connection_tests.SENTENCES, self_test.SENTENCES, action_test.SENTENCES)
