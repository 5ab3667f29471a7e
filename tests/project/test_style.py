"""The rules of style in CONTRIBUTING.md that a program can check."""

import ast
import re
from html.parser import HTMLParser
from pathlib import Path

import pytest

from tests.support.source_code import (
    EVERYTHING,
    PRODUCT,
    ROOT,
    Module,
    calls,
    modules,
    static_files,
    templates,
)

pytestmark = pytest.mark.slow

MAX_FRAGMENT_LINES = 120
VAGUE_NAMES = frozenset({"utils", "util", "helpers", "helper", "common", "misc", "manager", "managers"})
POSTPONED_WORK = re.compile(r"#.*\b(TODO|FIXME|XXX|HACK)\b")
# Waiting for a fixed time makes tests slow and unreliable. Only tests with real programs have no alternative.
MAY_SLEEP = (
    "tests/support/jumping_time.py",
    "tests/accounts/directories/server.py",
    "tests/fixtures/browser.py",
    "tests/server/other_browsers/browser.py",
    "tests/servers",
    "tests/lab",
    "tests/kill",
    "tests/processes",
    "tests/pictures",
    "tests/clusters/live",
    "tests/soak",
    "tests/backends/pacemaker/libvirt/libvirt_simulation.py",
    "tests/released/make_data.py",
    "tests/clients/test_actions_api.py",
    "tests/clients/ansible_collection/cluster_api.py",
    "tests/support/process_ends.py",
)
WAITING_CALLS = re.compile(
    r"(subprocess\.(run|check_output|check_call|call)|\w+\.communicate|asyncssh\.connect|connection\.run|urlopen)$"
)
COLOUR = re.compile(r"#[0-9a-fA-F]{3,8}\b|\b(?:rgba?|hsla?|oklch|oklab|lab|lch|color)\(")
VOID = frozenset("area base br col embed hr img input link meta source track wbr path circle line rect use".split())


def test_modules_are_named_after_things() -> None:
    assert not [_place(module.path) for module in modules(*EVERYTHING) if module.path.stem in VAGUE_NAMES]


def test_modules_of_the_product_have_a_docstring() -> None:
    assert not [
        _place(module.path) for module in modules(*PRODUCT) if module.tree.body and not ast.get_docstring(module.tree)
    ]


def test_no_comment_postpones_work() -> None:
    assert not [
        f"{_place(module.path)}:{number}: {line.strip()}"
        for module in modules(*EVERYTHING)
        for number, line in enumerate(module.text.splitlines(), start=1)
        if POSTPONED_WORK.search(line) and module.path != Path(__file__)
    ]


def test_no_test_waits_for_a_fixed_time() -> None:
    assert not [
        module.at(call)
        for module in modules("tests")
        if not _place(module.path).startswith(MAY_SLEEP) and "browser" not in module.path.relative_to(ROOT).parts
        for name, call in calls(module)
        if name.rpartition(".")[2] == "sleep" and ast.unparse(call) != "asyncio.sleep(0)"
    ]


def test_every_call_of_another_program_has_a_timeout() -> None:
    assert not [
        f"{module.at(call)}: {name}"
        for module in modules(*EVERYTHING)
        for name, call in calls(module)
        if WAITING_CALLS.search(name)
        and not {"timeout", "connect_timeout", None} & {keyword.arg for keyword in call.keywords}
        and not _has_timeout(module, call)
    ]


def test_no_shell_is_used() -> None:
    assert not [
        module.at(call)
        for module in modules(*EVERYTHING)
        for name, call in calls(module)
        if name in {"os.system", "os.popen", "subprocess.getoutput", "asyncio.create_subprocess_shell"}
        or any(keyword.arg == "shell" for keyword in call.keywords)
    ]


def test_names_of_the_cluster_are_never_marked_as_safe_html() -> None:
    manual = "clusters/presenters/documents/rendering.py"  # renders only our own files, and its library escapes them
    violations = [
        f"{module.at(call)}: {name}"
        for module in modules(*PRODUCT)
        for name, call in calls(module)
        if name.rpartition(".")[2] in {"mark_safe", "SafeString"} and manual not in module.at(call)
    ]
    violations += [_place(path) for path in templates() if re.search(r"\|\s*safe\b|autoescape\s+off", _text(path))]
    assert not violations


