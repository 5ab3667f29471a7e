"""The risk, the impact and the harm gate agree on which roles stop with a node or a disk."""

import pytest

from clusters.domain.actions.command_risks import Assessment
from clusters.domain.bookings import may_run
from clusters.domain.commands import EvictNode, ShutDownNode, StopNode, TakeDiskOffline
from clusters.domain.items import Disk, Role
from clusters.domain.requests.announced_stops import announced_roles
from clusters.models import Operation
from tests.impacts.drawing import HISTORIES, drawn_cluster
from vms.domain.commands import SetOfflineAction, TurnOffMachine
from vms.domain.items import OfflineAction


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(len(HISTORIES)))
def test_the_impact_has_each_role_that_raises_the_risk_or_passes_the_gate(seed):
    state = drawn_cluster(seed).state()
    running = {role.id for role in state.all(Role) if may_run(role) and role.is_workload}
    leaving = [kind(node.id) for node in state.nodes() for kind in (StopNode, ShutDownNode, EvictNode)]
    for command in (*leaving, *(TakeDiskOffline(disk.id) for disk in state.all(Disk))):
        assessed = Assessment([command], state)
        shown = {one.role for one in assessed.harms.interruptions()}
        others = {effect.role for effect in assessed.side_effects} | announced_roles(state, command)
        assert "" in shown or others & running <= shown, command


def test_a_power_cut_as_a_side_effect_needs_the_typed_name(console):
    console.engine.change(console.engine.facts.cluster, properties=(("DrainOnShutdown", "0"),))
    console.change_outside(SetOfflineAction("app", OfflineAction.TURN_OFF))
    console.advance(1)
    assert "typed" not in console.dialog("shut-down-node", "node", "N2").fields
    form = console.dialog("shut-down-node", "node", "N1")
    assert "Type the name exactly as shown." in console.confirm(form).text
    del form.fields["typed"]
    assert "Type the name exactly as shown." in console.confirm(form).text
    form.fields["typed"] = "N1"
    console.confirm(form)
    assert Operation.objects.get().status == "queued"


def test_moving_a_machine_that_is_off_warns_of_nothing(console):
    console.change_outside(SetOfflineAction("app", OfflineAction.TURN_OFF))
    console.change_outside(TurnOffMachine("app"))
    console.advance(1)
    for action in ("move-machine", "quick-migrate"):
        text = console.dialog(action, "role", "app").text
        assert "only gets another owner" in text
        assert "Clients lose" not in text
        assert "can be lost" not in text
