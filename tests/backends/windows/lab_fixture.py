"""The fixture `winlab`. A conftest file gets it with `from tests.backends.windows.lab_fixture import winlab`."""

from contextlib import ExitStack

import pytest

from tests.winlab.lab import Lab


@pytest.fixture
def winlab():
    """Return a function that starts a lab until the end of the test.

    It takes a Lab, or the arguments of `Lab.sized`: `winlab("2012R2", nodes=2)`, `winlab(Lab.scenario(text))`.
    """
    with ExitStack() as labs:

        def start(source="2025", **size):
            return labs.enter_context(source if isinstance(source, Lab) else Lab.sized(source, **size))

        yield start
