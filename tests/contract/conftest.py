"""Contract tests run for each cluster; `lab` needs a real one."""

from collections.abc import AsyncIterator

import pytest
import pytest_asyncio

from tests.contract.cluster_under_test import ClusterUnderTest
from tests.contract.recorded_cluster import RecordedCluster
from tests.contract.simulated_cluster import SimulatedCluster
from tests.contract.windows_cluster import WindowsCluster
from tests.lab.contract_cluster import LabCluster


@pytest_asyncio.fixture
async def cluster(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> AsyncIterator[ClusterUnderTest]:
    """Return a new cluster of that name."""
    created: ClusterUnderTest
    if request.param == "simulated":
        created = SimulatedCluster(monkeypatch)
    elif request.param == "replayed":
        created = RecordedCluster()
    elif request.param == "windows":
        created = WindowsCluster()
    else:
        request.getfixturevalue("machines")
        created = LabCluster(request.getfixturevalue("lab"))
    yield created
    await created.close()
