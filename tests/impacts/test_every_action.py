"""Shows a drawn action, lets the cluster change, and confirms it: never more, never needless, never stuck."""

from collections import Counter
from random import Random

import pytest

from clustermgr.backends.simulator import gate
from clustermgr.backends.simulator.engine import checkpoint
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.commands import values_in
from clusters.domain.keys import Key
from clusters.domain.requests.confirmed import beyond
from clusters.domain.requests.dialog_commands import announcement_in_dialog, commands_of, depends_on_answers
from clusters.domain.values.impact import combined
from tests.impacts.drawing import HISTORIES, carry_out, drawn_cluster, drawn_request, is_accepted, settle
from tests.impacts.witness import witnessed
from vms.domain.commands import RestartMachine
from vms.domain.items import VirtualMachine

CHANGES = (
    "set-offline-action", "set-offline-action", "set-priority", "live-migrate", "move-role", "move-storage",
    "start-role", "save", "set-machine", "resume-machine", "set-preferred-owners", "pause-drain", "stop-node",
)  # fmt: skip
SEEDS = [
    0,
    *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(1, len(HISTORIES))),
    *(pytest.param(seed, marks=pytest.mark.thorough) for seed in range(len(HISTORIES), 120)),
]


@pytest.fixture(scope="module")
def tally():
    """`-s` prints it."""
    counted = Counter()
    yield counted
    print("\ncases:", Counter(result for _name, result in counted.elements()))
    print("never possible:", sorted(ACTIONS.keys() - {name for name, _result in counted}))


def commands(action, state, keys, answers):
    return [command for _key, command in commands_of(action, state, keys, answers)]


def shown_impact(action, state, keys, answers):
    values = Assessment(commands(action, state, keys, answers), state).impact.settings()
    return combined(announcement_in_dialog(action, state, keys, answers).impact, values)


def change_meanwhile(engine, action, keys, chance):
    """A colleague does the same with other answers, or something else, and often with the same objects."""
    other = action if depends_on_answers(action) and chance.random() < 0.5 else ACTIONS[chance.choice(CHANGES)]
    state = engine.state()
    drawn = drawn_request(other, state, chance, preferred={key.id for key in keys if chance.random() < 0.8})
    sent = commands(other, state, *drawn) if drawn else []
    carry_out(engine, sent)
    return sent


def not_shown(harms, shown):
    if "any-role" in shown.objects:
        return []
    return [(*harm, grade) for harm, grade in harms.items() if grade > shown.grade(f"role/{harm[0]}", harm[1])]


def overwritten(sent, *states):
    """Yield the settings that had one value when they were shown, and a second one that the commands have replaced."""
    for command in sent:
        for name in [*dict(values_in(command)), "offline_action", "site", "name", "witness"]:
            shown, found, left = (_value(state, command.subject, name) for state in states)
            if shown != found != left and left is not None:
                yield command.subject, name


def applied_unseen(sent, *states):
    """Yield the settings that became pending after a restart was shown, and that it has applied."""
    for command in sent:
        if isinstance(command, RestartMachine):
            shown, found, left = (set(state.find(VirtualMachine, command.role).pending) for state in states)
            yield from ((command.subject, name) for name, _ in found - shown - left)


def _value(state, key, name):
    if name == "witness":
        return [(one.type, one.name) for one in state.kinds.get("witness", {}).values()]
    for item in (state.get(Key("vm", key.id)), state.get(key)):
        if name == "possible_owners" and item:
            return set(item.possible_owners or (node.id for node in state.nodes()))
        if hasattr(item, name):
            return dict(getattr(item, "pending", ())).get(name, str(getattr(item, name)))
    return dict(state.cluster.properties).get(name)


def try_once(action, seed):
    """Return "passed", "objected", "impossible", or which promise is broken."""
    chance = Random(f"{action.name} {seed}")
    first = drawn_cluster(seed).state()
    if not (drawn := drawn_request(action, first, chance)):
        return "impossible"
    shown = shown_impact(action, first, *drawn)
    engine = checkpoint.fork(drawn_cluster(seed))
    change = change_meanwhile(engine, action, drawn[0], chance)
    state = engine.state()
    if not is_accepted(action, state, *drawn):
        return "impossible"
    sent = commands(action, state, *drawn)
    objection = beyond(shown, Assessment(sent, state))
    with witnessed(engine) as harms:
        for number, command in enumerate(sent):
            gate.submit(engine, f"confirmed-{number}", command)
        settle(engine)
    states = first, state, engine.state()
    more = [*not_shown(harms, shown), *overwritten(sent, *states), *applied_unseen(sent, *states)]
    again = shown_impact(action, state, *drawn)
    if unseen := not_shown(harms, again) if objection else more:
        return f"more: {unseen} by {sent} after {change}"
    has_failed = any(engine.tasks[f"confirmed-{number}"].phase == "failed" for number in range(len(sent)))
    if objection and not more and not has_failed:
        return f"needless: {objection} against {sent} after {change}"
    if beyond(again, Assessment(sent, state), is_whole_request=True):
        return f"stuck: {sent} after {change}"
    return "objected" if objection else "passed"


@pytest.mark.thorough_variants
@pytest.mark.parametrize("seed", SEEDS)
def test_no_action_does_more_than_was_shown_or_asks_without_need(seed, tally):
    results = {name: try_once(action, seed) for name, action in ACTIONS.items()}
    tally.update(one for one in results.items() if one[1] in ("passed", "objected"))
    assert "passed" in results.values()
    broken = [result for result in results.values() if result not in ("passed", "objected", "impossible")]
    assert not broken, "\n".join(broken)
