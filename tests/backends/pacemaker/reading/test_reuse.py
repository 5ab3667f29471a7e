"""After any changes and any time, a backend that reuses its results has the state of one that calculates all."""

import contextlib
import random
import re
from datetime import UTC, datetime, timedelta
from unittest.mock import patch

import pytest

from clustermgr.backends.pacemaker.acting.migration_queue import MigrationQueue
from clustermgr.backends.pacemaker.acting.stalls import Stalls
from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.observing.queries import CIB, MONITOR
from clustermgr.backends.pacemaker.observing.reuse import Kept
from clusters.contract.backend import Refused, Unreachable
from clusters.contract.ssh.errors import NotReached
from tests.backends.pacemaker.libvirt.fake_host import VOLUME, _with_volume, fake_hosts, finished
from tests.backends.pacemaker.machines.test_libvirt import NODEINFO, machine_statistics
from tests.backends.pacemaker.recordings import NAMES, text
from tests.support.jumping_time import tick
from vms.domain.commands import LiveMigrate

DATE = datetime(2026, 11, 22, 22, tzinfo=UTC)
RULE = (
    '<rsc_location id="dated" rsc="vm1"><rule id="dated-rule" score="-INFINITY"><expression id="dated-node" '
    'attribute="#uname" operation="eq" value="node2"/><date_expression id="dated-date" {}/></rule></rsc_location>'
)
PERIODS = (
    'operation="lt" end="2026-11-22 22:00:00Z"',
    'operation="gt" start="2026-11-22 22:00:00Z"',
    'operation="in_range" start="2026-11-22 22:00:00Z" end="2026-11-22 22:00:01Z"',
)


class ChangingCluster:
    """Its nodes replay recordings in any order, while the clock, the guests and their files change."""

    def __init__(self, seed):
        self.dice = random.Random(seed)
        self.hosts = fake_hosts(self._answer)
        self.wall_time = self.cluster_time = DATE
        self.recording, self.period, self.epoch = "healthy", PERIODS[0], 1000
        self.power, self.definition, self.disk_mb, self.is_writable = 1, text("vm2.dumpxml.xml"), 100, True
        self._show()

    def change(self):
        dice = self.dice
        kind = dice.choice(["clock"] * 4 + ["rule", "recording", "power", "definition", "disk", "folder", "node", ""])
        self.wall_time += timedelta(seconds=dice.choice([1, 1, 70, 700]))
        if kind == "clock":
            self.cluster_time = DATE + timedelta(seconds=dice.choice([-(9**8), -3600, -1, 0, 1, 2, 3600, 9**8]))
        elif kind == "rule":
            self.period, self.epoch = dice.choice(PERIODS), self.epoch + 1
        elif kind == "recording":
            self.recording, self.epoch = dice.choice([dice.choice(NAMES), "healthy"]), self.epoch + 1
        elif kind == "power":
            self.power = dice.choice([1, 3, 6])
        elif kind == "definition":
            self.definition = text("vm2.dumpxml.xml").replace("vmbr0", dice.choice(["vmbr0", "vmbr1"]))
        elif kind == "disk":
            self.disk_mb += 100
        elif kind == "folder":
            self.is_writable = not self.is_writable
        elif kind == "node":
            self.hosts[2].error = dice.choice([None, None, NotReached("node3", reason="off")])
        self._show()

    def _show(self):
        answers = _with_volume(self.recording)
        cib = answers[CIB].out.replace("<constraints/>", "<constraints></constraints>")
        cib = cib.replace("</constraints>", f"{RULE.format(self.period)}</constraints>")
        cib = re.sub(r' epoch="\d+"', f' epoch="{self.epoch}"', cib, count=1)
        now = f'last_updated="{self.cluster_time:%Y-%m-%d %H:%M:%S}Z"'
        monitor = re.sub('last_updated="[^"]*"', now, answers[MONITOR].out)
        for host in self.hosts:
            host.answers = {**answers, CIB: finished(cib), MONITOR: finished(monitor)}

    def _answer(self, argv, stdin):
        if "domstats" in argv:
            return finished(machine_statistics("vm2", self.power))
        if "nodeinfo" in argv:
            return finished(NODEINFO)
        if argv[-1].endswith("vm2.xml") or "dumpxml" in argv:
            return finished(self.definition)
        if argv[-1] == "-writable":
            return finished("" if self.is_writable else f"{argv[2]}\n")
        if "--output=size,used" in argv:
            return finished("9000 900")
        if argv[:2] == ("find", VOLUME):
            return finished(f"{self.disk_mb << 20}\t{self.disk_mb << 11}\t{self.disk_mb}\t{VOLUME}/vm2/vm2.qcow2\0")
        return None

    def backend(self):
        return Libvirt(Pacemaker(self.hosts, now=lambda: self.wall_time), lambda: self.wall_time)


async def state_of(backend):
    await tick(1)  # reading in the background ends
    return (await backend.observe("")).state


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    "seed",
    [1, *(pytest.param(seed, marks=pytest.mark.slow if seed == 2 else pytest.mark.thorough) for seed in range(2, 8))],
)
async def test_a_reused_state_equals_a_new_one(seed, idle_clock, monkeypatch):
    cluster = ChangingCluster(seed)
    for timed in (MigrationQueue, Stalls):  # by the computer's clock, a wait could end between the two observations
        monkeypatch.setattr(timed.__init__, "__defaults__", (lambda: cluster.wall_time.timestamp(),))
    reusing, calculating = cluster.backend(), cluster.backend()
    previous, reused = None, 0
    for step in range(15 if seed == 1 else 60):
        cluster.change()
        if step % 25 == 20:
            for backend in (reusing, calculating):
                with contextlib.suppress(Refused, Unreachable):
                    await backend.submit(f"key{step}", LiveMigrate("vm1", "3"))
        for _ in range(2):
            state = await state_of(reusing)
            with patch.object(Kept, "get", return_value=None):
                assert dict(state) == dict(await state_of(calculating)), step
            reused += state is previous
            previous = state
    await reusing.close()
    await calculating.close()
    assert reused
