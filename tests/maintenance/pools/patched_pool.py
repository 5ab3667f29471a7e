"""A run over four simulated nodes with a three-way mirror, and what must hold at every moment of it."""

from clustermgr.backends.simulator import gate
from clustermgr.maintenance.domain.patching.requests import RequestResult, requests
from clustermgr.maintenance.domain.patching.run import DECISIONS, NodeWork, Run
from clustermgr.maintenance.domain.patching.steps import continue_run
from clustermgr.maintenance.domain.patching.waiting import waiting_run
from clusters.domain.commands import SetStorageMaintenance
from clusters.domain.items import Disk
from clusters.domain.operations import ENDINGS, Phase
from clusters.domain.pools.items import PhysicalDisk, PoolVirtualDisk, StorageJob
from tests.winlab.script import Script, lines_of

NODES = ("N1", "N2", "N3", "N4")
VERSIONS = ("2019", "2025")
CLUSTER = """\
cluster profile={} nodes=4 witness=share
pool S2D drives=4
csv vol1 layout=three-way-mirror
vm web on=N1 csv=vol1
vm sql on=N2 csv=vol1
----
ok"""


def in_mode(engine):
    return {drive.node for drive in engine.facts.all(PhysicalDisk) if drive.is_in_maintenance}


def name_of(command):
    return ("mode-on" if command.on else "mode-off") if isinstance(command, SetStorageMaintenance) else command.name


def procedure(version, work="patch-node"):
    return ["pause-node", *(["mode-on", work, "mode-off"] if version == "2019" else [work]), "resume-node"]


class Invariants:
    """Reads the simulator itself, not what the console knows of it."""

    def __init__(self):
        self._away, self._was_repairing = set(), False
        self.repaired_after, self._last = set(), None

    def check(self, engine):
        facts = engine.facts
        assert {volume.is_offline for volume in facts.all(PoolVirtualDisk)} == {False}
        assert {disk.state for disk in facts.all(Disk)}.isdisjoint({"failed", "offline"})
        assert len(in_mode(engine) | {node.id for node in facts.nodes() if node.state not in ("up", "paused")}) <= 1
        away = {node.id for node in facts.nodes() if node.state != "up"}
        for node in away - self._away:
            assert not self._was_repairing, f"{node} has left during a repair"
            self._last = node
        self._away, self._was_repairing = away, bool(facts.all(StorageJob))
        if self._was_repairing and not away:
            self.repaired_after.add(self._last)


class PatchedPool:
    """`failing`: by the name of a command, the message with which it fails without reaching the cluster."""

    def __init__(self, version, lines="settle", nodes=NODES, **settings):
        self.script = Script.of_scenario(CLUSTER.format(version))
        self.engine, self.invariants = self.script.cluster, Invariants()
        self.do(lines)
        settings = {"runs_command": True, "unattended": True} | settings
        self.run = Run(tuple(map(NodeWork, nodes)), self.engine.moment(), **settings)
        self.sent, self.failing, self.results, self.seen = {}, {}, {}, self.engine.state

    @property
    def first(self):
        return self.run.nodes[0]

    @property
    def commands(self):
        return [name_of(command) for command in self.sent.values()]

    @property
    def incidents(self):
        return [problem.summary.code for problem in waiting_run(self.run, 1, "C")]

    def do(self, lines):
        self.script.run(lines_of(lines))

    def decide(self, decision, node=""):
        self.run = DECISIONS[decision](self.run, node, self.engine.moment())

    def until(self, condition):
        for _ in range(1000):
            if condition():
                return
            self.step()
        raise AssertionError([(work.stage, work.storage_mode.phase, work.message) for work in self.run.nodes])

    def wait(self, minutes):
        end = self.engine.now + minutes * 60_000
        self.until(lambda: self.engine.now >= end)

    def finish(self):
        """Return which nodes are patched."""
        self.until(lambda: self.run.has_ended)
        assert not in_mode(self.engine)
        return [work.node for work in self.run.nodes if work.was_patched]

    def step(self):
        for token, task in self.engine.tasks.items():
            if token in self.sent:
                self.results[token] = RequestResult(
                    task.phase not in ENDINGS, task.phase is Phase.SUCCEEDED, task.message
                )
        if not self.run.has_ended:
            self.run = continue_run(self.run, self.seen(), self.results, self.engine.moment())
        for request in requests(self.run):
            if request.token not in self.sent:
                self.sent[request.token] = request.command
                if failure := self.failing.get(name_of(request.command)):
                    self.results[request.token] = RequestResult(False, False, failure)
                else:
                    gate.submit(self.engine, request.token, request.command)
        self.engine.run_until(self.engine.now + 20_000)
        self.invariants.check(self.engine)
