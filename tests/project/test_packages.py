"""pyproject.toml names the packages that the console needs; the requirements files fix the version of each."""

import re
import sys
import tomllib
from importlib.metadata import distribution, version

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name

from tests.support.source_code import EVERYTHING, PRODUCT, ROOT, imports, modules

TEXT = (ROOT / "pyproject.toml").read_text(encoding="utf-8")
PROJECT = tomllib.loads(TEXT)["project"]
EXTRAS = PROJECT["optional-dependencies"]
RUNTIME, TEST, DEV = PROJECT["dependencies"], EXTRAS["test"], EXTRAS["dev"]
OPTIONAL = EXTRAS["ldap"] + EXTRAS["kerberos"]
OWN = {*EVERYTHING, "ccon", "clients", "steps"}
OTHER_NAMES = {
    "PIL": "pillow",
    "allauth": "django-allauth",
    "jwt": "pyjwt",
    "ldap": "python-ldap",
    "markdown_it": "markdown-it-py",
    "ninja": "django-ninja",
    "rest_framework": "djangorestframework",
    "spnego": "pyspnego",
    "yaml": "pyyaml",
}
"""The packages whose module has another name."""


def test_each_package_has_its_reason():
    assert not [
        package
        for package in RUNTIME + OPTIONAL + TEST + DEV
        if not re.search(rf'^    "{re.escape(package)}", +# .{{14,}}$', TEXT, re.MULTILINE)
    ]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("folders", "declared"),
    [(PRODUCT, RUNTIME + OPTIONAL), (("tests", "benchmarks"), RUNTIME + OPTIONAL + TEST + DEV)],
    ids=["product", "tests"],
)
def test_each_imported_package_is_declared(folders, declared):
    names = {canonicalize_name(Requirement(package).name) for package in declared}
    assert not [
        f"{module.at(node)}: imports {top}"
        for module in modules(*folders)
        for target, node in imports(module)
        if (top := target.partition(".")[0]) not in OWN and top not in sys.stdlib_module_names
        if canonicalize_name(OTHER_NAMES.get(top, top)) not in names
    ]


def test_no_package_is_fixed_to_one_version():
    """An installation could then take no security update."""
    assert not [package for package in RUNTIME + OPTIONAL if "==" in package]


@pytest.mark.slow_variants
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


@pytest.mark.slow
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
            environments = ({"extra": extra} for extra in {"", *requirement.extras})
            if not inner.marker or any(map(inner.marker.evaluate, environments)):
                waiting.append(inner)
    return found
