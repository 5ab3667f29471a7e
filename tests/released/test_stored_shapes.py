"""A change of the classes that are stored as JSON needs a migration, although no table changes.

Processes compare only migrations to find out whether they can work beside each other. An old process would drop a field
that it does not know, and could not read a new command or state.
"""

import ast
from dataclasses import dataclass, fields, is_dataclass
from enum import Enum
from hashlib import sha256
from importlib import import_module
from typing import get_args, get_origin, get_type_hints

import pytest

from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.windows.acting.journal import Journal
from clusters.domain import codec
from tests.support.source_code import PRODUCT, ROOT, modules

WITHOUT_MIGRATION = "01b24dcf"
"""The digest before the first migration with a name such as `0061_tags_data_1a2b3c4d`. Never change this."""


def test_a_change_of_what_is_stored_has_a_migration():
    names = sorted(path.stem for path in ROOT.glob("clusters/migrations/*_data_????????.py"))
    present = digest(stored_types())
    assert present == (names[-1][-8:] if names else WITHOUT_MIGRATION), (
        f"the stored format has changed: run `manage.py makemigrations clusters --empty --name "
        f"WHAT_CHANGED_data_{present}`"
    )


def test_all_ways_of_storing_are_covered():
    described = {}
    for kind in stored_types().values():
        shape(kind, described)
    assert {"VirtualMachine", "LiveMigrate", "RoleState", "Transfer", "EarlierFailure", "Journal"} <= {
        kind.__name__ for kind in described
    }


def record(kind, *names):
    return dataclass(type("Record", (), {"__annotations__": dict.fromkeys(names, kind)}))


@pytest.mark.parametrize(
    "changed",
    [
        record(Enum("State", {"UP": "up"}), "state", "new"),
        record(Enum("State", {"UP": "up"}), "renamed"),
        record(Enum("State", {"UP": "up", "NEW": "new"}), "state"),
        record(str, "state"),
    ],
)
def test_a_change_deep_in_a_class_changes_the_digest(changed):
    def outer(inner):
        return {"tag": record(tuple[inner, ...] | None, "parts")}

    assert digest(outer(record(Enum("Renamed", {"UP": "up"}), "state"))) != digest(outer(changed))
    assert digest(outer(record(Enum("Renamed", {"UP": "up"}), "state"))) == digest(
        outer(record(Enum("State", {"IS_UP": "up"}), "state"))
    )


def stored_types():
    """Return the classes of the codec, the parts of a checkpoint, the journal, and all that `decode_as` reads."""
    found = {"journal": Journal}
    for module in modules(*PRODUCT):
        if "codec" in module.text and ("decode_as(" in module.text or "register(" in module.text):
            names = vars(import_module(module.name))
            for kind in (names.get(name) for name in decoded_names(module.tree)):
                if is_dataclass(kind):
                    found[shape(kind, {})] = kind
    stored = {checkpoint.STORED_NAMES.get(name, name): kind for name, kind in checkpoint.FIELDS.items()}
    found |= {f"checkpoint {checkpoint.VERSION} {name}": kind for name, kind in stored.items()}
    return found | {tag: kind for tag, kind in codec._CLASSES.items() if kind.__module__.startswith(PRODUCT)}


def decoded_names(tree):
    for call in ast.walk(tree):
        if isinstance(call, ast.Call) and ast.unparse(call.func).endswith("decode_as"):
            yield from (node.id for node in ast.walk(call.args[0]) if isinstance(node, ast.Name))


def digest(types):
    lines = sorted(f"{name}: {shape(kind, {})}" for name, kind in types.items())
    return sha256("\n".join(lines).encode()).hexdigest()[:8]


def shape(kind, described):
    """Return a text with the names of fields and the values of enumerations, but without names of classes."""
    if parts := get_args(kind):
        origin = getattr(get_origin(kind), "__name__", "").replace("UnionType", "Union")
        shapes = [shape(part, described) for part in parts]
        return f"{origin}[{', '.join(sorted(shapes) if origin in ('Union', 'Literal') else shapes)}]"
    if isinstance(kind, type) and issubclass(kind, Enum):
        described[kind] = str(sorted(str(member.value) for member in kind))
    elif is_dataclass(kind) and kind not in described:
        described[kind], hints = "itself", get_type_hints(kind)
        described[kind] = str({name: shape(hints[name], described) for name in sorted(f.name for f in fields(kind))})
    return described.get(kind) or getattr(kind, "__name__", str(kind))
