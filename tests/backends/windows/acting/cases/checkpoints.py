from clusters.domain.items import Role
from tests.backends.windows.acting.case import Case
from tests.backends.windows.lab.example_calls import example_lab
from vms.domain.commands import ApplyCheckpoint, CreateCheckpoint, DeleteCheckpoint, RenameCheckpoint
from vms.domain.items import Power, VirtualMachine

VM = "web1"
TWO = f"checkpoint {VM} name=first\ncheckpoint {VM} name=second"


def lab_with(kind="Production", version="2025"):
    """Production is the default of Windows."""

    def lab():
        found = example_lab(version)
        found.commands.checkpoint_types[VM] = kind
        return found

    return lab


def checkpoint(console, name, machine=VM):
    return next(found.id for found in console.find(VirtualMachine, machine).checkpoints if found.name == name)


def names(machine):
    return [found.name for found in machine.checkpoints]


def present(machine):
    return next((found.name for found in machine.checkpoints if found.id == machine.checkpoint), "")


def case(name, command, holds, lab=None, **more):
    """`holds` gets the machine: that of the simulator, and that of the console."""
    return Case(
        name,
        command=lambda console: command(console.id(Role, VM), lambda label: checkpoint(console, label)),
        effect=lambda facts: holds(facts.find(VirtualMachine, VM)),
        shown=lambda console: holds(console.find(VirtualMachine, VM)),
        lab=lab or lab_with(),
        **more,
    )


def contents(machine):
    return [(found.name, found.has_memory) for found in machine.checkpoints]


CASES = [
    case(
        "create a checkpoint",
        lambda role, _: CreateCheckpoint(role, "before [update] 'ü' *", memory=True),
        lambda machine: contents(machine) == [("before [update] 'ü' *", True)],
        is_typical=True,
    ),
    case(
        "create a checkpoint of the machine's own type",
        lambda role, _: CreateCheckpoint(role, "first"),
        lambda machine: contents(machine) == [("first", False)],
    ),
    case(
        "create a checkpoint without memory",
        lambda role, _: CreateCheckpoint(role, "first", memory=False),
        lambda machine: contents(machine) == [("first", True), ("first", False)],
        before=f"checkpoint {VM} name=first",
    ),
    case(
        "create a checkpoint without a name in 2012 R2",
        lambda role, _: CreateCheckpoint(role),
        lambda machine: [name.split()[0] for name in names(machine)] == [VM],
        lab=lab_with("Standard", "2012R2"),
    ),
    case(
        "apply a checkpoint",
        lambda role, found: ApplyCheckpoint(role, found("first")),
        lambda machine: (present(machine), machine.power) == ("first", Power.RUNNING),
        before=TWO,
    ),
    case(
        "apply a checkpoint and keep the present state",
        lambda role, found: ApplyCheckpoint(role, found("second"), "kept"),
        lambda machine: (present(machine), names(machine)) == ("second", ["first", "second", "kept"]),
        before=TWO,
    ),
    case(
        "apply the present checkpoint without memory",
        lambda role, found: ApplyCheckpoint(role, found("disks")),
        lambda machine: (present(machine), machine.power) == ("disks", Power.OFF),
        before=f"checkpoint {VM} name=disks memory=no",
    ),
    case(
        "delete a checkpoint",
        lambda role, found: DeleteCheckpoint(role, found("first")),
        lambda machine: names(machine) == ["second"],
        before=TWO,
    ),
    case(
        "delete a checkpoint with later ones",
        lambda role, found: DeleteCheckpoint(role, found("first"), with_later=True),
        lambda machine: not machine.checkpoints,
        before=TWO,
    ),
    case(
        "rename a checkpoint",
        lambda role, found: RenameCheckpoint(role, found("first"), "clean"),
        lambda machine: names(machine) == ["clean", "second"],
        before=TWO,
    ),
]
