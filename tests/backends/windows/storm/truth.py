"""What really happens in the lab during a step, and what its dialog has announced. Nothing here asks the gate."""

from dataclasses import dataclass

from clustermgr.backends.simulator.storage.volumes import access, usable
from clusters.domain.actions import registry
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.definition import Risk
from clusters.domain.items import Disk, Node, Resource, Role
from clusters.domain.states import INTERNAL_ROLES
from clusters.domain.values.impact import role_key
from tests.winlab import ids
from tests.winlab.commands.files import all_machines, needed_files
from vms.domain.items import Power, StoredFile, UnclusteredMachine, VirtualMachine
from vms.domain.volumes import volumes_of

STOPPED = (Power.OFF, Power.SAVED)
KEEP_RUNNING = ("remove-machine", "delete-checkpoint")
"""Actions on a machine that have a risk, but do not stop it."""


@dataclass(frozen=True)
class Announced:
    """Names of machines: those that may stop, be unavailable for a moment, or lose their paths in `lost_folder`."""

    stop: frozenset = frozenset()
    fail_over: frozenset = frozenset()
    lose_paths: frozenset = frozenset()
    lost_folder: str = ""  # in small letters

    def allows_loss(self, name, path):
        return name in self.lose_paths and path.startswith(f"{self.lost_folder}\\")


def announced_by(action, state, key, command):
    """Return what a person reads in the dialog."""
    effects = {effect.code: dict(effect.params) for effect in registry.consequences(action, state, [key])}
    roles = [role for role in state.all(Role) if role.type not in INTERNAL_ROLES]
    stop, fail_over = set(), set()
    if key.kind in ("role", "resource") and action.risk >= Risk.INTERRUPTS and action.name not in KEEP_RUNNING:
        stop.add(state.find(Role, state.find(Resource, key.id).role if key.kind == "resource" else key.id).name)
    if effects.keys() & {"all-roles-stop", "cluster-stops-with-node"}:
        stop.update(role.name for role in roles)
    if "other-machines-lose-disks" in effects:
        stop.update(outside.name for outside in state.all(UnclusteredMachine) if volumes_of(outside.machine))
    if "roles-fail-over" in effects:
        fail_over.update(role.name for role in roles if role.owner == key.id)
    if "disk-roles-stop" in effects:
        named = effects["disk-roles-stop"]["roles"].split(", ")
        stop.update(named, (vm.name for vm in state.all(VirtualMachine) if "…" in named and vm.disk == key.id))
    if effects.keys() & {"maintenance-dependents-offline", "shared-path-disappears"}:
        machines = all_machines(state) if "shared-path-disappears" in effects else state.all(VirtualMachine)
        stop.update(machine.name for machine in machines if key.id in volumes_of(machine))
    lose_paths, lost_folder = set(), ""
    if "shared-path-disappears" in effects:  # the dialog also lists a role that has only a parent disk on the volume
        listed = {one.key for one in Assessment([command], state).interruptions}
        lose_paths = {role.name for role in roles if role_key(role.id) in listed}
        lost_folder = ids.folder_of(state, key.id).lower()
    return Announced(frozenset(stop), frozenset(fail_over), frozenset(lose_paths), lost_folder)


class Watch:
    """Sees every moment of the lab from now on."""

    def __init__(self, lab):
        self._lab, publish = lab, lab.script.changed
        lab.script.changed = lambda: (publish(), self._look())
        self.begin()

    def begin(self):
        with self._lab.lock:
            self._working, self._stopped, self._files = self._find_working(), set(), self._own_files()
            self._running = {machine.name for machine in all_machines(self._facts) if machine.power is Power.RUNNING}
            # A paused machine serves nobody, and a drain saves it for a moment.
            self._paused = {machine.name for machine in all_machines(self._facts) if machine.power is Power.PAUSED}

    def harm(self, announced):
        """Return a line for each harm since `begin`. The lab must be at rest."""
        with self._lab.lock:
            down = self._working - self._find_working() - announced.stop
            interrupted = (self._working & self._stopped) - self._paused - down - announced.stop - announced.fail_over
            lost = [(name, path) for name, path in self._lost_files() if not announced.allows_loss(name, path)]
            return [
                *(f"{name} has stopped, or lost its storage" for name in sorted(down)),
                *(f"{name} was interrupted" for name in sorted(interrupted)),
                *(f"{name} has lost {path}" for name, path in lost),
            ]

    def _look(self):
        self._stopped.update(machine.name for machine in all_machines(self._facts) if machine.power in STOPPED)

    @property
    def _facts(self):
        return self._lab.engine.facts

    def _find_working(self):
        """The simulator does not stop each machine that loses a disk, so this looks at the disks too."""
        engine = self._lab.engine
        return {
            machine.name
            for machine in all_machines(self._facts)
            if machine.power in (Power.RUNNING, Power.PAUSED)
            and all(self._facts.find(Disk, d) and usable(access(engine, d, machine.owner)) for d in volumes_of(machine))
        }

    def _own_files(self):
        machines = all_machines(self._facts)
        return {(vm.name, ids.disk_path(self._facts, vm, disk).lower()) for vm in machines for disk in vm.disks}

    def _lost_files(self):
        """A file that a machine has given up is gone, unless it stays as a file without a machine.

        A disk to which a machine was writing is no parent any more: Hyper-V refuses the disks that continue it.
        """
        stored = {file.id.lower() for file in self._facts.all(StoredFile)}
        files = self._own_files()
        gone = {path for _, path in self._files - files} - stored
        written = {path for name, path in self._files if name in self._running}
        for machine in all_machines(self._facts):
            for path in gone & needed_files(self._lab.view, machine):
                if path not in written or (machine.name, path) in files:
                    yield machine.name, path


def running(state, nodes):
    """Return the names of the running machines on the nodes with these names, each with its node."""
    placed = [(vm, vm.owner) for vm in state.all(VirtualMachine)]
    placed += [(outside.machine, outside.node) for outside in state.all(UnclusteredMachine)]
    named = ((vm.name, state.find(Node, node)) for vm, node in placed if vm.power is Power.RUNNING)
    return {(name, node.name) for name, node in named if node and (nodes is None or node.name in nodes)}
