from functools import partial

from clusters.domain.items import Role
from tests.backends.windows.acting.case import Case
from tests.backends.windows.acting.two_machines import VM, command, lab_with
from vms.domain import commands
from vms.domain.items import OfflineAction, Power, VirtualMachine


def power_case(name, kind, power, before="", version="2025", is_typical=False, **fields):
    return Case(
        name,
        lab=partial(lab_with, version=version),
        before=before and f"{before} {VM}\nsettle",
        command=partial(command, kind=kind, **fields),
        effect=lambda facts: facts.find(VirtualMachine, VM).power is power,
        shown=lambda console: (console.find(VirtualMachine, VM).power, console.find(Role, VM).status) == (power, power),
        is_typical=is_typical,
    )


def started_later(machine, other):
    return machine.started_at > other.started_at and (machine.started_at - other.started_at).total_seconds() > 60


CASES = [
    power_case("save a machine", commands.SaveMachine, Power.SAVED),
    power_case("shut down a machine", commands.ShutDownMachine, Power.OFF, version="2012R2"),
    power_case("shut down a machine by force", commands.ShutDownMachine, Power.OFF, forced=True),
    power_case("turn off a machine", commands.TurnOffMachine, Power.OFF, is_typical=True),
    power_case("pause a machine", commands.PauseMachine, Power.PAUSED),
    power_case("resume a machine", commands.ResumeMachine, Power.RUNNING, before="pause-vm"),
    power_case("delete the saved state", commands.DeleteSavedState, Power.OFF, before="save"),
    Case(
        "reset a machine",
        lab=lab_with,
        command=partial(command, kind=commands.ResetMachine),
        effect=lambda facts: started_later(facts.find(VirtualMachine, VM), facts.find(VirtualMachine, "web02")),
        shown=lambda console: started_later(console.find(VirtualMachine, VM), console.find(VirtualMachine, "web02")),
    ),
    Case(
        "set the offline action",
        lab=lab_with,
        command=partial(command, kind=commands.SetOfflineAction, action=OfflineAction.SHUT_DOWN),
        effect=lambda facts: facts.find(VirtualMachine, VM).offline_action is OfflineAction.SHUT_DOWN,
        shown=lambda console: console.find(VirtualMachine, VM).offline_action is OfflineAction.SHUT_DOWN,
    ),
]
