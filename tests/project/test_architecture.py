"""The packages and their order (docs/developers/architecture.md).

Each test lists all violations with their places."""

import ast
import sys
from collections.abc import Collection, Iterator

import pytest

from tests.support.source_code import (
    PRODUCT,
    Module,
    calls,
    imports,
    modules,
    within,
)

pytestmark = pytest.mark.slow

# Each feature may import the core, `vms`, and the features that are named beside it.
FEATURES = {
    "alerts": "",
    "auditlog": "",
    "bulk": "",
    "housekeeping": "",
    "replication": "",
    "accounts": "auditlog",
    "connections": "",
    "maintenance": "alerts",
    "approvals": "alerts connections maintenance",
    "history": "maintenance",
    "rehearsals": "alerts connections maintenance replication",
    "walls": "alerts accounts maintenance",
}
MAY_IMPORT = {
    "clusters": set(),
    "vms": {"clusters"},
    **{feature: {"clusters", "vms", *others.split()} for feature, others in FEATURES.items()},
    "backends": {"clusters", "vms", "maintenance", "rehearsals"},
    "server": {"clusters", "vms", *FEATURES, "backends"},
}

# The parts of a package from the bottom up: a part imports only itself and those before it.
CORE_LAYERS = (
    "domain extending",
    "contract backends",
    "models",
    "ledger",
    "workers",
    "audit",
    "access",
    "credentials",
    "operations",
    "incidents",
    "presenters forms",
    "live",
    "api",
    "views admin templatetags urls extension apps",
)
FEATURE_LAYERS = (
    "domain",
    "models",
    "words",
    "services",
    "presenters forms worker",
    "live screens",
    "api",
    "views admin middleware templatetags management urls extension apps",
)
DOMAINS = ("clusters.domain", "vms.domain", *(f"clustermgr.{feature}.domain" for feature in FEATURES))
BACKENDS = ("simulator", "pacemaker", "windows")

IMPURE_MODULES = frozenset(
    "asyncio io logging multiprocessing os pathlib random secrets shutil socket subprocess tempfile threading time "
    "uuid".split()
)
IMPURE_CALLS = frozenset({"open", "print", "input", "datetime.now", "datetime.utcnow", "datetime.today", "date.today"})


def test_every_folder_of_the_project_has_a_rule() -> None:
    folders = {module.name.split(".")[1] for module in modules("clustermgr") if module.name.count(".") > 1}
    assert folders == MAY_IMPORT.keys() - {"clusters", "vms"}


def test_packages_import_only_what_the_table_allows() -> None:
    assert not [
        f"{module.at(node)}: imports {target}"
        for module, target, node in _own_imports()
        if _package(target) not in {_package(module.name), *MAY_IMPORT[_package(module.name)]}
    ]


def test_all_features_have_the_same_names() -> None:
    names = [module.name for module in modules(*PRODUCT) if _layers(module.name) and _part(module.name)]
    assert not [name for name in names if _layer(name) is None]


def test_modules_import_only_lower_layers() -> None:
    assert not [
        f"{module.at(node)}: imports {target}, which is in a higher layer"
        for module, target, node in _own_imports()
        if _package(module.name) == _package(target) and (_layer(module.name) or 0) < (_layer(target) or 0)
    ]


def test_modules_have_no_circular_imports() -> None:
    """Imports inside functions and for types count, too."""
    graph: dict[str, set[str]] = {module.name: set() for module in modules(*PRODUCT)}
    for module, target, _ in _own_imports():
        if (found := _module_of(target, graph)) != module.name:
            graph[module.name].add(found)
    assert not _circular_imports(graph)


def test_packages_have_no_circular_imports() -> None:
    """The packages and modules within each package have an order."""
    known = {module.name for module in modules(*PRODUCT)}
    graph: dict[str, set[str]] = {}
    for module, target, _ in _own_imports():
        ours, theirs = module.name.split("."), _module_of(target, known).split(".")
        level = next((place for place, (a, b) in enumerate(zip(ours, theirs, strict=False)) if a != b), 0)
        if level:
            graph.setdefault(".".join(ours[: level + 1]), set()).add(".".join(theirs[: level + 1]))
    assert not _circular_imports(graph)


def test_the_windows_backend_reads_the_time_in_one_place() -> None:
    assert not [
        f"{module.at(call)}: calls {name}"
        for module in modules("clustermgr")
        if within(module.name, "clustermgr.backends.windows") and not module.name.endswith(".clock")
        for name, call in calls(module)
        if name in ("monotonic", "time.monotonic", "time.time", "time.process_time", "datetime.now", "timezone.now")
    ]


def test_the_core_does_not_name_modules_of_other_apps() -> None:
    assert not [
        f"{module.at(node)}: names {node.value!r}"
        for module in modules("clusters")
        for node in ast.walk(module.tree)
        if isinstance(node, ast.Constant) and str(node.value).startswith(("vms.", "vms/", "clustermgr."))
    ]


def test_the_domain_imports_the_standard_library_only() -> None:
    assert not [
        f"{module.at(node)}: imports {target}"
        for module in _modules_of(DOMAINS)
        for target, node in imports(module)
        if not within(target, *DOMAINS) and target.partition(".")[0] not in sys.stdlib_module_names
    ]


