"""The pages of a cluster with replicas, a storage pool and further types of roles."""

import pytest

from clusters.domain.items import Role
from clusters.models import Incident
from tests.clusters.live.simulated_browser import read
from tests.winlab import mixed
from tests.winlab.control import Control
from tests.winlab.lab import Lab

pytestmark = pytest.mark.slow


@pytest.mark.thorough
def test_the_pages_show_type_name_and_state(twins_after):
    lab = Lab.sized(machines=4)
    mixed.mix(lab)
    for line in ("Replication vm-0001 Primary CRITICAL", "pool Pool1 failed"):
        Control([lab]).carry_out(line)
    twins = twins_after(lab)
    console = twins.windows

    def text(address, selector="main"):
        return read(console.get(console.root + address)).find(selector).text()

    assert all(part in text("") for part in ("pool Pool1 has failed", "replication of VM-0001 does not work"))
    assert all(part in text("roles/") for part in ("Hyper-V Replica Broker", "Scale-Out File Server", "DHCP Server"))
    for chip, numbers in (("replication", [1, 2, 3]), ("replication-problem", [1, 2])):
        assert [number for number in range(1, 5) if f"VM-000{number}" in text(f"roles/?chip={chip}")] == numbers
    assert "Replication health: normal (Replica)" in text("roles/")
    machine = next(role for role in twins.follower.state.all(Role) if role.name == "VM-0001")
    for part in ("Primary", "Replication has stopped after an error.", "Replication health: critical"):
        assert part in text(f"roles/{machine.id}")
    assert console.incidents() == [("pool-failed", "Pool1", True, 0), ("replication", "VM-0001", True, 0)]
    incident = Incident.objects.get(cluster=console.cluster, rule="replication")
    assert "The replication of VM-0001 does not work" in text(f"incidents/{incident.pk}/")
