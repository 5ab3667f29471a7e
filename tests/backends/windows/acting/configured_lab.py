"""The lab of the cases for roles, resources, disks and rules, and short ways to state their effects.

N1 has the machines web1 and db1, the file server FS with the disk Shares, the volumes CSV1 and CSV2, and the available
Cluster Disk 1. N2 has web2, which is in the set "domain".
"""

from clusters.domain.items import Node
from tests.backends.windows.acting.case import Case
from tests.backends.windows.lab.example_calls import example_lab

FREE, SERVER, NAME, ADDRESS = "Cluster Disk 1", "File Server (FS)", "FS name", "IP Address of FS"


def named(state, kind, name):
    return next((item for item in state.all(kind) if item.name == name), None)


def has(kind, name, /, **values):
    """Return whether a state, of the lab or of the console, has an item with these values. References are names."""

    def is_there(state):
        names = {item.id: item.name for item in state.values() if item.kind != "limits"}
        nodes = {node.id: node.name for node in state.all(Node)}

        def readable(field, value):
            if isinstance(value, tuple):
                return tuple(readable(field, part) for part in value)
            known = nodes if "owner" in field else names if field in REFERENCES else {}
            return known.get(value, value)

        item = named(state, kind, name)
        return item is not None and {field: readable(field, getattr(item, field)) for field in values} == values

    return is_there


REFERENCES = ("role", "members", "depends_on", "depends_on_any")


def lacks(kind, name):
    return lambda state: named(state, kind, name) is None


def case(name, command, *effects, lab=example_lab, **more):
    """Return a case whose effects are the same in the lab and in the console."""

    def effect(state):
        return all(is_there(state) for is_there in effects)

    return Case(name, command, effect, lambda console: effect(console.state), lab, **more)
