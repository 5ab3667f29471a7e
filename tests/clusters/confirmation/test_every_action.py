"""The confirmation of every action loses no warning, and agrees with itself."""

import re
from collections import Counter
from dataclasses import replace
from random import Random

import pytest

from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.simulator.forecast import forecast
from clusters.domain.actions import registry
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.definition import Risk, Tier
from clusters.domain.forecast import compare
from clusters.domain.keys import Key
from clusters.domain.messages import from_parameter
from clusters.domain.observing.move_methods import methods_of, seconds_of
from clusters.domain.requests.claims import drained_node
from clusters.domain.requests.dialog_commands import announcement_in_dialog, commands_of
from clusters.domain.requests.judged_forecasts import judged
from clusters.domain.values.impact import Down
from clusters.presenters.actions.dialog_sources import dialog_sources
from clusters.presenters.actions.move_kinds import kind_of
from clusters.presenters.confirmation.block import present_confirmation, present_forecast_alone
from clusters.presenters.confirmation.lines import Fate
from clusters.presenters.confirmation.sources import Place
from clusters.presenters.confirmation.whole_cluster import SHOWN_HERE
from clusters.presenters.forecasts.forecast import NO_FORECAST, ready_forecast
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from tests.impacts.drawing import HISTORIES, drawn_cluster, drawn_request

SEEDS = [
    *(pytest.param(seed, marks=pytest.mark.slow) for seed in range(4)),
    *(pytest.param(seed, marks=pytest.mark.thorough) for seed in range(4, 5 * len(HISTORIES))),
]
RANKS = {"": 0, "unk": 0, "warn": 1, "crit": 2}
HARMED = (Fate.STAYS, Fate.STOPS, Fate.RESTARTS, Fate.PAUSES, Fate.UNWATCHED, Fate.WAITS)
ABOUT_HARMED_ROLES = {
    "loses-connections", "clients-disconnected", "role-stops", "role-offline-while-moving", "offline-action-runs",
    "loses-data-like-power-cut", "offline-action-turns-off", "running-role-loses-disk", "roles-restart-elsewhere",
    "roles-fail-over", "disk-roles-stop", "maintenance-dependents-offline", "cluster-stops-with-node",
    "forecast-quorum-lost", "forecast-roles-stop", "forecast-roles-unmonitored", "forecast-roles-stay",
    "forecast-roles-wait", "forecast-roles-interrupted", "verdict-roles-stay-offline", "verdict-roles-cannot-leave",
    "verdict-volume-lost", "forecast-many-nodes-leave",
}  # fmt: skip
"""The answer may stand for these, with their tone."""
NO_HARM = {
    "drain-moves-roles", "drain-low-priority-saved", "forecast-nodes-leave", "forecast-nothing", "forecast-survives",
    "forecast-roles-move", "forecast-roles-start", "forecast-roles-removed", "forecast-takes", "forecast-in-progress",
}  # fmt: skip


