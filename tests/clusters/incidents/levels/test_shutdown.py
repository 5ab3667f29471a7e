"""A whole cluster shuts down and starts, on the simulator and through the Windows backend."""

import pytest

from clusters.domain.incidents.conditions.power import PowerStage
from clusters.presenters.lists.power import finished_start, power_of
from clusters.presenters.lists.summary import summarize
from tests.clusters.incidents.levels.watch import HOUR, MINUTE

pytestmark = pytest.mark.slow

SETUP = """cluster name=LAB profile=2022 nodes=3 witness=share
csv vol1
vm web on=N1
vm db on=N2
vm lab on=N3 priority=none
"""


def names(roles):
    return sorted(role.name for role in roles)


def test_a_stop_from_outside_is_one_incident_that_offers_the_start(calm_watch_of):
    watch = calm_watch_of(SETUP)
    watch.run("stop-cluster", 5 * MINUTE)
    watch.assert_reported("critical", "quorum LAB")
    assert watch.lines == ["LAB was shut down from outside the console"]
    assert watch.steps[0].label == "Start cluster…"
    power = power_of(watch.loaded())
    assert (power.stage, names(power.expected)) == (PowerStage.OFF_FROM_OUTSIDE, ["db", "web"])
    assert power.may_switch_off
    assert summarize(watch.loaded()).headline == "Shut down from outside"
    watch.run("fail power N1 N2 N3", HOUR)
    assert watch.incidents == ["quorum LAB"]
    watch.run("heal", 20 * MINUTE)
    watch.assert_recovered()
    assert finished_start(watch.loaded()).back == 2
