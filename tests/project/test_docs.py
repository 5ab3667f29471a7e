"""The documents agree with the program: every setting, command and make target is described, and exists.
Their links lead somewhere."""

import ast
import re
from pathlib import Path

import pytest

from clusters.presenters.documents.rendering import SECTION, section
from tests.support.source_code import PRODUCT, ROOT, calls, modules

pytestmark = pytest.mark.slow

DOCUMENTS = (ROOT / "README.md", ROOT / "CONTRIBUTING.md", *sorted((ROOT / "docs").rglob("*.md")))
READS_ENVIRONMENT = frozenset(
    "os.environ.get os.getenv environ.get text is_on number choice secret hosts origins".split()
)
MAX_WORDS_OF_CELL = 30


def test_every_environment_variable_is_documented() -> None:
    undocumented = {name for name in environment() if f"`{name}`" not in _documents()}
    assert not undocumented


def test_every_management_command_is_documented() -> None:
    assert not {name for name in _commands() if f"manage.py {name}" not in _documents()}


def test_every_make_target_is_documented() -> None:
    assert not {name for name in _verbs() if f"make {name}" not in _documents()}


def test_every_documented_command_exists() -> None:
    from django.core.management import get_commands

    assert not set(re.findall(r"manage\.py ([a-z]+)", _documents())) - set(get_commands()) - {"help"}


def test_every_documented_make_target_exists() -> None:
    assert not set(re.findall(r"`make ([a-z]+)", _documents())) - _verbs()


def test_every_link_is_valid() -> None:
    assert not [
        f"{document.relative_to(ROOT)}: {target}"
        for document in DOCUMENTS
        for target in re.findall(r"\]\(([^)#\s]+)[^)]*\)", document.read_text(encoding="utf-8"))
        if not target.startswith(("http://", "https://", "mailto:")) and not (document.parent / target).exists()
    ]


def test_every_link_to_a_section_is_valid() -> None:
    assert not [
        f"{document.relative_to(ROOT)}: {file}#{anchor}"
        for document in (*DOCUMENTS, ROOT / "CHANGELOG.md", ROOT / "SECURITY.md", *ROOT.glob("tests/*/README.md"))
        for file, anchor in re.findall(r"\]\(([\w./-]*)#([^)]+)\)", _prose(document))
        if SECTION + anchor not in _sections(document.parent / (file or document.name))
    ]


def test_the_documents_that_the_product_names_exist() -> None:
    sources = (path for package in PRODUCT for path in (ROOT / package).rglob("*.py"))
    files = (*sources, *(ROOT / name for name in ("CHANGELOG.md", "Containerfile", "Makefile", "compose.yaml")))
    named = {name for path in files for name in re.findall(r"docs/[\w/-]+\.md", path.read_text(encoding="utf-8"))}
    assert not {name for name in named if not (ROOT / name).exists()}


def test_every_task_page_ends_with_troubleshooting() -> None:
    pages = (path for path in (ROOT / "docs").glob("*/*.md") if path.parent.name not in ("developers", "reference"))
    assert not [path.name for path in pages if re.findall(r"^## (.+)", _prose(path), re.M)[-1] != "Troubleshooting"]


def test_the_cells_of_tables_are_short() -> None:
    rows = (line for path in DOCUMENTS for line in _prose(path).splitlines() if line.startswith("|"))
    assert not [cell for row in rows for cell in row.split("|") if _words(cell) > MAX_WORDS_OF_CELL]


def test_the_tree_has_the_folders_of_the_product_and_no_others() -> None:
    patterns = [f"{parent}/*/__init__.py" for parent in (*PRODUCT, "clusters/domain", "clustermgr/backends")]
    folders = {path.parent for pattern in patterns for path in ROOT.glob(pattern)}
    assert not folders - _tree().keys()
    assert not [folder for folder in _tree() if not folder.is_dir()]


def test_the_folders_below_the_tree_describe_themselves() -> None:
    parents = ("clusters/presenters", "clustermgr/server", "clustermgr/backends/*")
    files = [path for parent in parents for path in ROOT.glob(f"{parent}/*/__init__.py")]
    assert files
    assert not [path for path in files if not ast.get_docstring(ast.parse(path.read_text(encoding="utf-8")))]


def test_the_files_in_the_tree_exist() -> None:
    assert not [
        f"{folder.relative_to(ROOT)}: {name}"
        for folder, description in _tree().items()
        for name in re.findall(r"[\w/]+\.(?:py|json|psm1)\b", description)
        if not any(folder.rglob(name)) and not (ROOT / name).exists()
    ]


def test_the_paths_in_the_documents_for_developers_exist() -> None:
    documents = (
        "CONTRIBUTING.md",
        "docs/developers/architecture.md",
        "docs/developers/extending.md",
        "docs/developers/live.md",
    )
    text = "\n".join((ROOT / name).read_text(encoding="utf-8") for name in documents)
    paths = re.findall(r"[` ]((?:clusters|vms|clustermgr|templates|static|tests)/[\w./-]*)(?:[` ]|$)", text, flags=re.M)
    assert paths
    assert not {path for path in paths if not (ROOT / path).exists() and not (ROOT / "templates" / path).exists()}


def _tree() -> dict[Path, str]:
    """Return the folders of the tree in architecture.md, with their descriptions."""
    block = (ROOT / "docs/developers/architecture.md").read_text(encoding="utf-8").split("```")[1]
    parts: list[str] = []
    tree = {}
    for indent, name, description in re.findall(r"^( *)(\S+)/ +(.*)", block, flags=re.MULTILINE):
        parts[len(indent) // 2 :] = [name]
        tree[ROOT.joinpath(*parts)] = description
    return tree


def _prose(document: Path) -> str:
    """Return the text without fenced code."""
    return re.sub(r"^ *```.*?^ *```", "", document.read_text(encoding="utf-8"), flags=re.MULTILINE | re.DOTALL)


def _words(text: str) -> int:
    """Count the words. The bars of tables and the marks of lists are none."""
    return sum(any(map(str.isalnum, word)) for word in text.split())


def _sections(document: Path) -> set[str]:
    return set(map(section, re.findall(r"^#+ (.+)", _prose(document), flags=re.MULTILINE)))


def _documents() -> str:
    return "\n".join(document.read_text(encoding="utf-8") for document in DOCUMENTS)


def environment() -> set[str]:
    """Every environment variable that the product reads."""
    called = {
        node.args[0].value
        for module in modules(*PRODUCT)
        for name, node in calls(module)
        if name in READS_ENVIRONMENT and node.args and isinstance(node.args[0], ast.Constant)
    }
    subscripted = {
        node.slice.value
        for module in modules(*PRODUCT)
        for node in ast.walk(module.tree)
        if isinstance(node, ast.Subscript)
        and ast.unparse(node.value) in {"os.environ", "environ"}
        and isinstance(node.slice, ast.Constant)
    }
    return {str(name) for name in called | subscripted if str(name).isupper()}


def _commands() -> set[str]:
    folders = (folder for package in PRODUCT for folder in (ROOT / package).glob("**/management/commands"))
    return {path.stem for folder in folders for path in Path(folder).glob("*.py") if not path.stem.startswith("_")}


def _verbs() -> set[str]:
    return set(re.findall(r"^([a-z]+):", (ROOT / "Makefile").read_text(encoding="utf-8"), flags=re.MULTILINE))
