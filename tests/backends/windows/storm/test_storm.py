"""Whatever the pages offer: no machine stops unannounced, no other machine loses a file, and the console shows what
runs where. The seed decides the choices; the order of the lab's answers also depends on the computer."""

import pytest

from tests.backends.windows.storm.storm import storm

STORMS = [
    pytest.param(0, 30, "", marks=pytest.mark.slow),
    *(pytest.param(seed, 200, "", marks=pytest.mark.thorough) for seed in (1, 2, 3)),
    pytest.param(4, 60, "2019", marks=pytest.mark.thorough),
    pytest.param(5, 60, "2025", marks=pytest.mark.thorough),
]


@pytest.mark.thorough
@pytest.mark.parametrize(("seed", "steps", "pool_version"), STORMS)
async def test_the_console_does_no_harm(seed, steps, pool_version):
    async with storm(seed, pool_version) as blowing:
        try:
            for _ in range(steps):
                await blowing.step()
        finally:
            print(f"seed {seed}", *blowing.history, sorted(blowing.results.items()), *blowing.findings, sep="\n")
    assert blowing.findings == []
    succeeded = {name for name, phase in blowing.results if phase == "succeeded"}
    assert len(succeeded) >= steps // 10, "the cluster was hardly usable"
