"""Reads each promise about a weak cluster as a user or a program gets it, then does the thing in the simulator.

No answer may be false. Then no two can contradict each other either. `-s` prints how many there were.
"""

import re
from collections import Counter
from datetime import UTC
from itertools import islice

import pytest

from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.simulator.forecast import forecast
from clustermgr.backends.simulator.machines.rehearsals import MACHINES
from clustermgr.backends.simulator.rehearsals.series import run_all
from clustermgr.maintenance.domain.validation.roles import room_after_loss
from clustermgr.rehearsals.domain.comparison import by_key
from clusters.domain.actions.definition import ActionContext
from clusters.domain.commands import MoveRole, StartRole
from clusters.domain.forecast import compare
from clusters.domain.items import Disk, Role
from clusters.domain.keys import Key
from clusters.domain.observing.move_methods import methods_of
from clusters.domain.placement.balancing import ProcessorUse, recommend
from clusters.domain.requests.judged_forecasts import judged
from clusters.domain.verdicts.outage import Manner, Outage
from clusters.presenters.actions.targets import node_options
from clusters.presenters.words.verdict import forecast_subject, verdict
from tests.fixtures.api import reader  # noqa: F401
from tests.fixtures.pages import alice, cluster, pretend  # noqa: F401
from tests.rehearsals.pages.test_rehearsals import observe
from tests.simulation.test_any_order import during_drain
from tests.simulation.test_promises_in_incidents import suffer_in_incident
from tests.simulation.weak_clusters import (
    COMMANDS,
    begin_backup,
    cluster_in_incident,
    nodes_in_service,
    serving,
    settle,
    suffer,
    weak_cluster,
)
from tests.simulation.weak_pools import weak_pool
from tests.support.responses import text
from vms.domain.balancing import movable
from vms.domain.commands import LiveMigrate

IN_CI = (*range(1, 6), 52, 54)  # 52 drains a machine that is off; 54 preempts one with No Auto Start
SEEDS = [
    0,
    *(pytest.param(seed, marks=pytest.mark.slow) for seed in IN_CI),
    *(pytest.param(seed, marks=pytest.mark.thorough) for seed in range(1, 120) if seed not in IN_CI),
]
FIRST_POOL = 1000
SEEDS += [
    pytest.param(FIRST_POOL + seed, marks=pytest.mark.slow if seed < 4 else pytest.mark.thorough) for seed in range(60)
]
ACTIONS = {Manner.DRAIN: "pause-drain", Manner.STOP: "stop-node", Manner.RESTART: "shut-down-node"}
WORDS = {"yes": True, "no": False, "unknown": None}


@pytest.fixture(scope="module")
def tally():
    counted = Counter()
    yield counted
    print("\nanswers:", sorted(counted.items()))


