from clusters.domain.items import Role
from tests.backends.windows.acting.case import Case
from tests.backends.windows.lab.example_calls import example_lab
from vms.domain.commands import AddMachine, RefreshConfiguration, RemoveMachine
from vms.domain.items import Power, UnclusteredMachine, VirtualMachine

VM = "web2"

CASES = [
    Case(
        "add a machine",
        lab=example_lab,
        before=f"remove {VM}",
        command=lambda console: AddMachine(console.find(UnclusteredMachine, VM).config),
        effect=lambda facts: facts.find(Role, VM),
        shown=lambda console: console.owner(VM) == "N2" and not console.state.all(UnclusteredMachine),
    ),
    Case(
        "remove a machine",
        lab=example_lab,
        command=lambda console: RemoveMachine(console.id(Role, VM)),
        effect=lambda facts: [found.machine.power for found in facts.all(UnclusteredMachine)] == [Power.RUNNING],
        shown=lambda console: not console.find(Role, VM) and console.find(UnclusteredMachine, VM),
    ),
    Case(
        "refresh the configuration",
        lab=example_lab,
        before=f"change-outside {VM} memory=2g",
        command=lambda console: RefreshConfiguration(console.id(Role, VM)),
        effect=lambda facts: not facts.find(VirtualMachine, VM).drift,
        shown=lambda console: console.find(VirtualMachine, VM),  # Windows does not report what the cluster has read
    ),
]
