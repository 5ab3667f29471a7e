"""Creates cases, and closes their backends."""

import pytest

from tests.backends.pacemaker.needs.two_nodes import Case


@pytest.fixture
async def case():
    made = []

    def make(*arguments, **options):
        made.append(Case(*arguments, **options))
        return made[-1]

    yield make
    for one in made:
        await one.backend.close()
