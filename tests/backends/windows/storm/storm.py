"""A seeded sequence of actions on the Windows lab, among faults and commands that are given outside the console."""

from collections import Counter
from contextlib import asynccontextmanager, suppress
from dataclasses import replace
from itertools import count
from random import Random

from clustermgr.backends.simulator.scenario.language import ScenarioError
from clusters.domain.commands import PatchNode
from clusters.domain.items import Node
from clusters.domain.operations import Phase
from clusters.domain.pools.items import PhysicalDisk
from clusters.domain.pools.settling import settling
from clusters.domain.states import DrainState
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.storm import offers
from tests.backends.windows.storm.truth import Announced, Watch, announced_by, running
from tests.winlab import ids
from tests.winlab.commands.files import all_machines
from tests.winlab.lab import Lab
from tests.winlab.updates import ROUNDS
from vms.domain.items import Power, UnclusteredMachine, VirtualMachine

CLUSTER = """\
cluster nodes=4 memory=32g witness=share
csv vol1
csv vol2
csv vol3
vm web1 web2 on=N1 memory=4g csv=vol1
vm db on=N2 memory=16g csv=vol2
vm mail on=N2 memory=4g csv=vol2
vm pinned on=N3 memory=2g csv=vol1 possible=N3
vm base gold on=N3 memory=1g csv=vol3 state=off
vm clone on=N1 memory=1g csv=vol2
vm dc on=N4 memory=4g csv=vol1
----
ok
"""
PARENTS = {"clone": "gold", "dc": "base"}
"""Machines with a differencing disk, and those that have its parent."""
READ_FAULTS = [
    *({"failing": {name}} for name in ("machines", "hardware", "drives", "files", "Get-WsfcMachine", "volumes")),
    *({"hanging": {name}} for name in ("machines", "drives", "Get-WsfcMachine")),
    {"denied": {"hyperv"}},
]
HEALTHY = {"failing": (), "hanging": (), "denied": ()}
STEP_SECONDS, REST_SECONDS = 10, 300  # of the lab's clock: between two observations, and after each step


@asynccontextmanager
async def storm(seed, pool_version=""):
    """With a version, the volumes are on Storage Spaces Direct. One of them bears only one node."""
    with_pool = CLUSTER.replace("\ncsv vol1", f" profile={pool_version}\npool S2D\ncsv vol1 layout=two-way-mirror")
    lab = Lab.scenario(with_pool if pool_version else CLUSTER)
    facts = lab.engine.facts
    paths = {vm.id: ids.disk_path(facts, vm, vm.disks[0]) for vm in facts.all(VirtualMachine)}
    lab.view.parents |= {paths[child]: paths[parent] for child, parent in PARENTS.items()}
    lab.run("set cluster AutoBalancerMode=0\nremove dc\nrun 10m")
    async with controlled(lab, longest_check_s=0.02, form_s=1, join_s=10, restart_s=20) as console:
        yield Storm(console, Random(seed))


