"""Pacemaker fences a node that has left with an unmanaged resource, as soon as it manages that resource again."""

import pytest

from clustermgr.backends.pacemaker.forecasting import harm_checks
from clusters.domain.commands import MaintainCluster, ManageRole
from tests.backends.pacemaker.acting.test_harm_checks import Hosts, cib, observed, refused
from tests.backends.pacemaker.pacemaker_programs import meta, needs_pacemaker

pytestmark = needs_pacemaker

LEFT = 'in_ccm="false" crmd="offline" join="down" expected="down"'
LOST = 'in_ccm="false" crmd="offline" join="down" expected="member"'
DEVICE = '<primitive id="power" class="stonith" type="fence_dummy"/>'
CLONE = '<clone id="volume-clone">'


def without_node3(state, command):
    """Return a cluster whose volume is still mounted on node3, and which the command makes Pacemaker manage again."""
    is_maintenance = isinstance(command, MaintainCluster)
    options = {"stonith-enabled": "true", "maintenance-mode": str(is_maintenance).lower()}
    unmanaged = "" if is_maintenance else meta("volume-clone", is_managed="false")
    return cib(options=options, states={"node3": state}).replace(CLONE, DEVICE + CLONE + unmanaged)


def hosts(on_node3):
    return Hosts({"node1": {"web"}, "node2": {"db"}, "node3": on_node3}, local=frozenset({"outside"}))


@pytest.mark.slow_variants
@pytest.mark.parametrize("command", [ManageRole("volume-clone", on=True), MaintainCluster(on=False)])
@pytest.mark.parametrize(
    ("on_node3", "reason"),
    [({"outside"}, ("would-fence-machines", "outside")), (None, ("would-fence-unread-node", None)), (set(), None)],
    ids=["a machine runs", "no answer", "empty"],
)
async def test_a_command_makes_pacemaker_fence_only_an_empty_node(tmp_path, command, on_node3, reason):
    cluster = await observed(without_node3(LEFT, command), tmp_path, hosts(on_node3))
    assert await refused(cluster, command) == reason


async def test_maintenance_mode_can_end_so_that_a_lost_node_is_fenced(tmp_path):
    command = MaintainCluster(on=False)
    cluster = await observed(without_node3(LOST, command), tmp_path, hosts(None))
    assert await refused(cluster, command) is None


@pytest.mark.slow
@pytest.mark.parametrize("command", [ManageRole("volume-clone", on=True), MaintainCluster(on=False)])
async def test_the_fencing_is_expected_if_the_scheduler_gives_no_plan(tmp_path, monkeypatch, command):
    async def too_slow(*_):
        raise TimeoutError

    cluster = await observed(without_node3(LEFT, command), tmp_path, hosts({"outside"}))
    monkeypatch.setattr(harm_checks, "plan_commands", too_slow)
    assert await refused(cluster, command) == ("would-fence-machines", "outside")
