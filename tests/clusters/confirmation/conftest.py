from tests.fixtures.pages import alice, bob, charlie, cluster, pretend, recorder  # noqa: F401
