"""What must hold for a setting that is added later."""

import pytest

from tests.clusters.domain.verdicts.small_cluster import PACEMAKER, cluster
from vms.domain.commands import SetMachine
from vms.domain.settings import refusal


@pytest.mark.parametrize("value", [("start_action", "always"), ("stop_action", "save"), ("secure_boot", "windows")])
def test_a_setting_that_libvirt_lacks_is_refused_before_it_is_sent(value):
    assert refusal(cluster(PACEMAKER), SetMachine("web", (value,))).code == "setting-not-with-pacemaker"
