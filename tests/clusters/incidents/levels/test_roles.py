"""The levels of replicas and of roles that share a node, on the simulator and through the Windows backend."""

import pytest

from tests.clusters.incidents.levels.watch import HOUR, MINUTE

pytestmark = pytest.mark.slow

CLUSTER = "cluster name=LAB profile=2022 nodes=3 witness=share\ncsv vol1 on=N1\n"
REPLICATED = CLUSTER + "broker BRK on=N1\nvm web on=N1\nreplicate web server=DR-BRK interval=300\n"


@pytest.mark.thorough_variants
def test_a_critical_replication_is_critical(calm_watch_of):
    watch = calm_watch_of(REPLICATED)
    watch.run("fail replication-link", 20 * MINUTE)
    watch.wait(20 * MINUTE)
    watch.assert_reported("critical", "replication web")
    watch.run("heal\nrun 1m\nresume-replication web", 20 * MINUTE)
    watch.assert_recovered()


@pytest.mark.thorough_variants
def test_a_replica_that_is_too_old_is_a_warning(calm_watch_of):
    watch = calm_watch_of(REPLICATED)
    watch.run("pause-replication web", 30 * MINUTE)
    watch.wait(20 * MINUTE)
    watch.assert_reported("warning", "replication web")
    watch.run("resume-replication web", 20 * MINUTE)
    watch.assert_recovered()


@pytest.mark.thorough_variants
def test_roles_that_should_be_apart_and_share_a_node_are_a_warning(calm_watch_of):
    watch = calm_watch_of(CLUSTER + "vm dc1 on=N1 apart=dc\nvm dc2 on=N2 apart=dc\n")
    watch.run("live-migrate dc2 to=N1", HOUR)
    watch.assert_reported("warning", "roles-together LAB")
    watch.run("live-migrate dc2 to=N3", 5 * MINUTE)
    watch.assert_recovered()