class Storm:
    """`findings` are the broken rules, and `results` count how the actions have ended."""

    def __init__(self, console, random):
        self.findings, self.results, self.history = [], Counter(), []
        self._console, self._lab, self._random = console, console.lab, random
        self._watch, self._last, self._has_failed = Watch(console.lab), None, False

    async def step(self):
        """Take one action. Before and during it, other things happen that stop no machine."""
        console, lab, random = self._console, self._lab, self._random
        self._outside(random.choice(self._repairs() or [self._outside_line()]), REST_SECONDS)
        drives = sorted(drive.id for drive in lab.engine.facts.all(PhysicalDisk))
        if drives and settling(lab.engine.facts).is_settled and random.random() < 0.3:
            self._outside(f"fail drive {random.choice(drives)}", STEP_SECONDS)
        await console.read_everything()
        name, command, announced = self._choose()
        self._disturb()
        self._watch.begin()
        self.history.append(f"{name}: {command}")
        task = await console.carry_out(command, STEP_SECONDS)
        lab.set(**HEALTHY)
        lab.advance(REST_SECONDS)
        self._has_failed = task.phase is Phase.FAILED
        self.results[name, task.phase.value] += 1
        self.history[-1] += f" -> {task.phase.value} {task.message.code}"
        found = self._watch.harm(announced)
        found += ["the console has failed"] * (task.message.code == "windows-procedure-failed")
        found += await self._wrongly_shown()
        self.findings += [f"step {self.results.total()}, {self.history[-1]}: {line}" for line in found]
        lab.run("heal")

    def _choose(self):
        """Return the name of an action, its command, and what its dialog announces."""
        state, random = self._console.state, self._random
        drained = [node for node in state.nodes() if node.paused and node.drain is DrainState.DRAINED]
        if drained and random.random() < 0.3:  # as a patching run does
            node = random.choice(drained)
            self._lab.nodes[node.name].updates.rounds = [ROUNDS[random.choice(("restart", "ask-restart"))]]
            self._last = None
            return "patch", PatchNode(node.id), Announced()
        offer = offers.from_incidents(state, random) if random.random() < 0.6 else None
        if not offer and random.random() < 0.3 and self._may_try_again():
            offer = self._last
        self._last = offer = offer or offers.from_menus(state, random)
        return offer.action.name, offer.command, announced_by(offer.action, state, offer.key, offer.command)

    def _may_try_again(self):
        state, last = self._console.state, self._last
        return bool(last) and self._has_failed and last.key in state and offers.is_admitted(state, last.command)

    def _disturb(self):
        """Let migrations and reads fail, change the lab unnoticed, and restart the console during the operation."""
        console, lab, random = self._console, self._lab, self._random
        for machine in lab.engine.facts.all(VirtualMachine):
            if random.random() < 0.25:
                lab.run(f"fail migration-fails {machine.id}")
        if random.random() < 0.3:
            lab.set(loses_events=True)
            self._change_unnoticed()
            lab.set(loses_events=False)
        if random.random() < 0.25:
            node = lab.nodes[random.choice(sorted(lab.nodes))]
            for name, value in random.choice(READ_FAULTS).items():
                setattr(node, name, value)
        if random.random() < 0.3 and lab.engine.facts.all(VirtualMachine):
            lab.run(f"fail backup {self._machine()} minutes=3")
        ticks, heals_at, restarts_at = count(1), random.randrange(5, 40), random.randrange(1, 60)

        async def between_observations():
            tick = next(ticks)
            if tick == heals_at:
                lab.set(**HEALTHY)
            if tick == restarts_at and console.store.open:
                lab.set(**HEALTHY)  # a console that cannot read would not start
                await console.restart()

        console.between_observations = between_observations

    def _change_unnoticed(self):
        """Start a machine that is no role, give one the disk of another, or move one, as others do with their tools."""
        lab, random = self._lab, self._random
        with lab.present():
            facts = lab.engine.facts
            outside = [item for item in facts.all(UnclusteredMachine) if item.node in lab.engine.world.powered]
            if not outside or random.random() < 0.3:
                self._outside(f"live-migrate {self._machine()}", 120)
                return
            item, other = random.choice(outside), random.choice(all_machines(facts))
            if random.random() < 0.5 and other.id != item.id and other.power is Power.OFF and other.disks:
                shared = replace(other.disks[0], id="shared", path=ids.disk_path(facts, other, other.disks[0]))
                machine = replace(item.machine, disks=(item.machine.disks[0], shared))
            else:
                machine = replace(item.machine, power=Power.RUNNING)
            lab.engine.put(replace(item, machine=machine))
            lab.publish()

    def _outside_line(self):
        node, machine = self._random.choice(self._lab.engine.facts.nodes()).id, self._machine()
        return self._random.choice((
            f"pause {node}", f"pause {node} drain", f"resume {node}", f"resume {node} failback", f"start {machine}",
            f"turn-off {machine}", f"live-migrate {machine}", f"simulate-failure {machine}.vm", "heal", "heal",
            f"set cluster DrainOnShutdown={self._random.choice((0, 1, 1))}",
        ))  # fmt: skip

    def _repairs(self):
        """The console cannot switch a server on."""
        engine = self._lab.engine
        return [f"start-node {node.id}" for node in engine.facts.nodes() if node.id not in engine.world.powered]

    def _machine(self):
        return self._random.choice([vm.id for vm in self._lab.engine.facts.all(VirtualMachine)] or ["none"])

    def _outside(self, line, seconds):
        self.history.append(f"outside: {line}")
        with suppress(ScenarioError):  # its object is gone
            self._lab.run(line)
        self._lab.advance(seconds)

    async def _wrongly_shown(self):
        """The console may not know what runs on a node outside the cluster, but must not invent anything."""
        console, facts = self._console, self._lab.engine.facts
        members = {name for name, node in self._lab.nodes.items() if node.is_member and facts.find(Node, node.id)}
        for _ in range(3):  # a first read can only show what else must be read
            await console.read_everything()
            shown = running(console.state, None)
            wrong = (running(facts, members) - shown) | (shown - running(facts, None))
            if not wrong:
                break
        return [f"the console is wrong about {name} on {node}" for name, node in sorted(wrong)]
