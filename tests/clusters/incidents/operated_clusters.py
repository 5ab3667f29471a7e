"""A simulated cluster or the Windows lab, with a person who carries out actions, and with incidents and alerts."""

import asyncio
from contextlib import AsyncExitStack, contextmanager
from copy import copy
from dataclasses import replace
from datetime import timedelta
from unittest.mock import patch

from django.contrib.auth.models import User
from django.utils import timezone

from clustermgr.alerts.models import AlertMessage
from clustermgr.alerts.services import composing
from clustermgr.backends.simulator import gate
from clustermgr.backends.windows import clock
from clustermgr.backends.windows.history.history import LOG_DELAY_SECONDS
from clusters.contract.backend import MAIN_SOURCE, Observation, Source
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.commands import CLUSTER, EvictNode
from clusters.domain.items import Disk, GroupSet, Network, Node, Role
from clusters.domain.keys import Key
from clusters.domain.operations import Status, Submit
from clusters.domain.requests.dialog_commands import commands_of
from clusters.incidents.evaluator import Evaluator
from clusters.ledger import lease, ledger, snapshots
from clusters.ledger.pace import Pace
from clusters.models import Incident, Ledger
from clusters.operations import services
from clusters.operations.decisions import advance_all
from clusters.presenters.actions.fields import dialog_field
from clusters.presenters.current_state import forget, load_state_once
from clusters.presenters.lists.summary import summarize
from tests.alerts.delivery.conftest import add_address
from tests.backends.windows.acting.controlled_lab import TICK_SECONDS, controlled
from tests.support.jumping_time import tick
from tests.winlab.lab import Lab
from tests.winlab.script import Script, lines_of

MAX_OBSERVATIONS = 600  # of one operation
TIMING = {"form_s": 2, "join_s": 10, "restart_s": 20, "begin_s": 0.2, "no_effect_s": 2}


class OperatedCluster:
    """Does what the controller and the workers do. `severities` are those of the pages, at each observation."""

    def __init__(self, engine, monkeypatch):
        self.engine, self.severities = engine, []
        monkeypatch.setattr(timezone, "now", lambda: engine.moment())
        self.user = User.objects.create_superuser("root")
        self.cluster = services.add_cluster("lab", "LAB", "simulator")
        add_address("Desk", "webhook", "http://127.0.0.1:9/")  # nothing is delivered
        self._term = lease.acquire(self.cluster.pk, "a-test", timezone.now() + timedelta(days=30))
        self._evaluator, self._pace, self._sent = Evaluator(self.cluster.pk, self._term), Pace(), set()
        self.observe(0)

    @property
    def state(self):
        return snapshots.current(self.cluster.pk).state

    def loaded(self):
        """Return the cluster as a page loads it. Without that, presenters repeat each query many times."""
        forget(self.cluster.pk)  # nothing comes from an earlier page
        return load_state_once(copy(self.cluster))

    def request(self, line):
        """Request "action [object] [question=answer …]", with names as pages show them, and "_" for spaces.

        Return the operations.
        """
        name, *words = line.split()
        action, state = ACTIONS[name], self.state
        key = CLUSTER if action.kinds == {"cluster"} else self._key(action, words.pop(0))
        given = dict(word.split("=") for word in words)
        answers = {one.name: self._answer(one, action, key, given.pop(one.name, None)) for one in action.questions}
        assert not given, f"{name} does not ask for {given}"
        commands = [command for _key, command in commands_of(action, state, [key], answers)]
        return [services.request(self.cluster, command, self.user) for command in commands]

    def carry_out(self, line):
        """Request an action, observe until it has ended, and return how its operations have ended."""
        operations = self.request(line)
        self.observe(0)
        return self.finish(operations)

    def finish(self, operations):
        for _ in range(MAX_OBSERVATIONS):
            if not ledger.open_operations(self.cluster.pk):
                break
            self.observe(self._pause())
        for operation in operations:
            operation.refresh_from_db()
        return {one.status for one in operations}

    def wait_a_minute(self):
        for seconds in (3, 7, 50):
            self.observe(seconds)

    def wait_an_hour(self):
        for seconds in (10, 3590):
            self.observe(seconds)

    def read_logs(self):
        self.observe(0)

    def restart(self):
        """Continue the incidents as after a restart of the console."""
        self._evaluator = Evaluator(self.cluster.pk, self._term)

    def alarms(self):
        """Return all incidents, also those that have ended, and the subjects of the alerts that are due."""
        composing.compose("a-test", timezone.now())
        incidents = [f"{row.rule} {row.name}: {row.summary['code']}" for row in Incident.objects.order_by("pk")]
        return [*incidents, *AlertMessage.objects.values_list("subject", flat=True)]

    def observe(self, seconds):
        seen, is_fresh = self._read(seconds)
        now, stored = timezone.now(), ledger.open_operations(self.cluster.pk)
        sets = seen.state.all(GroupSet)
        decision = advance_all(stored, seen.tasks, seen.at, self._sent, (), is_fresh, sets=sets, state=seen.state)
        ledger.commit(self.cluster.pk, self._term, seen, decision.changed, now, self._pace, stored)
        self._evaluator.evaluate(Ledger.objects.get(cluster=self.cluster), {}, now)
        self._note_severity()
        for effect in decision.effects:
            assert isinstance(effect, Submit)
            self._sent.add(effect.key)
            self._submit(effect.key, effect.command)

    def _note_severity(self):
        self.severities.append(summarize(self.loaded()).severity)

    def _key(self, action, name):
        """The machine of a role has the id of that."""
        kind = "role" if "role" in action.kinds else min(action.kinds)
        return next(
            Key(kind, item.id) for item in self.state.kinds[kind].values() if item.name.replace(" ", "_") == name
        )

    def _answer(self, question, action, key, given):
        """Without an answer, the dialog stays as it opens. Objects are chosen by their names."""
        field = dialog_field(question, action, self.state, [key], {})
        if given is None:
            possible = [option for option in field.options if not option.refused]
            chosen = [option for option in possible if option.selected] or possible[: not question.is_list]
            return ",".join(option.value for option in chosen) or field.value
        named = (item for kind in (Node, Role, Disk, Network) for item in self.state.all(kind))
        ids = {item.name.replace(" ", "_"): item.id for item in named}
        return ",".join(ids.get(name, name) for name in given.split(","))