class Case:
    def __init__(self, action, engine, keys, answers):
        self.action, self.state, self.keys = action, engine.state(), keys
        self.raised = announcement_in_dialog(action, self.state, keys, answers)
        self.foresight = NO_FORECAST
        if action.has_forecast:
            commands = [command for _key, command in commands_of(action, self.state, keys, answers)]
            made = forecast_of(engine, commands)
            self.foresight = ready_forecast(made, Assessment(commands, self.state))
        entry = registry.check_action(action, self.state, keys, Tier.SUPERUSER)
        sources = dialog_sources(
            entry, self.state, keys, self.raised, place=Place.DIALOG, held=self.raised.impact, foresight=self.foresight
        )
        self.block = present_confirmation(sources)
        self.is_in_move = sources.is_in_move
        self.lines = self.block.table.lines if self.block.table else []

    def warnings_of_sources(self):
        """Yield each message with the least tone that it must have."""
        action, raised = self.action, self.raised
        by_risk = {Risk.DESTROYS: "crit", Risk.INTERRUPTS: "warn"}.get(max(action.risk, raised.risk), "")
        if not kind_of(action):  # that dialog has its effects beside its button
            yield from ((effect, by_risk) for effect in raised.effects)
            yield from ((effect, "warn") for effect in registry.failure_effects(action, self.state, self.keys))
            yield from ((effect, "warn") for effect in action.joint_effects(self.state, self.keys))
            has_sign = not raised.effects and (by_risk == "crit" or not raised.impact.interruptions())
            for effect in registry.consequences(action, self.state, self.keys):
                yield effect, by_risk if has_sign and not self.block.whole else ""
        for finding in self.foresight.forecast.findings if self.foresight.forecast else ():
            if finding.code == "forecast-not-safe":
                yield from ((reason, "crit") for reason in from_parameter(dict(finding.params)["why"]))
            elif not (self.is_in_move and finding.code in ("roles-would-meet", "forecast-roles-interrupted")):
                yield finding, "crit" if finding.code == "forecast-quorum-lost" else "warn"

    def tone_shown(self, message):
        """Return None if the block does not have the message."""
        text = sentence(message, names_of(self.state))
        if tones := [warning.tone for warning in self.block.warnings if text in warning.text]:
            return tones[0]
        if self.block.whole and message.code in {*SHOWN_HERE, *ABOUT_HARMED_ROLES}:
            return "crit"  # its table has every role, as tests/impacts/test_whole_cluster.py checks
        if text in self.block.notes:
            return ""
        if message.code in ABOUT_HARMED_ROLES and self.block.answer:
            return self.block.answer.tone
        return "warn" if message.code in ABOUT_HARMED_ROLES and self.is_in_move else None

    def faults(self):
        alone = present_forecast_alone(self.state, self.foresight, Place.PANEL).answer
        if alone and not alone.headline:
            yield "the forecast by itself has an empty answer"
        for message, tone in self.warnings_of_sources():
            shown = self.tone_shown(message)
            if message.code not in NO_HARM and (shown is None or RANKS[shown] < RANKS[tone]):
                yield f"{message} is {shown!r} instead of {tone!r}"
        if len({line.role for line in self.lines}) < len(self.lines):
            yield "a role has two lines"
        if not (self.is_in_move or self.block.whole):
            yield from self._faults_of_roles()

    def _faults_of_roles(self):
        answer = self.block.answer
        by_role = {line.role: line for line in self.lines}
        for one in self.raised.impact.interruptions():
            line = by_role.get(one.role)
            if answer is None or RANKS[answer.tone] < (2 if one.down >= Down.FORCED and one.role else 1):
                yield f"the answer is too calm for {one}"
            if self.lines and one.role and (line is None or line.down < one.down):
                yield f"{one} is softened"
            if line and one.is_lost and line.fate is not Fate.STOPS:
                yield f"{one} seems to return"
        counts = Counter(line.fate for line in self.lines if line.fate in HARMED)
        said = " ".join((answer.headline, *answer.details)) if answer else ""
        counted = re.findall(r"\b(\d+)(?: roles?| machines?)? (?:will|cannot)", said)
        if len(self.lines) > 1 and sorted(map(int, counted)) != sorted(counts.values()):
            yield f"{said!r} does not count {counts}"


def forecast_of(engine, commands):
    state = engine.state()
    answer = forecast(checkpoint.fork(engine), commands)
    leaving = set(filter(None, map(drained_node, commands)))
    methods = methods_of(answer.transitions)
    made = compare(
        state, answer.state, methods, leaving, answer.messages, seconds_of(answer.transitions), answer.baseline
    )
    return judged(replace(made, failures=answer.failures, terminated=answer.terminated), state, commands)


@pytest.mark.thorough_variants
@pytest.mark.parametrize("seed", SEEDS)
def test_no_warning_is_lost_and_the_answer_counts_the_lines(seed):
    engine = drawn_cluster(seed)
    faults, tried = [], 0
    for name, action in registry.ACTIONS.items():
        if drawn := drawn_request(action, engine.state(), Random(f"{name} {seed}")):
            tried += 1
            faults += [f"{name} {drawn}: {fault}" for fault in Case(action, engine, *drawn).faults()]
    assert tried
    assert not faults, "\n".join(faults)


@pytest.mark.slow
def test_a_machine_that_is_off_gets_no_warning_about_clients_or_lost_data():
    engine, keys = drawn_cluster(0), [Key("role", "m1")]
    said = {}
    for name, action in registry.ACTIONS.items():
        drawn = (
            drawn_request(action, engine.state(), Random(name), preferred={"m1"}) if "role" in action.kinds else None
        )
        if drawn and drawn[0][:1] == keys and not name.startswith(("break-", "set-")):
            block = Case(action, engine, keys, drawn[1]).block
            texts = [warning.text for warning in block.warnings], block.notes, block.answer
            effects = [sentence(effect) for effect in registry.consequences(action, engine.state(), keys)]
            said[name] = re.findall(
                r"lose (?:the|their) connection|[Dd]ata (?:may|can) be lost|lose data", f"{texts} {effects}"
            )
    assert {"move-machine", "quick-migrate", "delete-machine"} <= said.keys()
    assert {name: found for name, found in said.items() if found} == {}
