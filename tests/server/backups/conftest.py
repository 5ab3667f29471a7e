import pytest

from tests.fixtures.ledger import alice, bob, books, charlie, cluster, notifications_without_time_limit, pretend  # noqa: F401


@pytest.fixture(autouse=True)
def own_folder(settings, tmp_path_factory):
    """A restore leaves the previous PostgreSQL database there."""
    settings.VAR_DIR = tmp_path_factory.mktemp("var")
