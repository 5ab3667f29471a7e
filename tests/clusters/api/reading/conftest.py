"""The sample cluster has current data, however long a test takes."""

import pytest


@pytest.fixture(autouse=True)
def stays_current(settings):
    settings.STALE_AFTER_SECONDS = 3600