def test_the_domain_has_no_clock_no_randomness_and_no_files() -> None:
    violations = [
        f"{module.at(node)}: imports {target}"
        for module in _modules_of(DOMAINS)
        for target, node in imports(module)
        if target.partition(".")[0] in IMPURE_MODULES
    ]
    violations += [
        f"{module.at(node)}: calls {name}"
        for module in _modules_of(DOMAINS)
        for name, node in calls(module)
        if name.removeprefix("datetime.") in IMPURE_CALLS or name in IMPURE_CALLS
    ]
    violations += [
        f"{module.at(node)}: is asynchronous"
        for module in _modules_of(DOMAINS)
        for node in ast.walk(module.tree)
        if isinstance(node, ast.AsyncFunctionDef | ast.AsyncFor | ast.AsyncWith)
    ]
    assert not violations


def test_the_values_of_the_domain_are_frozen_and_slotted() -> None:
    assert not [
        f"{module.at(node)}: {node.name}"
        for module in _modules_of(DOMAINS)
        for node in ast.walk(module.tree)
        if isinstance(node, ast.ClassDef) and any(_is_mutable_dataclass(one, node) for one in node.decorator_list)
    ]


def test_backends_import_only_domains_and_their_contract() -> None:
    """Their sentences are translated, so those need Django."""
    allowed = (*DOMAINS, "clusters.contract", "clustermgr.backends")
    assert not [
        f"{module.at(node)}: imports {target}"
        for module in modules("clusters/contract", "clustermgr/backends")
        if not {"words", "extension", "apps"} & set(module.name.split("."))
        for target, node in imports(module)
        if within(target, "django", "channels", "daphne", *PRODUCT) and not within(target, *allowed)
    ]


def test_backends_do_not_import_each_other() -> None:
    assert not [
        f"{module.at(node)}: imports {target}"
        for module, target, node in _own_imports()
        if (own := _backend(module.name)) and (other := _backend(target)) and own != other
    ]


def test_only_the_table_of_backends_imports_backends() -> None:
    assert not [
        f"{module.at(node)}: imports {target}"
        for module, target, node in _own_imports()
        if _backend(target) and not within(module.name, "clustermgr.backends", "clustermgr.server.backend_table")
    ]


def test_copies_and_rehearsals_cannot_reach_a_real_cluster() -> None:
    assert not [
        f"{module.at(node)}: imports {target}"
        for module in modules("clustermgr/server/backend_table")
        if module.path.stem != "real"
        for target, node in imports(module)
        if _backend(target) not in ("", "simulator")
    ]


def _circular_imports(graph: dict[str, set[str]]) -> list[str]:
    """Return the imports that are left after repeatedly removing what imports nothing, or what nothing imports."""
    imported = set().union(*graph.values())
    while done := {name for name in graph.keys() | imported if not graph.get(name) or name not in imported}:
        graph = {name: targets - done for name, targets in graph.items() if name not in done}
        imported = set().union(*graph.values())
    return [f"{name} imports {', '.join(sorted(targets))}" for name, targets in graph.items()]


def _modules_of(packages: tuple[str, ...]) -> list[Module]:
    return [module for module in modules(*PRODUCT) if within(module.name, *packages)]


def _own_imports() -> Iterator[tuple[Module, str, ast.stmt]]:
    for module in modules(*PRODUCT):
        for target, node in imports(module):
            if within(target, *PRODUCT):
                yield module, target, node


def _module_of(target: str, known: Collection[str]) -> str:
    """Return the imported module, also if the import names something in it."""
    while target and target not in known:
        target = target.rpartition(".")[0]
    return target


def _package(name: str) -> str:
    """Return the key of a module in MAY_IMPORT. The settings and the other files of the project count as the server."""
    top, second, *_ = [*name.split("."), ""]
    if top != "clustermgr":
        return top
    return second if second in MAY_IMPORT else "server"


def _part(name: str) -> str:
    """Return the file or folder of a module within its package, such as "views"."""
    return [*name.removeprefix("clustermgr.").split("."), ""][1]


def _layers(name: str) -> tuple[str, ...]:
    package = _package(name)
    if package == "clusters":
        return CORE_LAYERS
    return FEATURE_LAYERS if package in ("vms", *FEATURES) else ()


def _layer(name: str) -> int | None:
    return next((height for height, parts in enumerate(_layers(name)) if _part(name) in parts.split()), None)


def _backend(name: str) -> str:
    """Return the backend of a module, such as "simulator", or "" for other modules."""
    return next((backend for backend in BACKENDS if within(name, f"clustermgr.backends.{backend}")), "")


def _is_mutable_dataclass(decorator: ast.expr, cls: ast.ClassDef) -> bool:
    if ast.unparse(decorator) == "dataclass":
        return True
    if not isinstance(decorator, ast.Call) or ast.unparse(decorator.func) != "dataclass":
        return False
    given = {
        keyword.arg for keyword in decorator.keywords if isinstance(keyword.value, ast.Constant) and keyword.value.value
    }
    if "__slots__ = ()" in map(ast.unparse, cls.body):
        given.add("slots")
    return not {"frozen", "slots"} <= given
