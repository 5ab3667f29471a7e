"""A forced shutdown replaces one that hangs, and the refusal of other requests names the way on."""

from dataclasses import replace

import pytest

from clustermgr.backends.simulator import gate
from clusters.domain.actions.definition import ActionContext
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.items import Role, key_of
from clusters.domain.keys import Key
from clusters.domain.operations import Operation, Phase, Status
from clusters.domain.states import RoleState
from clusters.domain.values.traits import Trait
from clusters.ledger import snapshots
from clusters.operations import services
from clusters.operations.services import Busy
from clusters.presenters.words.sentences import sentence
from tests.backends.simulator.test_gate import script_of
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.two_machines import VM, command, in_lab, lab_with
from tests.fixtures.ledger import N1, N2, WEB
from tests.support.api_client import ApiClient
from vms.domain.commands import RestartMachine, ShutDownMachine, TurnOffMachine
from vms.domain.items import Power, VirtualMachine

GENTLE, FORCED = ShutDownMachine("web01"), ShutDownMachine("web01", forced=True)


@pytest.fixture
def hanging(cluster, books, alice):
    """Return a function that begins an operation which does not end."""
    machine = script_of().engine.state().find(VirtualMachine, "web")
    books.see(
        N1, N2, replace(WEB, type=script_of().engine.facts.role("web").type), replace(machine, id="web01", role="web01")
    )

    def begin(request):
        operation = services.request(cluster, request, alice)
        books.commit(None, (Operation(operation.key, request, Status.RUNNING),))
        return operation

    return begin


@pytest.mark.parametrize(("stronger", "label"), [(FORCED, "Shut down (forced)"), (TurnOffMachine("web01"), "Turn off")])
def test_a_stronger_action_replaces_a_shutdown(cluster, alice, hanging, stronger, label):
    operation = hanging(GENTLE)
    services.request(cluster, stronger, alice)
    operation.refresh_from_db()
    assert (operation.status, sentence(operation.message)) == (Status.CANCELLED, f"Replaced by: {label}.")


@pytest.mark.parametrize(
    ("first", "second", "ways"),
    [(GENTLE, GENTLE, "Shut down (forced) or Turn off"), (FORCED, GENTLE, "Turn off"), (FORCED, FORCED, "Turn off")],
)
def test_a_refusal_names_the_actions_that_can_replace_the_shutdown(cluster, alice, hanging, first, second, ways):
    hanging(first)
    with pytest.raises(Busy) as busy:
        services.request(cluster, second, alice)
    assert busy.value.message.code == "operation-in-progress"
    assert sentence(busy.value.message).endswith(f"when this has finished. If it hangs, choose {ways}.")


def test_so_does_the_refusal_of_a_machine_that_is_seen_stopping(cluster, books, alice, hanging):
    hanging(GENTLE)
    state = snapshots.current(cluster.pk).state
    role = replace(state.find(Role, "web01"), state=RoleState.PENDING, status="stopping")
    info = replace(state.cluster, traits=(Trait.SIMULATED,))
    books.see(info, N1, N2, role, replace(state.find(VirtualMachine, "web01"), power=Power.STOPPING))
    expected = "Busy: stopping. Wait until this has finished. If it hangs, choose Shut down (forced) or Turn off."
    with pytest.raises(services.Refused) as refused:
        services.request(cluster, RestartMachine("web01"), alice)
    assert sentence(refused.value.message) == expected
    answer = ApiClient(alice).post(f"clusters/{cluster.slug}/actions/shut-down", {"objects": ["web01"]}).json()
    assert (answer["code"], answer["detail"]) == ("busy", expected)


def slowly_stopping():
    engine = script_of("fail guest-slow web seconds=200").engine
    gate.submit(engine, "gentle", ShutDownMachine("web"))
    engine.run_until(engine.now + 10_000)
    return engine


def forcing_refusal(state):
    return ACTIONS["shut-down-forced"].check(ActionContext(state), Key("role", "web"))


def test_the_simulator_forces_a_slow_guest():
    engine = slowly_stopping()
    assert not forcing_refusal(engine.state())
    gate.submit(engine, "forced", ShutDownMachine("web", forced=True))
    engine.run_until(engine.now + 60_000)
    assert (engine.tasks["forced"].phase, engine.facts.find(VirtualMachine, "web").power) == (
        Phase.SUCCEEDED,
        Power.OFF,
    )


def test_a_real_machine_that_is_stopping_can_only_be_turned_off():
    state = slowly_stopping().state()
    real = replace(state.cluster, traits=())
    assert forcing_refusal(state.with_changes([(key_of(real), real)])).code == "guest-already-shuts-down"


@pytest.mark.slow
async def test_windows_sends_the_forced_request_while_the_first_one_waits():
    async with controlled(lab_with()) as console:
        console.lab.run(f"fail guest-deaf {VM}")
        key = await console.begin(command(console, ShutDownMachine))
        await console.until(
            lambda: any(task.message.code == "hyperv-waiting-for-guest" for task in console.tasks.get(key, ()))
        )
        console.lab.run("heal")
        task = await console.carry_out(command(console, ShutDownMachine, forced=True))
        assert (task.phase, in_lab(console).power) == (Phase.SUCCEEDED, Power.OFF)
