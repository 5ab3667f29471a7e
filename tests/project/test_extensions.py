"""An app adds to others only through its `extension.py`: imports change nothing, and the tables are read-only."""

import ast
import json
import os
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

import pytest
from django.apps import apps

from clusters.domain.values.registries import ListRegistry, Registry, SetRegistry
from clusters.extending import App, Extension
from tests.project.watched_imports import START
from tests.support.source_code import PRODUCT, ROOT, Module, calls, modules, within

PROGRAMS = ("clustermgr.asgi", "clustermgr.settings")
"""These set up the process."""
LIBRARY_CALLS = {"admin.site.register", "admin.site.unregister", "show", "register_namespace"}
"""Django's administration is filled from `admin` modules, and ElementTree has no other way to set a prefix."""
CHANGED_WHILE_RUNNING = {"connections.CONTROLLED", "settings.ALLOWED_HOSTS"}
CHANGING = {"add", "append", "clear", "discard", "extend", "insert", "pop", "remove", "setdefault", "update"}
INSTALLERS = ("clusters.extending", "clusters.ledger.mapping", "clusters.presenters.details.details")
"""The start, and the two modules whose registrations wait for earlier ones."""


@pytest.mark.slow
def test_no_module_changes_another() -> None:
    assert not [fault for module in modules(*PRODUCT) if not within(module.name, *PROGRAMS) for fault in faults(module)]


@pytest.mark.parametrize(
    "text",
    [
        "from other import register\nregister(1)",
        "import other\nfor row in (1, 2):\n    other.add_row(row)",
        "from other import rows\nrows['a'] = 1",
        "from other import rows\nrows |= {1}",
        "lazy from other import rows\nrows |= {1}",
        "import other\nclass Page:\n    other.limit = 1",
        "import other\ndef add():\n    other.ROWS.append(1)",
        "from other import ROWS\ndef add():\n    ROWS['a'] = 1",
        "from other import ROWS\ndef add():\n    dict.update(ROWS, a=1)",
        "from other import ROWS\ndef add():\n    ROWS.register(1).install()",
        "from django.dispatch import receiver",
        "from other import words  # noqa: F401",
    ],
)
def test_each_kind_of_change_is_found(text) -> None:
    assert faults(Module(ROOT / "example.py", "example", text, ast.parse(text)))


@pytest.mark.slow
def test_each_app_only_installs_its_extension() -> None:
    own = [app for app in apps.get_app_configs() if within(app.name, *PRODUCT)]
    assert {Path(app.path) for app in own} == {one.path.parent for one in modules(*PRODUCT) if one.path.stem == "apps"}
    for app in own:
        assert type(app).ready is App.ready, app.name
        assert isinstance(app.extension, Extension), app.name


@pytest.mark.slow
def test_only_the_start_changes_values_of_other_modules_and_only_tables_and_signals(tmp_path) -> None:
    names = [one.name for one in modules(*PRODUCT) if not within(one.name, *PROGRAMS) and one.path.stem != "__main__"]
    environment = os.environ | {"CLUSTERMGR_VAR_DIR": str(tmp_path), "DJANGO_SETTINGS_MODULE": "clustermgr.settings"}
    command = [sys.executable, "-m", "tests.project.watched_imports"]
    output = subprocess.check_output(command, input=" ".join(names), cwd=ROOT, env=environment, text=True, timeout=300)
    changes = json.loads(output)
    assert [START, "clusters.domain.actions.registry.ACTIONS", "Registry"] in changes
    assert not [
        f"{changer} changes {name}"
        for changer, name, kind in changes
        if not name.startswith("clustermgr.settings.")  # Django adds its defaults
        if changer != START or kind not in ("Registry", "ListRegistry", "SetRegistry", "Signal", "ModelSignal")
    ]


