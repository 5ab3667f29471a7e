import pytest

from tests.backends.windows.history.logging_cluster import LoggingCluster


@pytest.fixture
def cluster():
    return LoggingCluster()
