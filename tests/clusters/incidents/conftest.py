"""A stored cluster, and a writer of its ledger."""

from tests.fixtures.ledger import alice, bob, books, charlie, cluster, pretend

__all__ = ("alice", "bob", "books", "charlie", "cluster", "pretend")
