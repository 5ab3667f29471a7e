import pytest


@pytest.fixture(autouse=True)
def data_stays_current(settings):
    """No controller reads the cluster again, however long a test takes."""
    settings.STALE_AFTER_SECONDS = 3600
