import pytest
from django.utils import timezone

from tests.backends.windows.pages.consoles import Twins


@pytest.fixture
def twins_after(db, monkeypatch):
    """Return a function that runs the scenario of a lab. The console has the lab's time, so no data are ever old."""

    def run(lab):
        monkeypatch.setattr(timezone, "now", lab.engine.moment)
        twins = Twins(lab)
        twins.run()
        return twins

    return run
