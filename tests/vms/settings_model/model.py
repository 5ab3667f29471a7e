"""Enters settings as people and programs do, and remembers what the machine must have.

Few names and values are used, so that they repeat. A request may be refused, and must then change nothing.
"""

from collections import Counter
from copy import deepcopy
from random import Random

from django.http import QueryDict

from clusters.api.problems import ApiProblem
from clusters.domain.actions import admission
from clusters.domain.actions.definition import ActionContext
from clusters.domain.commands import MoveRole, StartRole
from clusters.domain.items import Role
from clusters.domain.operations import Phase
from vms.api.tasks.settings_body import ChangedSettings
from vms.api.tasks.settings_form import filled_form
from vms.api.tasks.settings_values import describe_settings
from vms.domain import commands
from vms.domain.actions.goals import has_settings
from vms.domain.items import Power, VirtualMachine
from vms.domain.shared_settings import PresentValues, is_same
from vms.forms.dialog.entries import Entries
from vms.forms.settings import MachineSettingsForm
from vms.forms.settings_changes import command as command_of

STEPS = {
    "memory": 5, "limits": 3, "cpus": 4, "notes": 1, "add_disk": 4, "grow_disk": 1, "detach_disk": 1,
    "add_adapter": 1, "change_adapter": 1, "start": 4, "stop": 3, "save": 1, "move": 1, "checkpoint": 1, "apply": 2,
}  # fmt: skip
"""With their weights."""
HARDWARE = ("memory_mb", "cpus", "disks", "adapters")
MEMORY = ("memory_mb", "memory_min_mb", "memory_max_mb")
NAMES = ("Data", "data", "Logs")
MAX_ADAPTERS = 3


class ClusterUnderTest:
    """A cluster with the machine `role`. Subclasses have `state`, `do`, and `hardware`, which asks the hypervisor."""

    role = "web"
    steps = STEPS
    memory_sizes = (1024, 1536, 2560, 4096)
    disk_sizes = (8, 16, 24)
    switches = ()
    is_libvirt = False
    detaches_while_running = True


