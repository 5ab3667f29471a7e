"""What an administrator does first with a cluster. After each step, the console is compared with the lab's truth."""

from contextlib import asynccontextmanager
from functools import partial

from clusters.domain.commands import CreateWindowsReport, MoveRole, PatchNode, PauseNode, ResumeNode, SetRole
from clusters.domain.items import Disk, Node, Role
from clusters.domain.operations import Phase
from clusters.domain.states import RoleType
from clusters.presenters.words.sentences import CATALOGUE
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.two_machines import codes, lab_with
from tests.winlab.disagreeing.switches import disagree
from vms.domain.commands import CreateMachine, LiveMigrate, QuickMigrate, SaveMachine
from vms.domain.items import Power, VirtualMachine

NEED_THE_NETWORK = {"endpoint", "full-language", "quotas", "logons", "idle-sessions"}
WITHOUT_ENDPOINT = {"second-hop", "volume-state", "namespaces"}
STEPS = ("live", "quick", "move", "priority", "create", "save", "report", "drain", "patch", "resume", "failure")


@asynccontextmanager
async def first_hour(*switches):
    lab = lab_with("", "vm web03 on=N3 memory=2g", german="language" in switches)
    lab.set(slow_read_s=0.08)  # longer than the console waits for an action to begin
    disagree(lab, *switches)
    options = {"acts": True} | ({"endpoint": ""} if WITHOUT_ENDPOINT.intersection(switches) else {})
    over_network = not NEED_THE_NETWORK.isdisjoint(switches)
    async with controlled(lab, over_network=over_network, options=options, no_effect_s=60, restart_s=20) as console:
        yield FirstHour(console, begins_late="prompt-start" in switches)


class FirstHour:
    """`said` has the codes of all errors: by step, and under "reading". `late` are failed steps that had an effect."""

    def __init__(self, console, *, begins_late):
        self._begins_late = begins_late
        self.console, self.lab, self.said, self.late = console, console.lab, {}, set()

    async def go_through(self, steps):
        await self._compare("the start")
        for step in steps if self.console.observations else ():
            if step == "failure":
                self.lab.run("fail power N2\nrun 10m")
            else:
                await self._act(step, *self._plan(step))
            await self._compare(step)

    def _plan(self, step):
        """Return the command, and the question to the simulator whether it has had its effect."""
        console, facts = self.console, lambda: self.lab.engine.facts
        node, role = partial(console.id, Node), self._role

        def machine(name):
            return facts().find(VirtualMachine, name)

        def runs(name, owner):
            return lambda: machine(name) and (machine(name).owner, machine(name).power) == (owner, Power.RUNNING)

        def is_drained():
            return facts().node("N3").paused and all(vm.owner != "N3" for vm in facts().all(VirtualMachine))

        creation = CreateMachine("shop", size_mb=8192, volume=console.id(Disk, "vol1"), node=node("N1"))
        priority = SetRole(role("web01"), (("priority", "high"),))
        was_paused = facts().node("N3").paused
        return {
            "live": (LiveMigrate(role("web01"), node("N2")), runs("web01", "N2")),
            "quick": (QuickMigrate(role("web02"), node("N3")), runs("web02", "N3")),
            "move": (MoveRole(role("web03"), node("N1")), runs("web03", "N1")),
            "priority": (priority, lambda: facts().find(Role, "web01").priority == 3000),
            "create": (creation, runs("shop", "N1")),
            "save": (SaveMachine(role("web03")), lambda: machine("web03").power is Power.SAVED),
            "report": (CreateWindowsReport(), lambda: console.store.reports),
            "drain": (PauseNode(node("N3")), is_drained),
            "patch": (PatchNode(node("N3")), lambda: self.lab.nodes["N3"].updates.result == 0),
            "resume": (ResumeNode(node("N3")), lambda: not facts().node("N3").paused if was_paused else None),
        }[step]

    def _role(self, name):
        return self.console.id(Role, self.lab.engine.facts.find(Role, name).name)

    async def _act(self, step, command, has_happened):
        # A migration must last longer than the console waits for its begin.
        task = await self.console.carry_out(command, step_s=0.5 if step == "live" and not self._begins_late else 5)
        if task.phase is Phase.SUCCEEDED:
            assert has_happened() or (step == "resume" and has_happened() is None), f"{step} has not happened"
        else:
            self._note(step, task.message)
            self.lab.advance(60)
            await self.console.read_everything()
        self.lab.advance(120)
        if task.phase is Phase.FAILED and has_happened():
            self.late.add(step)

    async def _compare(self, moment):
        """Only the power of a machine may be unknown, and only while the console says that data is missing."""
        console = self.console
        await console.read_everything()
        if console.error:
            self._note("reading", console.error)
            return
        errors = [source.error for source in console.observations[-1].sources if source.error]
        for error in errors:
            self._note("reading", error)
        shown, true = _essentials(console.state), _essentials(self.lab.engine.facts)
        excused = {key: true.get(key) for key, value in shown.items() if errors and value is Power.UNKNOWN}
        wrong = (shown | excused).items() ^ true.items()
        assert not wrong, f"after {moment}: { ({key: (shown.get(key), true.get(key)) for key, _ in wrong}) }"

    def _note(self, step, message):
        found = codes(message)
        assert all(code in CATALOGUE for code in found), f"{step} has no sentence: {message}"
        assert "windows-procedure-failed" not in found
        self.said.setdefault(step, set()).update(found)


def _essentials(state):
    found = {"quorum": state.cluster.has_quorum}
    found |= {node.name: (node.state, node.paused) for node in state.all(Node)}
    found |= {disk.name: (disk.use, disk.state) for disk in state.all(Disk)}
    for role in (role for role in state.all(Role) if role.type is RoleType.VIRTUAL_MACHINE):
        found[role.name] = role.state, state.find(Node, role.owner).name, role.priority
        found[f"power of {role.name}"] = state.find(VirtualMachine, role.id).power
    return found