class OperatedSimulator(OperatedCluster):
    def __init__(self, setup, monkeypatch):
        self._script, self._cursor = Script.of_scenario(f"{setup}\n----\nok\n"), 0
        super().__init__(self._script.cluster, monkeypatch)

    def outside(self, line):
        self._script.run(lines_of(line))

    def _pause(self):
        """Until something can change."""
        return max(((self.engine.timeline.next_at() or 0) - self.engine.now) / 1000, 3)

    def _read(self, seconds):
        engine = self.engine
        engine.run_until(engine.now + round(seconds * 1000))
        transitions, log = engine.journal.since(self._cursor)
        self._cursor, at = engine.journal.count, engine.moment()
        sources = (Source(MAIN_SOURCE, at),)
        return Observation(at, engine.state(), dict(engine.tasks), transitions, log, sources=sources), True

    def _submit(self, key, command):
        gate.submit(self.engine, key, command)


class OperatedWindows(OperatedCluster):
    """The backend runs in an event loop, and the database outside of it."""

    pause_s = 3  # between two observations of an operation

    def __init__(self, console, run, monkeypatch):
        self._console, self._run, self._look = console, run, console.look
        self.lab = console.lab
        super().__init__(self.lab.engine, monkeypatch)

    def outside(self, line):
        self.lab.run(line)

    def finish(self, operations):
        statuses = super().finish(operations)
        for operation in operations:
            if operation.action == EvictNode.name and operation.status == Status.SUCCEEDED:
                self._run(self._console.remove_address(operation.subject_name))
        return statuses

    def read_logs(self):
        """The backend reads the logs that explain a change a moment after it, by the time of its event loop."""
        self._run(tick(LOG_DELAY_SECONDS + 1))
        self.observe(0)

    def lose_notifications(self):
        """The console then reads nodes and roles together, and sees several changes at once."""
        self.lab.set(loses_events=True)
        self._look = self._console.read_everything

    def _pause(self):
        return self.pause_s

    def _read(self, seconds):
        console = self._console
        self.lab.advance(seconds)
        self._run(tick(5 * TICK_SECONDS))
        # The regular reads do not follow the lab's clock, but a whole minute has them all.
        self._run(console.read_everything() if seconds >= 50 else self._look())
        if console.error:
            known = snapshots.current(self.cluster.pk)
            return Observation(known.at, known.state, sources=(Source(MAIN_SOURCE, None, console.error),)), False
        seen = console.observations[-1]
        tasks = {key: reports[-1] for key, reports in console.tasks.items()}
        return replace(seen, tasks=tasks), True

    def _submit(self, key, command):
        self._run(self._console.begin(command, key=key))


@contextmanager
def operated_windows(setup, monkeypatch):
    """The backend's time of day is that of the lab. Its pauses follow the event loop, which is much slower."""
    lab = Lab.scenario(f"{setup}\n----\nok\n")
    with asyncio.Runner() as runner, patch.object(clock, "now", lab.engine.moment):
        stack = AsyncExitStack()
        console = runner.run(stack.enter_async_context(controlled(lab, **TIMING)))
        try:
            with patch.object(clock, "now", lab.engine.moment):  # `controlled` has replaced it
                yield OperatedWindows(console, runner.run, monkeypatch)
        finally:
            runner.run(stack.aclose())
