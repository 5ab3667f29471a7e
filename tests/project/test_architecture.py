"""The packages and their order (docs/architecture.md).

Each test lists all violations with their places."""

import ast
import sys
from collections.abc import Collection, Iterator

from tests.support.source_code import PRODUCT, ROOT, Module, calls, imports, modules, within

# From the bottom up: a package imports only itself and those before it.
LAYERS: tuple[frozenset[str], ...] = tuple(
    frozenset(packages.split())
    for packages in (
        "domain",
        "backends",
        "models",
        "ledger",
        "audit",
        "access",
        "operations",
        "incidents runs",
        "presenters",
        "connecting",
        "alerts logs forwarding",
        "rehearsals",
        "people approvals",
        "walls forms",
        "live",
        "screens",
        "api",
        "views admin templatetags urls apps",
        "clustermgr management",
    )
)
APPS = ("clusters", "vms")
DOMAINS = ("clusters.domain", "vms.domain")
BACKENDS = ("clusters.contract", "clustermgr.backends")
SIMULATORS = ("clustermgr.backends.simulator", "clustermgr.backends.simulator.machines")
RUN_THE_SIMULATOR = tuple(
    f"clustermgr.{name}" for name in "copied_clusters drills recordings setup_check setups".split()
)
"""They may import the simulators, but no backend that reaches a real cluster."""

IMPURE_MODULES = frozenset(
    "asyncio io logging multiprocessing os pathlib random secrets shutil socket subprocess tempfile threading time "
    "uuid".split()
)
CLUSTER_BACKENDS = tuple(sorted(file.parent.name for file in (ROOT / "clusters/contract").glob("*/backend.py")))
IMPURE_CALLS = frozenset({"open", "print", "input", "datetime.now", "datetime.utcnow", "datetime.today", "date.today"})


def test_every_module_has_a_layer() -> None:
    unknown = [module.name for module in modules(*PRODUCT) if module.name not in APPS and _layer(module.name) is None]
    assert not unknown, "add these to LAYERS: " + ", ".join(unknown)


def test_modules_import_only_lower_layers() -> None:
    assert not [
        f"{module.at(node)}: {module.name} imports {target}, which is in a higher layer"
        for module, target, node in _own_imports()
        if (_layer(module.name) or 0) < (_layer(target) or 0)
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
    known = [module.name for module in modules(*APPS)]
    graph: dict[str, set[str]] = {}
    for module, target, _ in _own_imports():
        ours, theirs = module.name.split("."), _module_of(target, known).split(".")
        level = next((place for place, (a, b) in enumerate(zip(ours, theirs, strict=False)) if a != b), 0)
        if level:
            graph.setdefault(".".join(ours[: level + 1]), set()).add(".".join(theirs[: level + 1]))
    assert not _circular_imports(graph)


def test_clusters_never_imports_vms() -> None:
    violations = [
        f"{module.at(node)}: imports {target}"
        for module, target, node in _own_imports()
        if within(module.name, "clusters") and within(target, "vms")
    ]
    violations += [
        f"{module.at(node)}: names {node.value!r}"
        for module in modules("clusters")
        for node in ast.walk(module.tree)
        if isinstance(node, ast.Constant) and isinstance(node.value, str) and node.value.startswith(("vms.", "vms/"))
    ]
    assert not violations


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
        if isinstance(node, ast.ClassDef) and any(_is_mutable_dataclass(decorator) for decorator in node.decorator_list)
    ]


def test_backends_do_not_import_django() -> None:
    assert not [
        f"{module.at(node)}: imports {target}"
        for module in _modules_of(BACKENDS)
        for target, node in imports(module)
        if within(target, "django", "channels", "daphne")
    ]


def test_cluster_backends_do_not_import_each_other() -> None:
    assert not [
        f"{module.at(node)}: {module.name} imports {target}"
        for module, target, node in _own_imports()
        if (own := _cluster_backend(module.name)) and (other := _cluster_backend(target)) and own != other
    ]


def test_only_the_table_of_backends_imports_concrete_backends() -> None:
    assert not [
        f"{module.at(node)}: {module.name} imports {target}"
        for module, target, node in _own_imports()
        if (_cluster_backend(target) or _is_hypervisor_backend(target))
        and not within(module.name, "clustermgr.server.backend_table", *BACKENDS)
        and not (module.name in RUN_THE_SIMULATOR and within(target, *SIMULATORS))
    ]


def _circular_imports(graph: dict[str, set[str]]) -> list[str]:
    """Return the imports that are left after repeatedly removing what imports nothing, or what nothing imports."""
    imported = set().union(*graph.values())
    while done := {name for name in graph.keys() | imported if not graph.get(name) or name not in imported}:
        graph = {name: targets - done for name, targets in graph.items() if name not in done}
        imported = set().union(*graph.values())
    return [f"{name} imports {', '.join(sorted(targets))}" for name, targets in graph.items()]


def _modules_of(packages: tuple[str, ...]) -> list[Module]:
    return [module for module in modules(*APPS) if within(module.name, *packages)]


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


def _layer(name: str) -> int | None:
    """Return the number of the layer of a module, or None if it has none, such as the package of an app."""
    package, _, rest = name.partition(".")
    noun = rest.partition(".")[0] if package in APPS else package
    return next((height for height, nouns in enumerate(LAYERS) if noun in nouns), None)


def _cluster_backend(name: str) -> str:
    """Return the cluster backend of a module, such as "simulator", or "" for modules that all backends share."""
    return next((backend for backend in CLUSTER_BACKENDS if within(name, f"clusters.contract.{backend}")), "")


def _is_hypervisor_backend(name: str) -> bool:
    return within(name, "clustermgr.backends") and name != "clustermgr.backends"


def _is_mutable_dataclass(decorator: ast.expr) -> bool:
    if ast.unparse(decorator) == "dataclass":
        return True
    if not isinstance(decorator, ast.Call) or ast.unparse(decorator.func) != "dataclass":
        return False
    given = {
        keyword.arg for keyword in decorator.keywords if isinstance(keyword.value, ast.Constant) and keyword.value.value
    }
    return not {"frozen", "slots"} <= given
