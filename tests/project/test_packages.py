"""pyproject.toml names the packages that the console needs; the requirements files fix the version of each."""

import re
import tomllib
from importlib.metadata import distribution, version

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from tests.support.source_code import ROOT

MAX_DEPENDENCIES = 20
PROJECT = tomllib.loads((ROOT / "pyproject.toml").read_text(encoding="utf-8"))["project"]
RUNTIME, TEST, DEV = PROJECT["dependencies"], *(PROJECT["optional-dependencies"][extra] for extra in ("test", "dev"))


def test_the_console_needs_few_packages_with_a_reason_for_each():
    lines = re.findall(r"^dependencies = \[\n(.*?)^\]", (ROOT / "pyproject.toml").read_text("utf-8"), re.S | re.M)
    assert len(RUNTIME) <= MAX_DEPENDENCIES
    assert not [line for line in lines[0].splitlines() if not re.fullmatch(r'    "[^"]+", +# .{15,}', line)]


@pytest.mark.parametrize(
    ("files", "wanted"),
    [
        (["requirements.txt"], RUNTIME + TEST),
        (["requirements.txt", "requirements-dev.txt"], RUNTIME + TEST + DEV),
    ],
)
def test_requirements_fix_exactly_what_the_project_needs(files, wanted):
    """Run `.ci/lock` after a change in pyproject.toml."""
    assert set(pins(*files)) == needed(wanted)


def test_the_fixed_versions_are_allowed_and_installed():
    fixed = pins("requirements.txt", "requirements-dev.txt")
    own = [requirement for requirement in map(Requirement, RUNTIME + TEST + DEV) if requirement.name != PROJECT["name"]]
    assert not [
        str(package) for package in own if not package.specifier.contains(fixed[canonicalize_name(package.name)])
    ]
    assert {name: version(name) for name in fixed} == fixed


def pins(*files):
    """The version of each package that the files name."""
    text = "\n".join((ROOT / file).read_text(encoding="utf-8") for file in files)
    return dict(re.findall(r"^([\w-]+)==(\S+)$", text, flags=re.MULTILINE))


LOCKED_WITH = {"python_version": "3.11", "python_full_version": "3.11.7"}
"""On other versions, pip may add a small package, such as async-timeout before 3.11.3."""


def needed(wanted):
    """Return the names of these packages and of all their dependencies."""
    found, waiting = set(), [Requirement(package) for package in wanted]
    seen = set()
    while waiting:
        requirement = waiting.pop()
        name = canonicalize_name(requirement.name)
        if (name, frozenset(requirement.extras)) in seen or name == PROJECT["name"]:
            continue
        seen.add((name, frozenset(requirement.extras)))
        found.add(name)
        for line in distribution(name).requires or ():
            inner = Requirement(line)
            environments = (LOCKED_WITH | {"extra": extra} for extra in {"", *requirement.extras})
            if not inner.marker or any(map(inner.marker.evaluate, environments)):
                waiting.append(inner)
    return found
