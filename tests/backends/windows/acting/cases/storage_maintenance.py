from clusters.domain.commands import SetStorageMaintenance
from clusters.domain.items import Node
from clusters.domain.pools.maintenance_mode import drives_in_maintenance
from tests.backends.windows.acting.case import Case
from tests.winlab.lab import Lab


def case(name, on, before=""):
    return Case(
        name,
        lambda console: SetStorageMaintenance(console.id(Node, "N2"), on),
        lambda facts: bool(drives_in_maintenance(facts, "N2")) is on,
        lambda console: bool(drives_in_maintenance(console.state, console.id(Node, "N2"))) is on,
        lab=lambda: Lab.sized("2019", nodes=4, machines=2, pool="three-way-mirror"),
        before=f"pause N2 drain\nsettle\n{before}",
    )


CASES = [
    case("start storage maintenance mode", True),
    case("end storage maintenance mode", False, "storage-maintenance N2 on\nsettle"),
]
