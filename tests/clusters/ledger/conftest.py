from tests.fixtures.ledger import alice, bob, books, charlie, cluster, notifications_without_time_limit, pretend  # noqa: F401
