"""The levels of the nodes, the quorum device and the fencing device of a Pacemaker cluster."""

import pytest

from clustermgr.backends.pacemaker.observing.queries import COROSYNC_CONF, DEVICE, QUORUM
from clusters.contract.ssh.transport import Finished
from clusters.domain.addresses import with_differences
from tests.backends.pacemaker.pacemaker_programs import NODES, needs_pacemaker
from tests.backends.pacemaker.reading.test_quorum_device import CONFIGURED, NO_VOTE, NOT_REGISTERED, QUORATE, TOOL
from tests.backends.pacemaker.recordings import text
from tests.clusters.incidents.levels.pacemaker_watch import machine, parameters
from tests.clusters.incidents.levels.watch import HOUR, MINUTE

pytestmark = [pytest.mark.slow, needs_pacemaker]


def quorum_device(votes, connection):
    outputs = {QUORUM: votes, COROSYNC_CONF: text("corosync.conf") + CONFIGURED, DEVICE: TOOL.format(connection)}
    return {query: Finished(0, output, "") for query, output in outputs.items()}


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("votes", "connection"), [(NO_VOTE, "Connect failed"), (NOT_REGISTERED, "")], ids=["cut", "off"]
)
def test_a_quorum_device_without_a_vote_is_a_warning(pacemaker, votes, connection):
    pacemaker.layout.answers = quorum_device(QUORATE, "Connected")
    pacemaker.read(HOUR)
    pacemaker.assert_calm()
    pacemaker.layout.answers = quorum_device(votes.replace("Total votes:      4", "Total votes:      3"), connection)
    pacemaker.read(10 * MINUTE)
    pacemaker.assert_reported("warning", "witness arbiter.example", "quorum lab")
    pacemaker.layout.answers = quorum_device(QUORATE, "Connected")
    pacemaker.read(5 * MINUTE)
    pacemaker.assert_recovered()


def test_a_failed_fencing_device_is_a_warning(pacemaker):
    pacemaker.layout.running["fence"] = []
    pacemaker.layout.starts = {("fence", node): "failed" for node in NODES}
    pacemaker.read(10 * MINUTE)
    pacemaker.assert_reported("warning", "core-resource fence")
    pacemaker.heal()
    pacemaker.assert_recovered()


def test_a_cluster_that_cannot_lose_a_node_shows_it_at_once_and_is_an_incident_after_an_hour(pacemaker):
    pacemaker.layout.constraints = "".join(
        f'<rsc_location id="not-{node}" rsc="web" node="{node}" score="-INFINITY"/>' for node in ("node2", "node3")
    )
    pacemaker.read(55 * MINUTE)
    assert (pacemaker.level, pacemaker.lines, pacemaker.incidents) == ("warning", ["lab cannot lose a node"], [])
    pacemaker.wait(10 * MINUTE)
    pacemaker.assert_reported("warning", "no-failover lab")
    pacemaker.heal()
    pacemaker.assert_recovered()


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("is_managed", "others"), [("true", []), ("false", ["out-of-service web"])])
def test_a_drain_that_a_machine_does_not_follow_is_a_warning(pacemaker, is_managed, others):
    layout = pacemaker.layout
    layout.resources["web"] = machine("web", is_managed=is_managed)
    layout.node_attributes["node1"] = parameters("node1", standby="on")
    layout.running |= {"fence": ["node2"], "empty": ["node2", "node3"]}
    pacemaker.read(20 * MINUTE)
    pacemaker.wait(20 * MINUTE)
    pacemaker.assert_reported("warning", "drain-stuck node1", *others)
    pacemaker.heal()
    pacemaker.assert_recovered()


def test_the_removal_of_a_quorum_device_is_no_incident(pacemaker):
    """pcs stops the device's service first, and changes corosync.conf afterwards."""
    pacemaker.layout.answers = quorum_device(QUORATE, "Connected")
    pacemaker.read(HOUR)
    pacemaker.layout.answers = quorum_device(NOT_REGISTERED.replace("Total votes:      4", "Total votes:      3"), "")
    pacemaker.read(MINUTE / 2)
    assert pacemaker.incidents == []
    pacemaker.heal()
    pacemaker.assert_calm()


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("addressed", "line", "rule", "step"),
    [
        (NODES[:2], "A node of lab has no address", "address-missing", "Add the address"),
        ((*NODES, "node4"), "A node has left lab", "former-node", "Remove the address"),
    ],
)
def test_a_difference_between_members_and_addresses_is_a_warning(pacemaker, addressed, line, rule, step):
    pacemaker.see(with_differences(pacemaker.state, addressed))
    pacemaker.wait(5 * MINUTE)
    assert (pacemaker.lines, pacemaker.incidents) == ([line], [])
    pacemaker.wait(HOUR)
    pacemaker.assert_reported("warning", f"{rule} lab")
    assert [(one.title, one.href) for one in pacemaker.steps] == [(step, "/clusters/lab/connection/")]
    pacemaker.heal()
    pacemaker.assert_recovered()
