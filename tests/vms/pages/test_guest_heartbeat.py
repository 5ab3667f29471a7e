import re

import pytest
from django.test import Client

from clusters.models import Cluster
from tests.support import sample_cluster
from vms.domain.items import Heartbeat, Power, VirtualMachine


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("power", "heartbeat", "expected"),
    [
        (Power.RUNNING, Heartbeat.OK, "OK"),
        (Power.RUNNING, Heartbeat.NONE, "not monitored"),
        (Power.OFF, Heartbeat.NONE, ""),
    ],
)
def test_the_page_of_a_machine_shows_its_heartbeat(
    alice: Client, cluster: Cluster, power: Power, heartbeat: Heartbeat, expected: str
) -> None:
    machine = VirtualMachine("dc-01", "DC-01", "dc-01", owner="ams-hv01", power=power, heartbeat=heartbeat)
    sample_cluster.store(cluster, instead=(machine,))
    shown = alice.get("/clusters/ams/roles/dc-01").content.decode()
    assert "".join(re.findall(r">Heartbeat: ([^<]+?)\s*<", shown)) == expected
