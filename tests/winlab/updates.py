"""The scheduled task "Install updates" of a node. It behaves like Install-Updates.ps1, in rounds that tests choose."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from typing import Any

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.nodes import power
from clusters.domain.faults import Fault, FaultType, fault_id
from clusters.domain.items import ActiveFault, Node
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import say
from clusters.domain.states import DrainState
from clusters.domain.verdicts.emptied_nodes import is_emptied
from tests.winlab.tables.columns import time_text
from vms.domain.hosted_machines import hosted_machines

RUNNING, NEVER_RAN, STOPPED = 267009, 267011, 267014
NEVER = datetime(1999, 11, 30, tzinfo=UTC)
SECONDS = {"searching": 10, "downloading": 20, "installing": 40, "restart": 30}
CUMULATIVE = "2026-12 Cumulative Update for Microsoft server operating system for x64-based Systems (KB5071001)"
FRAMEWORK = "2026-12 Cumulative Update for .NET Framework 3.5 and 4.8.1 (KB5071002)"
DEFENDER = "Security Intelligence Update for Microsoft Defender Antivirus (KB2267602)"
STACK = "2026-12 Servicing Stack Update (KB5071003)"
NO_SERVER = "Exception from HRESULT: 0x8024402C"


@dataclass(frozen=True, slots=True)
class Round:
    """What one run of the task finds. The updates have these titles."""

    installs: Sequence[str] = ()
    fails: Sequence[str] = ()
    not_downloaded: Sequence[str] = ()
    restarts: bool = False
    restarts_itself: bool = True  # otherwise the result is 12, also on a drained node
    returns: bool = True  # after the restart
    error: str = ""  # the search fails with this text
    is_stopped: bool = False  # while it installs


ROUNDS = {
    "install": Round([DEFENDER]),
    "restart": Round([CUMULATIVE, FRAMEWORK], restarts=True),
    "stack": Round([STACK], restarts=True),
    "ask-restart": Round([CUMULATIVE], restarts=True, restarts_itself=False),
    "no-return": Round([CUMULATIVE], restarts=True, returns=False),
    "fail": Round([DEFENDER], fails=[CUMULATIVE]),
    "error": Round(error=NO_SERVER),
    "stop": Round([CUMULATIVE], is_stopped=True),
}
"""By the words of the line `updates`."""


@dataclass(slots=True)
class UpdateTask:
    """Each start takes the first of `rounds`. Without one, no update is missing."""

    node: str
    rounds: list[Round] = field(default_factory=lambda: [ROUNDS["restart"]])
    is_missing: bool = False
    is_old: bool = False  # the endpoint was installed again without -Updates
    is_disabled: bool = False
    may_restart: bool = True
    has_crashed: bool = False  # its last result still says that it is running
    last_run: datetime = NEVER
    result: int = NEVER_RAN
    report: dict[str, Any] = field(default_factory=dict)  # updates.json
    _round: Round = Round()

    def start(self, engine: Engine, now: datetime) -> None:
        """A task that is running is not started again."""
        if self.result == RUNNING and not self.has_crashed:
            return
        self.has_crashed = False
        is_broken = engine.facts.find(ActiveFault, fault_id(Fault(FaultType.PATCH_FAILS, self.node)))
        self._round = ROUNDS["error"] if is_broken else self.rounds.pop(0) if self.rounds else Round()
        self.last_run, self.result = now, RUNNING
        self.report = {"result": None, "message": "", "started": time_text(now), "updates": []}
        timers = {**engine.tables.timers, self._timer: self._continue}
        engine.tables = replace(engine.tables, timers=timers)
        self._begin(engine, "searching")

    def crash(self, engine: Engine) -> None:
        engine.timeline.stop(self._timer)
        self.has_crashed = True

    def lose_power(self, engine: Engine) -> None:
        """Task Scheduler reports 0 for a run that has never ended."""
        engine.timeline.stop(self._timer)
        self.result = 0 if self.result == RUNNING else self.result

    @property
    def _timer(self) -> str:
        return f"updates:{self.node}"

    def _begin(self, engine: Engine, state: str) -> None:
        self.report |= {} if state == "restart" else {"state": state}
        engine.after(SECONDS[state] * 1000, self._timer, self._timer, state)

    def _continue(self, engine: Engine, ended: str) -> None:
        found = self._round
        titles = [*found.installs, *found.fails, *found.not_downloaded]
        if ended == "restart":
            self._restart(engine)
        elif found.error:
            self._end(1, found.error)
        elif ended == "searching" and titles:
            self._begin(engine, "downloading")
        elif ended == "downloading":
            self.report["updates"] = [[title, 4, "not downloaded"] for title in titles]
            self._begin(engine, "installing")
        elif found.is_stopped:
            self.result = STOPPED
        else:
            self._install(engine, len(titles))

    def _install(self, engine: Engine, count: int) -> None:
        found, failed = self._round, count - len(self._round.installs)
        self.report["updates"] = [
            *([title, 2, None] for title in found.installs),
            *([title, 4, "0x800F0922"] for title in found.fails),
            *([title, 4, "not downloaded"] for title in found.not_downloaded),
        ]
        message, node = f"{failed} of {count} updates failed." if failed else "", engine.facts.find(Node, self.node)
        if not found.restarts:
            self._end(20 if failed else 10 if count else 0, message)
        elif dict(engine.facts.cluster.properties).get("S2DEnabled") == "1" or not self.may_restart:
            self._end(12, message)
        elif found.restarts_itself and node and is_emptied(engine.state(), node) and not self._has_machines(engine):
            self._end(11, message)
            self._begin(engine, "restart")
        else:
            self._end(12, message)

    def _has_machines(self, engine: Engine) -> bool:
        return any(found.node == self.node and not found.is_stopped for found in hosted_machines(engine.facts))

    def _end(self, result: int, message: str) -> None:
        self.result = result
        self.may_restart = True
        self.report |= {"state": "ended", "result": result, "message": message}

    def _restart(self, engine: Engine) -> None:
        with engine.caused_by(ChangeReason(Cause.USER, say("node-patched", node=self.node))):
            engine.change(engine.facts.node(self.node), drain=DrainState.NONE, drain_done=0, drain_total=0)
            power.shut_down(engine, self.node, restart=self._round.returns)