class Model:
    def __init__(self, cluster, seed):
        self.cluster, self.chance, self.role = cluster, Random(seed), cluster.role
        self.log, self.done, self.checkpoints = [f"seed {seed}"], Counter(), {}

    @property
    def vm(self):
        return self.state.find(VirtualMachine, self.role)

    async def run(self, count, is_late=lambda: False):
        """Return how often each step was done."""
        self.state = await self.cluster.state()
        self.entered = self.shown()
        steps = self.cluster.steps
        for step in self.chance.choices(list(steps), list(steps.values()), k=count):
            if not is_late():
                await self.take(step)
        await self.take("stop")
        await self.take("start")
        assert self.vm.power is Power.RUNNING
        return self.done

    async def take(self, step):
        if await getattr(self, step)():
            self.done[step] += 1
        self.require("the console shows", self.shown(), self.entered)

    def require(self, what, found, wanted):
        differences = [
            f"{what} {name} {found[name]}, not {wanted[name]}" for name in found if found[name] != wanted[name]
        ]
        assert not differences, "\n".join([*differences, *self.log])

    def shown(self):
        shown = describe_settings(self.state, self.vm, self.state.find(Role, self.role))
        return {
            **{name: shown[name] or 0 for name in (*MEMORY, "cpus")},
            "notes": shown["notes"],
            "disks": sorted((disk["name"], disk["size_mb"]) for disk in shown["disks"]),
            "adapters": [adapter["switch"] for adapter in shown["adapters"]],
        }

    async def send(self, command):
        """Return whether the command was done. One that is not refused as a request must not fail."""
        refusal = admission.refusal(command, ActionContext(self.state))
        self.log.append(f"  {command.name} while {self.vm.power} {refusal.code}")
        if refusal:
            return False
        if not (isinstance(command, commands.SetMachine) and has_settings(self.vm, command)):
            task = await self.cluster.do(command)
            self.state = await self.cluster.state()
            if task.message.code == "file-exists":  # the console may not have listed that folder yet
                return False
            assert task.phase is Phase.SUCCEEDED, "\n".join([str(task), *self.log])
        return True

    # The ways to enter a change

    async def enter(self, body, fields, values=None):
        """Send the same change by the API, the dialog or, if it has `values`, as a bulk edit."""
        way = self.chance.choice(("api", "dialog", "bulk") if values else ("api", "dialog"))
        self.log.append(f"{way}: {body}")
        role = self.state.find(Role, self.role)
        if way == "bulk":
            present = PresentValues(self.state)
            texts = {name: str(value) for name, value in values.items()}
            changed = (
                (name, text) for name, text in texts.items() if not is_same(name, present.of(name, self.role), text)
            )
            return await self.send(commands.SetMachine(self.role, tuple(changed)))
        if way == "api":
            try:
                form = filled_form(self.state, self.vm, role, ChangedSettings(**body))
            except ApiProblem:
                return False
            return form.is_valid() and await self.send(command_of(form))
        shown = MachineSettingsForm(self.state, self.vm, role)
        seen = Entries(shown, QueryDict(), ()).stored
        posted = QueryDict(mutable=True)
        posted.update(fields | {f"seen-{name}": seen[name] for name in fields})
        entries = Entries(shown, posted, ())
        return not entries.errors and entries.form.is_valid() and await self.send(command_of(entries.form))

    async def enter_values(self, values, fields):
        if is_done := await self.enter(values, fields, values):
            self.entered |= values
        return is_done

    # The steps

    async def memory(self):
        size = self.chance.choice(self.cluster.memory_sizes)
        return await self.enter_values({"memory_mb": size}, {"memory": f"{size} MB"})

    async def limits(self):
        if self.chance.random() < 0.3:
            return await self.enter_values({"memory_min_mb": 0, "memory_max_mb": 0}, {"dynamic": "off"})
        least, most = (
            self.chance.choice(self.cluster.memory_sizes[:2]),
            self.chance.choice(self.cluster.memory_sizes[2:]),
        )
        fields = {"dynamic": "on", "minimum": f"{least} MB", "maximum": f"{most} MB"}
        return await self.enter_values({"memory_min_mb": least, "memory_max_mb": most}, fields)

    async def cpus(self):
        count = self.chance.choice((1, 2, 3))
        return await self.enter_values({"cpus": count}, {"cpus": str(count)})

    async def notes(self):
        text = self.chance.choice(("Shop", "Tests"))
        return await self.enter_values({"notes": text}, {"notes": text})

    def detachable(self):
        return self.vm.disks[1:] if self.cluster.detaches_while_running or self.vm.power is Power.OFF else ()

    async def add_disk(self):
        """Sometimes the same request detaches a disk. The API adds no disk that the machine has exactly so."""
        name, size = self.chance.choice(NAMES), self.chance.choice(self.cluster.disk_sizes)
        body, fields = {"new_disk": {"name": name, "size_mb": size}}, {"new_disk": name, "new_size": f"{size} MB"}
        kept = list(self.entered["disks"])
        if self.detachable() and self.chance.random() < 0.3:
            old = self.chance.choice(self.detachable())
            body["disks"], fields[f"detach-{old.id}"] = [{"id": old.id, "detach": True}], "on"
            kept.remove((old.name, old.size_mb))
        if is_done := await self.enter(body, fields):
            is_same_disk = (name.lower(), size) in [(other.lower(), its_size) for other, its_size in kept]
            self.entered["disks"] = kept if is_same_disk else sorted([*kept, (name, size)])
        return is_done

    async def grow_disk(self):
        if not self.vm.disks[1:]:
            return False
        disk, size = self.chance.choice(self.vm.disks[1:]), self.chance.choice(self.cluster.disk_sizes)
        if is_done := await self.enter(
            {"disks": [{"id": disk.id, "size_mb": size}]}, {f"size-{disk.id}": f"{size} MB"}
        ):
            self.entered["disks"] = sorted((dict(self.entered["disks"]) | {disk.name: size}).items())
        return is_done

    async def detach_disk(self):
        if not self.detachable():
            return False
        disk = self.chance.choice(self.detachable())
        if is_done := await self.enter({"disks": [{"id": disk.id, "detach": True}]}, {f"detach-{disk.id}": "on"}):
            self.entered["disks"].remove((disk.name, disk.size_mb))
        return is_done

    async def add_adapter(self):
        if len(self.vm.adapters) == MAX_ADAPTERS:
            return False
        switch = self.chance.choice(self.cluster.switches)
        if is_done := await self.enter({"new_adapter": {"switch": switch}}, {"new_adapter": switch}):
            self.entered["adapters"].append(switch)
        return is_done

    async def change_adapter(self):
        if not self.vm.adapters:
            return False
        place, switch = self.chance.randrange(len(self.vm.adapters)), self.chance.choice(self.cluster.switches)
        adapter = self.vm.adapters[place].id
        if self.chance.random() < 0.5:
            if is_done := await self.enter(
                {"adapters": [{"id": adapter, "remove": True}]}, {f"unplug-{adapter}": "on"}
            ):
                del self.entered["adapters"][place]
        elif is_done := await self.enter(
            {"adapters": [{"id": adapter, "switch": switch}]}, {f"switch-{adapter}": switch}
        ):
            self.entered["adapters"][place] = switch
        return is_done

    async def start(self):
        """A machine that continues from saved memory may still wait for its memory and processors."""
        before = self.vm.power
        if before is Power.RUNNING or not await self.send(StartRole(self.role)):
            return False
        hardware = await self.cluster.hardware()
        if before is Power.OFF:
            assert not self.vm.pending, "\n".join(self.log)
        waiting = dict(self.vm.pending)
        self.require(
            "the machine has", {name: hardware[name] for name in HARDWARE if name not in waiting}, self.entered
        )
        return True

    async def stop(self):
        if self.vm.power is Power.SAVED:
            await self.start()
        return self.vm.power is Power.RUNNING and await self.send(commands.TurnOffMachine(self.role))

    async def save(self):
        return self.vm.power is Power.RUNNING and await self.send(commands.SaveMachine(self.role))

    async def move(self):
        if self.vm.power is not Power.RUNNING:
            return False
        kinds = (
            (commands.LiveMigrate, commands.QuickMigrate, MoveRole)
            if "save" in self.cluster.steps
            else (commands.LiveMigrate,)
        )
        node = self.chance.choice([node.id for node in self.state.nodes() if node.id != self.vm.owner])
        return await self.send(self.chance.choice(kinds)(self.role, node))

    async def checkpoint(self):
        contents = deepcopy(self.entered)
        if not await self.send(
            commands.CreateCheckpoint(self.role, "before", self.chance.random() < 0.7 or self.vm.power is Power.SAVED)
        ):
            return False
        self.checkpoints[self.vm.checkpoint] = contents
        return True

    async def apply(self):
        if not self.checkpoints:
            return False
        identity = self.chance.choice(list(self.checkpoints))
        has_memory = next(checkpoint.has_memory for checkpoint in self.vm.checkpoints if checkpoint.id == identity)
        if not await self.send(commands.ApplyCheckpoint(self.role, identity)):
            return False
        assert has_memory or self.vm.power is Power.OFF, "\n".join(["it runs without memory", *self.log])
        contents = deepcopy(self.checkpoints[identity])
        if not self.cluster.is_libvirt:
            self.entered |= {name: contents[name] for name in (*HARDWARE, *MEMORY)}
        elif has_memory:  # the limits of dynamic memory are no part of a running machine
            self.entered |= {name: self.shown()[name] for name in MEMORY} | {name: contents[name] for name in HARDWARE}
        else:  # only the disks themselves contain the checkpoint
            sizes = dict(contents["disks"])
            self.entered["disks"] = [(name, sizes.get(name, size)) for name, size in self.entered["disks"]]
        return True