class Promises:
    """Each method yields the name of a promise, its answer (None: unknown), and whether it came true."""

    def __init__(self, engine, browser, api, suffer=suffer):
        self.engine, self.state, self.browser, self.api = engine, engine.state(), browser, api
        self.nodes, self.apply_outage = nodes_in_service(engine), suffer
        self.manners = [manner for manner in Manner if engine.profile.drain or manner is not Manner.DRAIN]
        self.ends = {(node, how): suffer(engine, Outage((node,), how)) for node in self.nodes for how in self.manners}
        self.survives_any = all(self.is_safe(node, Manner.FAIL) for node in self.nodes)

    def is_safe(self, node, manner):
        return not self.ends[node, manner][1]

    def can_be_patched(self, node):
        drained, is_stuck = self.ends[node, Manner.DRAIN]
        return not is_stuck and not self.apply_outage(drained, Outage((node,), Manner.RESTART))[1]

    def headline(self):
        shown = text(self.browser.get("/"))
        is_no = "<b>no node</b>" in shown
        yield "headline", False if is_no else None if "Unknown: " in shown else True, self.survives_any

    def capacity(self):
        answer = self.api.get("clusters/ams/capacity").json()
        count = answer["survives"]["nodes"]
        yield "capacity", None if count is None else count > 0, self.survives_any
        yield "capacity", WORDS[answer["verdict"]["answer"]], self.survives_any
        for node in self.nodes:
            plan = self.api.get("clusters/ams/capacity", lost=node).json()["plan"]
            yield "capacity plan", WORDS[plan["verdict"]["answer"]], self.is_safe(node, Manner.FAIL)

    def checks(self):
        for node, manner in self.ends:
            if manner in ACTIONS:
                check = self.api.post(
                    f"clusters/ams/actions/{ACTIONS[manner]}", {"objects": [node]}, check="yes"
                ).json()
                if check["changed"]:
                    yield "check", WORDS[check["verdict"]["answer"]], self.is_safe(node, manner)

    def patching(self):
        for node in self.nodes if Manner.DRAIN in self.manners else ():
            answer = self.api.get(f"clusters/ams/patching-check/{node}").json()["verdict"]["answer"]
            yield "patching", WORDS[answer], self.can_be_patched(node)

    def dialogs(self):
        for node, manner in self.ends:
            if manner in (Manner.FAIL, Manner.DRAIN):
                commands = [COMMANDS[manner](node)]
                answer = forecast(checkpoint.fork(self.engine), commands)
                leaving = {node} if manner is Manner.DRAIN else set()
                made = compare(
                    self.state,
                    answer.state,
                    methods_of(answer.transitions),
                    leaving,
                    answer.messages,
                    baseline=answer.baseline,
                )
                words = verdict(judged(made, self.state, commands), forecast_subject(commands))[0]
                is_yes = words.startswith(("Yes", "No roles", "The cluster continues"))
                yield "dialog", None if words.startswith("Unknown") else is_yes, self.is_safe(node, manner)

    def targets(self):
        """No targets are offered for a machine that is being backed up."""
        for role in sorted(role for role in serving(self.engine) if not self.engine.facts.role(role).backup)[:2]:
            for command in (MoveRole, LiveMigrate):
                for option in node_options(self.state, [Key("role", role)], False, command is LiveMigrate):
                    later = checkpoint.fork(self.engine)
                    later.submit("move", command(role, option.value))
                    settle(later)
                    has_arrived = later.facts.role(role).owner == option.value and role in serving(later)
                    is_unknown = option.hint.startswith("Possible")
                    yield "fits", None if is_unknown else not option.refused, has_arrived

    def starts(self):
        for role in sorted({role.id for role in self.state.all(Role)} - serving(self.engine))[:2]:
            check = self.api.post("clusters/ams/actions/start-role", {"objects": [role]}, check="yes").json()
            if check["changed"]:
                later = checkpoint.fork(self.engine)
                later.submit("start", StartRole(role))
                settle(later)
                yield "start", WORDS[check["verdict"]["answer"]], serving(later) == {role, *serving(self.engine)}

    def balancing(self):
        for move in islice(recommend(self.state, ProcessorUse({}, {}), movable(ActionContext(self.state))), 1):
            later = checkpoint.fork(self.engine)
            later.submit("move", LiveMigrate(move.role, move.target))
            settle(later)
            yield "balancing", True, later.facts.role(move.role).owner == move.target

    def rehearsals(self):
        outcomes = by_key(run_all(self.state, self.engine.moment(), UTC, MACHINES, lambda percent: None).outcomes)
        for node in self.nodes:
            word = outcomes[f"node:{node}"].verdict
            yield "rehearsal", None if word == "unknown" else word == "survives", self.is_safe(node, Manner.FAIL)

    def validation(self):
        """It looks only at the roles, so it is asked only where the votes suffice."""
        if self.state.cluster.survives > 0:
            results = {finding.result for finding in room_after_loss(self.state, self.engine.moment())}
            yield "validation", False if "failed" in results else None if results else True, self.survives_any

    def reboots(self, stored):
        """Only an empty node is promised to be safe to reboot."""
        for node in self.nodes if Manner.DRAIN in self.manners else ():
            drained, is_stuck = self.ends[node, Manner.DRAIN]
            if not is_stuck and all(disk.owner != node for disk in drained.facts.all(Disk)):
                observe(stored, drained.state())
                page = self.browser.get(f"/clusters/ams/nodes/{node}")
                is_unknown = re.search(r"is unknown", text(page))
                answer = True if "SAFE TO REBOOT" in text(page) else None if is_unknown else False
                yield "reboot", answer, not suffer(drained, Outage((node,), Manner.RESTART))[1]


@pytest.mark.thorough_variants
@pytest.mark.parametrize("seed", SEEDS)
def test_no_promise_is_false(seed, cluster, alice, reader, tally):  # noqa: F811
    engine = weak_cluster(seed) if seed < FIRST_POOL else weak_pool(seed)
    if seed % 3 == 1:
        begin_backup(engine, seed)
    observe(cluster, engine.state())
    read = Promises(engine, alice, reader)
    answers = [
        *read.headline(), *read.capacity(), *read.checks(), *read.patching(), *read.dialogs(), *read.targets(),
        *read.starts(), *read.balancing(), *read.rehearsals(), *read.validation(), *read.reboots(cluster),
    ]  # fmt: skip
    tally.update((name, {True: "yes", False: "no", None: "unknown"}[answer]) for name, answer, _truth in answers)
    assert [(name, answer) for name, answer, truth in answers if answer not in (truth, None)] == []


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    "seed", [pytest.param(seed, marks=pytest.mark.slow if seed < 3 else pytest.mark.thorough) for seed in range(120)]
)
def test_no_promise_is_false_during_an_incident(seed, cluster, alice, reader, tally):  # noqa: F811
    engine = cluster_in_incident(seed)
    if not engine.facts.cluster.has_quorum or len(nodes_in_service(engine)) < 2:
        return
    observe(cluster, engine.state())
    read = Promises(engine, alice, reader, suffer_in_incident)
    answers = [*read.headline(), *read.capacity(), *read.checks(), *read.patching(), *read.dialogs()]
    tally.update(("incident", {True: "yes", False: "no", None: "unknown"}[answer]) for _name, answer, _truth in answers)
    assert [(name, answer) for name, answer, truth in answers if answer not in (truth, None)] == []


def test_a_node_to_which_a_machine_is_migrating_is_not_ready(cluster, reader):  # noqa: F811
    observe(cluster, during_drain().state())
    check = reader.get("clusters/ams/patching-check/N1").json()
    assert (check["is_ready"], check["verdict"]["answer"]) == (False, "no")
