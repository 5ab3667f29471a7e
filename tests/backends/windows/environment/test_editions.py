"""Azure Local gets no Windows Update, also through an endpoint that reports no edition."""

from dataclasses import replace

import pytest

from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.state.editions import AZURE_LOCAL, MAY_BE_AZURE_LOCAL, windows_update_refusal
from clusters.domain.items import Role
from clusters.domain.messages import NOTHING
from tests.backends.windows.lab_reader import LabReader
from tests.winlab.lab import Lab


class OlderEndpoint(LabReader):
    """Only the nodes in `renewed` report their edition."""

    def __init__(self, build, s2d, last_seen=None):
        super().__init__(Lab.sized(nodes=2, machines=1), last_seen)
        self.lab.set_build(build)
        self.s2d, self.renewed = s2d, ()

    def reply_to(self, read):
        reply = super().reply_to(read)
        tables = {name: table for name, table in reply.tables.items() if name != "system" or read.node in self.renewed}
        if found := tables.get("cluster"):
            tables["cluster"] = replace(found, values=[["S2DEnabled", self.s2d, False], *found.values])
        return replace(reply, tables=tables)

    def refusal(self):
        self.read(Read(Part.CLUSTER), Read(Part.HOST, "N1"), Read(Part.HOST, "N2"))
        return windows_update_refusal(self.state)


@pytest.mark.parametrize(
    ("build", "s2d", "refusal"),
    [
        (26100, 0, NOTHING),
        (26100, 1, MAY_BE_AZURE_LOCAL),
        (20348, 1, MAY_BE_AZURE_LOCAL),
        (17763, 1, NOTHING),
        (25398, 0, AZURE_LOCAL),
    ],
)
def test_build_and_storage_decide_until_one_node_reports_its_edition(build, s2d, refusal):
    reader = OlderEndpoint(build, s2d)
    assert reader.refusal() == refusal
    reader.renewed = {"N2"}
    assert reader.refusal() == NOTHING


def test_azure_local_is_recognized_by_its_updater_and_remembered():
    reader = OlderEndpoint(26100, 0)
    engine = reader.lab.engine
    with reader.lab.lock:
        engine.put(replace(engine.facts.find(Role, "VM-0001"), name="Azure Stack HCI Update Service Cluster Group"))
        reader.lab.publish()
    assert reader.refusal() == AZURE_LOCAL
    assert OlderEndpoint(26100, 0, reader.state).refusal() == AZURE_LOCAL