def test_templates_contain_no_inline_style_or_script() -> None:
    forbidden = {
        "an inline style": r"\sstyle\s*=|<style\b",
        "an inline script": r"<script(?![^>]*\bsrc=)(?![^>]*application/json)",
        "an event attribute": r"\s(?:hx-on|on[a-z]+)[:\w-]*\s*=",
        "an evaluated value": r"[\"']\s*js:|hx-vars|hx-trigger=[\"'][^\"']*\[",
        "something from elsewhere": r"(?:src|href)\s*=\s*[\"'](?:https?:)?//",
    }
    assert not [
        f"{_place(path)}:{number}: {what}: {line.strip()}"
        for path in templates()
        if path.name != "mail.html"  # mail programs load no style sheets
        for number, line in enumerate(_text(path).splitlines(), start=1)
        for what, pattern in forbidden.items()
        if re.search(pattern, line)
    ]


def test_forms_that_show_consequences_do_so_while_fields_are_empty() -> None:
    # For an incomplete form, htmx sends no request, unless the server alone checks it.
    forms = [form for path in templates() for form in re.findall(r"<form\b[^>]*>", _text(path))]
    with_preview = [form for form in forms if "input delay" in form]
    assert with_preview
    assert [form for form in with_preview if "novalidate" not in form] == []


def test_a_fragment_has_one_root_with_an_id() -> None:
    violations = []
    for path in _fragments():
        roots = Roots.of(_text(path))
        if len(roots) != 1 or "id" not in roots[0]:
            violations.append(f"{_place(path)}: {len(roots)} roots, with ids: {sum('id' in root for root in roots)}")
    assert not violations


def test_fragments_are_short() -> None:
    assert not [_place(path) for path in _fragments() if len(_text(path).splitlines()) > MAX_FRAGMENT_LINES]


def test_colours_are_defined_in_one_file() -> None:
    assert not [
        f"{_place(path)}:{number}: {line.strip()}"
        for path in static_files("*.css")
        if path.name != "tokens.css"
        for number, line in enumerate(_text(path).splitlines(), start=1)
        if COLOUR.search(re.sub(r"/\*.*?\*/|url\([^)]*\)|\[[^]]*\]", "", line))
    ]


def test_styles_and_scripts_load_nothing_from_other_sites() -> None:
    assert not [
        _place(path)
        for path in static_files("*.css", "*.js")
        if re.search(r"(?:url\(|@import|import|fetch\()\s*[\"'(]*\s*(?:https?:)?//", _text(path))
    ]


class Roots(HTMLParser):
    """Collects the attributes of the root elements of a fragment."""

    def __init__(self) -> None:
        super().__init__()
        self.depth = 0
        self.found: list[dict[str, str | None]] = []

    @classmethod
    def of(cls, text: str) -> list[dict[str, str | None]]:
        """Return the root elements of a template without its Django tags."""
        parser = cls()
        parser.feed(re.sub(r"{%\s*comment.*?endcomment\s*%}|{[%#].*?[%#]}", "", text, flags=re.DOTALL))
        return parser.found

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if not self.depth:
            self.found.append(dict(attrs))
        self.depth += tag not in VOID

    def handle_startendtag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if not self.depth:
            self.found.append(dict(attrs))

    def handle_endtag(self, tag: str) -> None:
        self.depth -= tag not in VOID


def _fragments() -> list[Path]:
    return [path for path in templates() if path.name.startswith("_")]


def _has_timeout(module: Module, call: ast.Call) -> bool:
    """Whether the call is in a block `async with asyncio.timeout(…)`, or an argument of `asyncio.wait_for`."""
    return any(
        call in ast.walk(node)
        for node in ast.walk(module.tree)
        if (isinstance(node, ast.AsyncWith) and any("timeout" in ast.unparse(item.context_expr) for item in node.items))
        or (isinstance(node, ast.Call) and ast.unparse(node.func) == "asyncio.wait_for")
    )


def _place(path: Path) -> str:
    return str(path.relative_to(ROOT))


def _text(path: Path) -> str:
    return path.read_text(encoding="utf-8")


def test_nothing_moves_for_people_who_prefer_reduced_motion() -> None:
    sheets = [path.read_text(encoding="utf-8") for path in static_files("*.css")]
    transitions = [value for sheet in sheets for value in re.findall(r"\stransition[\w-]*:([^;]+)", sheet)]
    assert transitions
    assert all("var(--fast)" in value for value in transitions)
    for sheet in sheets:
        for selector in re.findall(r"([^\n{}]+) \{[^{}]*\sanimation[\w-]*: (?!none)", sheet):
            assert re.search(rf"motion: reduce\) \{{\s*{re.escape(selector.strip())} \{{\s*animation: none", sheet)
