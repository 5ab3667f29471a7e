"""A shutdown whose live migrations must fail ends in a failover, which can take the room of other machines."""

import pytest

from clusters.domain.verdicts.loses import loses
from clusters.domain.verdicts.outage import restart, stop
from tests.simulation.weak_clusters import run_lines, suffer, weakened

CLUSTER = """cluster profile=2022 nodes=3 witness=share AutoBalancerMode=0
network lan
network mig use=cluster migration=1
csv vol1 on=N3
csv vol2 on=N1
vm a on=N1 memory=8g csv=vol1
vm b on=N2 memory=4g csv=vol1
vm off on=N1 memory=54g state=off csv=vol1
vm fN2 on=N2 memory=50g csv=vol1
vm fN3 on=N3 memory=50g csv=vol1
set-of large members=off
set-of later members=b after=large"""
CROSSED = ("fail link N1@lan", "run 2m", "fail link N2@mig", "run 2m")


@pytest.mark.parametrize(("faults", "outage", "causes"), [
    (CROSSED, restart("N2"), ["last-migration-fails"]),
    (CROSSED, stop("N2"), []),
    ((), restart("N2"), []),
], ids=["shutdown", "the Cluster service stops without migrations", "working links"])  # fmt: skip
def test_a_node_gets_a_yes_only_if_its_machines_can_leave_as_the_cluster_moves_them(faults, outage, causes):
    engine = weakened(CLUSTER, (), None)
    run_lines(engine, *faults)
    verdict = loses(engine.state(), outage)
    assert [reason.cause.code for reason in (*verdict.reasons, *verdict.missing)] == causes
    assert suffer(engine, outage)[1] is bool(causes)
