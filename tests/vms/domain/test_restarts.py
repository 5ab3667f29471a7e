"""What a restart checks beforehand, and who may request it."""

import pytest

from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.definition import Tier
from clusters.domain.actions.permits import LimitKind, PermitScope
from clusters.domain.actions.registry import ACTIONS, check_action
from clusters.domain.commands import StartRole, StopNode
from clusters.domain.keys import Key
from clusters.domain.operations import Phase
from clusters.domain.requests.confirmed import beyond_by_command
from clusters.domain.requests.open_commands import restarts_refusal
from clusters.domain.requests.rights import requests
from clusters.domain.requests.rights.action_sets import ActionSet, permit_of
from clusters.presenters.words.sentences import sentence
from tests.impacts.drawing import carry_out, cluster_of
from vms.domain.commands import RestartMachine, TurnOffMachine
from vms.domain.items import VirtualMachine

RESTART = ACTIONS["restart-machine"]
KEYS = [Key("role", "web"), Key("role", "app")]


def with_pending(*gigabytes):
    engine = cluster_of(
        "cluster profile=2012R2 nodes=2 memory=64g witness=disk", "csv vol1", "vm full on=N2 csv=vol1 memory=56g",
        "vm web on=N1 csv=vol1 memory=8g", "vm app on=N1 csv=vol1 memory=8g",
        "vm spare on=N1 csv=vol1 memory=30g state=off",
    )  # fmt: skip
    for key, size in zip(KEYS, gigabytes, strict=False):
        engine.change(engine.facts.find(VirtualMachine, key.id), pending=(("memory_mb", str(size * 1024)),))
    return engine


@pytest.mark.parametrize(
    ("gigabytes", "refusal"),
    [((40,), ""), ((60,), "restart-could-not-start"), ((40, 40), "restarts-lack-room-together")],
)
def test_a_restart_is_refused_exactly_if_the_pending_memory_does_not_fit(gigabytes, refusal):
    engine, keys = with_pending(*gigabytes), KEYS[: len(gigabytes)]
    assert check_action(RESTART, engine.state(), keys, Tier.OPERATOR).refusal.code == refusal
    carry_out(engine, [RestartMachine(key.id) for key in keys])
    assert [engine.facts.role(key.id).memory_mb for key in keys] == [size * 1024 for size in gigabytes]
    assert any(engine.facts.role(key.id).status != "running" for key in keys) == bool(refusal)


@pytest.mark.parametrize(("size_gb", "node", "code"), [(40, "N2", ""), (100, "", "not-enough-memory-anywhere")])
def test_a_machine_never_starts_with_less_than_its_pending_memory(size_gb, node, code):
    engine = cluster_of(
        "cluster profile=2012R2 nodes=2 memory=64g witness=disk", "csv vol1", "vm full on=N1 csv=vol1 memory=44g",
        "vm web on=N1 csv=vol1 memory=8g state=off",
    )  # fmt: skip
    engine.change(engine.facts.find(VirtualMachine, "web"), pending=(("memory_mb", str(size_gb * 1024)),))
    engine.submit("start", StartRole("web"))
    engine.run_until(engine.now + 60_000)
    role, task = engine.facts.role("web"), engine.tasks["start"]
    assert (task.phase, task.message.code) == (Phase.FAILED if code else Phase.SUCCEEDED, code)
    assert (role.memory_mb, role.owner if role.status == "running" else "") == (size_gb * 1024, node)


def with_waiting(waiting_gb, *lines):
    """N1 is full, and the lines fill N3."""
    engine = cluster_of(
        "cluster profile=2012R2 nodes=3 memory=64g witness=disk", "csv vol1", "vm full on=N1 csv=vol1 memory=44g",
        "vm web on=N1 csv=vol1 memory=8g", "vm app on=N1 csv=vol1 memory=8g",
        f"vm late on=N2 csv=vol1 memory={waiting_gb}g", *lines,
    )  # fmt: skip
    carry_out(engine, [StopNode("N2")])
    assert engine.facts.role("late").status == "waiting"
    return engine


@pytest.mark.parametrize(
    ("waiting_gb", "used_gb", "selected", "beside", "refusal"),
    [
        (8, 60, 1, [], "might not start again. late waits for memory, and could take it during the restart."),
        (16, 60, 1, [TurnOffMachine("app")], "late waits for memory, and could take it during the restart."),
        (16, 50, 1, [TurnOffMachine("app")], ""),
        (16, 50, 2, [], "late waits for memory, and could take that of these virtual machines during the restart."),
        (24, 42, 2, [TurnOffMachine("full")], ""),
    ],
)
def test_a_restart_is_refused_if_a_waiting_role_can_take_the_memory(waiting_gb, used_gb, selected, beside, refusal):
    engine = with_waiting(waiting_gb, f"vm other on=N3 csv=vol1 memory={used_gb}g")
    keys = KEYS[:selected]
    why = check_action(RESTART, engine.state(), keys, Tier.OPERATOR).refusal
    assert refusal in sentence(why) if refusal else not why
    carry_out(engine, [*(RestartMachine(key.id) for key in keys), *beside])
    assert any(engine.facts.role(key.id).status != "running" for key in keys) == bool(refusal)


@pytest.mark.parametrize(
    ("gigabytes", "other", "is_refused"),
    [
        ((40, 40), RestartMachine("app"), True),
        ((24, 24), RestartMachine("app"), False),
        ((40,), StartRole("spare"), True),
        ((16,), StartRole("spare"), False),
    ],
)
def test_a_restart_leaves_open_operations_their_memory(gigabytes, other, is_refused):
    engine = with_pending(*gigabytes)
    assert not check_action(RESTART, engine.state(), KEYS[:1], Tier.OPERATOR).refusal
    assert bool(restarts_refusal(engine.state(), [RestartMachine("web")], [other])) == is_refused
    carry_out(engine, [other, RestartMachine("web")])
    assert any(engine.facts.role(key.id).status != "running" for key in KEYS) == is_refused


def test_a_machine_whose_restart_is_open_already_counts_once():
    restarts = [RestartMachine("web"), RestartMachine("app")]
    assert not restarts_refusal(with_pending(40).state(), restarts, restarts[:1])


@pytest.mark.parametrize("pending_before", [(), (10,)])
def test_settings_that_became_pending_after_the_confirmation_are_named(pending_before):
    commands = [RestartMachine(KEYS[0].id)]
    state = with_pending(*pending_before).state()
    confirmed = Assessment(commands, state).impact.harms()
    assert not any(beyond_by_command(confirmed, commands, state))
    (further,) = beyond_by_command(confirmed, commands, with_pending(12).state())
    assert "web gets its pending settings. Memory: 12 GB." in sentence(further)


@pytest.mark.parametrize(
    ("action_set", "chosen", "refusal"),
    [
        (ActionSet.USE, "", ""),
        (ActionSet.CHOSEN, "shut-down start-role", "action-not-permitted"),
        (ActionSet.CHOSEN, "restart-machine shut-down", "restart-needs-rights"),
        (ActionSet.CHOSEN, "restart-machine shut-down start-role", ""),
    ],
)
def test_it_needs_the_rights_for_both_parts_and_widens_none(action_set, chosen, refusal):
    permit = permit_of(PermitScope(LimitKind.MACHINE, "web"), action_set, chosen.split())
    rights, state = frozenset({permit}), with_pending().state()
    assert requests.refusal(rights, RestartMachine("web"), state).code == refusal
    assert check_action(RESTART, state, KEYS[:1], rights).refusal.code == refusal