@pytest.mark.parametrize(("cls", "content"), [(Registry, {0: 1}), (ListRegistry, [1, 0]), (SetRegistry, {0, 1})])
def test_every_method_that_changes_a_container_is_refused(cls, content) -> None:
    tried = [(), (0,), (2,), (0, 2), ({0: 2, 2: 2},)]
    changing = [(name, given) for name in dir(content) for given in tried if _changes(content, name, given)]
    assert len(changing) >= 8
    for name, given in changing:
        table = cls(content)
        with pytest.raises(TypeError, match="read-only"):
            getattr(table, name)(*given)
        assert table == content


def test_an_addition_waits_until_it_is_installed_and_adds_once() -> None:
    table, rows, members = Registry({"a": 1}), ListRegistry("ad"), SetRegistry("a")
    extension = Extension(
        rules=(
            table.register_unique({"b": 2}),
            rows.register("b", "c", at=1),
            rows.register("e"),
            members.register("b"),
        )
    )
    assert (table, rows, members) == ({"a": 1}, list("ad"), {"a"})
    extension.install()
    extension.install()
    assert (table, rows, members) == ({"a": 1, "b": 2}, list("abcde"), {"a", "b"})


def faults(module):
    """Return the places at which a module changes something that it has imported, or imports it for its effect."""
    nodes = list(ast.walk(module.tree))
    aliases = [node for node in nodes if isinstance(node, ast.alias)]
    imported = {(alias.asname or alias.name).partition(".")[0] for alias in aliases}
    found = [node for node in _run_on_import(module.tree) if _root(_acted_on(node)) in imported]
    found = [node for node in found if ast.unparse(_acted_on(node)) not in LIBRARY_CALLS]
    found += [node for node in nodes if _is_constant_of(imported, _changed_by(node))]
    found += [alias for alias in aliases if alias.name == "receiver"]
    if module.name != "clusters.domain.values.registries":
        found += [node for name, node in calls(module) if _bypasses_tables(name, module)]
    unused = [f"{module.name}: imports a module for its effect"] if "F401" in module.text else []
    return [f"{module.at(node)}: {ast.unparse(node)[:80]}" for node in found] + unused


def _run_on_import(node):
    for child in ast.iter_child_nodes(node):
        is_program = isinstance(child, ast.If) and ast.unparse(child.test) == "__name__ == '__main__'"
        if not is_program and not isinstance(child, ast.FunctionDef | ast.AsyncFunctionDef | ast.Lambda):
            yield child
            yield from _run_on_import(child)


def _acted_on(node):
    """Return the function of a call whose result is not used, or what an assignment changes."""
    match node:
        case ast.Expr(value=ast.Call(func=function)):
            return function
        case ast.Attribute(ctx=ast.Store() | ast.Del()):
            return node
    return None if isinstance(node, ast.Call) else _changed_by(node)


def _changed_by(node):
    match node:
        case ast.Call(func=ast.Attribute(value=changed, attr=method)) if method in CHANGING:
            return changed
        case ast.Subscript(value=changed, ctx=ast.Store() | ast.Del()) | ast.AugAssign(target=changed):
            return changed
    return None


def _root(node):
    while isinstance(node, ast.Attribute | ast.Subscript):
        node = node.value
    return node.id if isinstance(node, ast.Name) else None


def _is_constant_of(imported, node):
    name = ast.unparse(node).partition("[")[0] if _root(node) in imported else ""
    return name.rpartition(".")[2].isupper() and name not in CHANGED_WHILE_RUNNING


def _bypasses_tables(name, module):
    owner, _, method = name.rpartition(".")
    if method == "install":
        return "register" in owner and module.name not in INSTALLERS
    return owner in ("dict", "list", "set") and method in {*CHANGING, "__setitem__"}


def _changes(content, name, given):
    copy = content.copy()
    if name not in ("__init__", "__class__"):
        with suppress(TypeError, LookupError, ValueError, AttributeError):
            getattr(copy, name)(*given)
    return copy != content
