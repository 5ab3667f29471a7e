"""Neither the scheduler's plan nor a command that has waited does more than was confirmed."""

import pytest

from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.commands import MoveRole, PauseNode, StopRole
from clusters.domain.impacts.grades import Treatment
from clusters.domain.items import Role, key_of
from clusters.domain.values.impact import DOWN, LOST, NO_HARM, Impact
from tests.backends.pacemaker.acting.test_harm_checks import cib, observed, refused
from tests.backends.pacemaker.acting.test_moves import cluster, replay
from tests.backends.pacemaker.machines.test_migration_queue import ARRIVED, UNDER_WAY, changes_made
from tests.backends.pacemaker.pacemaker_programs import needs_pacemaker
from vms.domain.actions.interruptions import grade_of_machine
from vms.domain.items import Power, VirtualMachine

NEEDS_VOLUME = "".join(f'<rsc_order id="{name}-after" first="volume-clone" then="{name}"/>' for name in ("web", "db"))
RESTARTS = {DOWN: 1}
STOPS = {DOWN: 1, LOST: 1}


@pytest.mark.thorough_variants
@needs_pacemaker
@pytest.mark.slow
@pytest.mark.parametrize(("command", "confirmed", "is_refused"), [
    (PauseNode("1"), NO_HARM, False),
    (PauseNode("1"), Impact({"role/db": RESTARTS}, has_forecast=True), True),
    (PauseNode("1"), Impact({"role/web": RESTARTS}, has_forecast=True), False),
    (StopRole("volume-clone"), Impact({"role/web": RESTARTS, "role/db": STOPS}, has_forecast=True), True),
    (StopRole("volume-clone"), Impact({"role/web": STOPS, "role/db": STOPS}, has_forecast=True), False),
])  # fmt: skip
async def test_a_forecast_limits_what_the_scheduler_may_interrupt(
    tmp_path, monkeypatch, command, confirmed, is_refused
):
    pacemaker = await observed(cib(NEEDS_VOLUME, web={"allow_migrate": "false"}), tmp_path)
    confirmations = pacemaker.backend.harm_checks.confirmations
    monkeypatch.setattr(confirmations, "require", lambda key: None)  # as if only the scheduler foresaw it
    confirmations.add("k", command, confirmed)
    assert await refused(pacemaker, command) == (("more-than-confirmed", None) if is_refused else None)


@pytest.mark.parametrize("command", [MoveRole("vm2", "1"), StopRole("big")])
@pytest.mark.parametrize("is_worse", [False, True])
async def test_a_command_is_compared_after_its_wait(command, is_worse):
    pacemaker, nodes = cluster(UNDER_WAY)
    backend = Libvirt(pacemaker)
    state = (await backend.observe("")).state
    await backend.submit("k", command, Assessment([command], state).impact)
    assert not changes_made(nodes)
    if is_worse:
        machine = VirtualMachine(command.role, command.role, command.role, power=Power.PAUSED_CRITICAL)
        pacemaker.harm_checks.confirmations.state = state.with_changes([(key_of(machine), machine)])
    replay(nodes, ARRIVED)
    task = (await backend.observe("")).tasks.get("k")
    assert bool(task and task.message.code == "more-than-confirmed") is is_worse
    assert all("--delete-all" in change for change in changes_made(nodes)) is is_worse
    await backend.close()


@pytest.mark.parametrize(("role", "power"), [("big", Power.RUNNING), ("vm2", Power.PAUSED)])
async def test_a_drain_live_migrates_a_machine_that_is_migrating_or_paused(role, power):
    backend = Libvirt(cluster(UNDER_WAY)[0])
    machine = VirtualMachine(role, role, role, power=power)
    state = (await backend.observe("")).state.with_changes([(key_of(machine), machine)])
    assert grade_of_machine(state, state.find(Role, role), Treatment.DRAINED) is None
    await backend.close()
