"""The levels of nodes and of the quorum, on the simulator and through the Windows backend."""

import pytest

from tests.clusters.incidents.levels.watch import MINUTE

pytestmark = pytest.mark.slow

FOUR_NODES = "cluster name=LAB profile=2022 nodes=4 witness=share {}\ncsv vol1 on=N1\nvm web on=N2\n"
LONG_ISOLATION = FOUR_NODES.format("ResiliencyDefaultPeriod=3600")


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("node", "level"), [("N2", "unknown"), ("N3", "warning")])
def test_an_isolated_node_is_a_warning_and_unknown_while_it_has_roles(calm_watch_of, node, level):
    watch = calm_watch_of(LONG_ISOLATION)
    watch.run(f"fail isolate {node}", MINUTE)
    assert (watch.level, watch.lines) == (level, [f"{node} is isolated"])
    watch.wait(10 * MINUTE)
    watch.assert_reported(level, f"node-isolated {node}")
    watch.run("heal", 5 * MINUTE)
    watch.assert_recovered()


@pytest.mark.thorough_variants
def test_an_isolated_node_that_does_not_return_is_down(calm_watch_of):
    watch = calm_watch_of(FOUR_NODES.format(""))
    watch.run("fail isolate N2", MINUTE)
    assert (watch.level, watch.incidents) == ("unknown", ["node-isolated N2"])
    watch.wait(30 * MINUTE)
    watch.assert_reported("critical", "node-down N2")
    watch.run("heal", 10 * MINUTE)
    watch.assert_recovered()


@pytest.mark.thorough_variants
def test_a_quarantined_node_is_a_warning(calm_watch_of):
    watch = calm_watch_of(FOUR_NODES.format("QuarantineThreshold=1"))
    watch.run("fail isolate N2\nrun 30s\nheal", 2 * MINUTE)
    watch.wait(10 * MINUTE)
    watch.assert_reported("warning", "node-quarantined N2")
    watch.run("start-node N2 clear-quarantine", 5 * MINUTE)
    watch.assert_recovered()


@pytest.mark.thorough_variants
def test_a_drain_that_cannot_move_a_machine_is_a_warning(calm_watch_of):
    watch = calm_watch_of(FOUR_NODES.format(""))
    watch.run("fail migration-fails web\npause N2 drain", 30 * MINUTE)
    watch.wait(20 * MINUTE)
    watch.assert_reported("warning", "drain-stuck N2")
    watch.run("heal\nresume N2", 5 * MINUTE)
    watch.assert_recovered()


@pytest.mark.thorough_variants
def test_a_forced_quorum_is_critical_until_the_majority_is_back(calm_watch_of):
    watch = calm_watch_of("cluster name=LAB profile=2022 nodes=5\nrole files on=N1\n")
    watch.run("fail power N3 N4 N5\nrun 1m\nstart-node N1 force", 10 * MINUTE)
    assert watch.state.cluster.forced
    assert (watch.level, watch.incidents) == (
        "critical",
        ["node-down N3", "node-down N4", "node-down N5", "quorum LAB"],
    )
    assert "quorum" in watch.alerts
    watch.run("heal", 10 * MINUTE)
    watch.assert_recovered()


@pytest.mark.thorough_variants
def test_a_cluster_that_does_not_respond_is_unknown(calm_watch_of):
    watch = calm_watch_of(FOUR_NODES.format(""))
    watch.fall_silent()
    assert (watch.level, watch.lines) == ("unknown", ["LAB does not respond"])
    watch.wait(10 * MINUTE)
    watch.assert_reported("unknown", "no-response LAB")
    watch.respond()
    watch.wait(5 * MINUTE)
    watch.assert_recovered()
