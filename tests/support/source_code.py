"""Reads the source of the project for tests that check its rules."""

import ast
import gc
from dataclasses import dataclass
from functools import cache
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
PRODUCT = ("clustermgr", "clusters", "vms")
EVERYTHING = (*PRODUCT, "tests", "benchmarks")


@dataclass(frozen=True, eq=False)
class Module:
    """A Python file with its dotted name, text and syntax tree."""

    path: Path
    name: str
    text: str
    tree: ast.Module

    def at(self, node: ast.expr | ast.stmt) -> str:
        """Return file and line of a node, in the format of editors."""
        return f"{self.path.relative_to(ROOT)}:{node.lineno}"


@cache
def modules(*folders: str) -> tuple[Module, ...]:
    """Return all Python files in these folders, except migrations."""
    return tuple(
        _read(path)
        for folder in folders
        for path in sorted((ROOT / folder).rglob("*.py"))
        if "migrations" not in path.parts
    )


@cache
def _read(path: Path) -> Module:
    """Parse one file."""
    parts = path.relative_to(ROOT).with_suffix("").parts
    name = ".".join(parts[:-1] if parts[-1] == "__init__" else parts)
    text = path.read_text(encoding="utf-8")
    tree = ast.parse(text, str(path))
    gc.freeze()  # the trees stay, and would slow down every garbage collection
    return Module(path, name, text, tree)


@cache
def imports(module: Module) -> tuple[tuple[str, ast.stmt], ...]:
    """Return the dotted name and statement of each import in a module, including those in functions."""
    found: list[tuple[str, ast.stmt]] = []
    for node in ast.walk(module.tree):
        if isinstance(node, ast.Import):
            found += ((alias.name, node) for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            package = _absolute(module, node)
            found += ((f"{package}.{alias.name}", node) for alias in node.names)
    return tuple(found)


def _absolute(module: Module, node: ast.ImportFrom) -> str:
    """Return the absolute name of the package in `from … import`."""
    if not node.level:
        return node.module or ""
    parts = module.name.split(".")
    own = len(parts) - node.level + (module.path.name == "__init__.py")
    return ".".join([*parts[:own], *([node.module] if node.module else [])])


@cache
def calls(module: Module) -> tuple[tuple[str, ast.Call], ...]:
    """Return all calls in a module, each with the name of the function as written (`datetime.now`)."""
    found = (node for node in ast.walk(module.tree) if isinstance(node, ast.Call))
    return tuple((ast.unparse(node.func), node) for node in found)


def templates() -> tuple[Path, ...]:
    """Return all templates."""
    return tuple(sorted((ROOT / "templates").rglob("*.html")))


def static_files(*patterns: str) -> tuple[Path, ...]:
    """Return the static files of the project, without noVNC, which `make run` and `make test` install."""
    found = (path for pattern in patterns for path in (ROOT / "static").rglob(pattern))
    return tuple(sorted(path for path in found if "novnc" not in path.relative_to(ROOT).parts))


def within(name: str, *packages: str) -> bool:
    """Whether a dotted name is one of these packages or in one of them."""
    return any(name == package or name.startswith(f"{package}.") for package in packages)
