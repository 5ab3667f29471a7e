"""Gives each test one level and one need. The steps of the Makefile and of .ci/run choose their tests by these two."""

import re

import pytest

from steps.step import Selection

QUICK, CI, FULL = LEVELS = ("quick", "ci", "full")
NOTHING = "nothing"
NEEDS = (
    "container",
    "processes",
    "soak",
    "other_browsers",
    "lab",
    "servers",
    "browser",
    "powershell",
    "clients",
    "kill",
)
"""Markers. If a test has several, the first one counts."""
ONLY_IN_FULL = ("thorough", "container", "processes", "soak", "other_browsers", "lab")
MARKED_ELSEWHERE = "tests/contract/"
"""These files get the markers of their needs from another module."""
NOT_QUICK = re.compile(rf"^pytestmark = .*\bmark\.(slow|thorough|{'|'.join(NEEDS)})\b", re.MULTILINE)
COLLECTED = pytest.StashKey[dict[str, tuple[str, str]]]()
"""The level and need of each collected test."""


def pytest_addoption(parser):
    parser.addoption("--level", type=_among(LEVELS), help=f"run the tests of these levels: {','.join(LEVELS)}")
    needs = (NOTHING, *NEEDS)
    parser.addoption("--needs", type=_among(needs), help=f"run the tests that need one of these: {','.join(needs)}")
    parser.addoption("--matching", default="", help="run the tests whose id matches this regular expression")
    parser.addoption("--excluding", default="", help="leave out the tests whose id matches this regular expression")


def level_of(markers, is_first_case):
    if "essential" in markers:
        return CI
    if not markers.isdisjoint(ONLY_IN_FULL) or ("thorough_variants" in markers and not is_first_case):
        return FULL
    if not markers.isdisjoint(("slow", *NEEDS)) or ("slow_variants" in markers and not is_first_case):
        return CI
    return QUICK


def need_of(markers):
    return next((need for need in NEEDS if need in markers), NOTHING)


def may_have_tests(selection, root, file):
    """Whether the file is worth importing. tests/project/test_steps.py checks that no step loses a test by this."""
    is_pattern_of_folders = selection.matching.startswith("^") and selection.matching.endswith("/")
    if is_pattern_of_folders and not re.search(selection.matching, file):
        return False
    source = (root / file).read_text("utf-8")
    if selection.level == QUICK:
        return not NOT_QUICK.search(source)
    needs = selection.needs.split(",")
    if NOTHING in needs or file.startswith(MARKED_ELSEWHERE):
        return True
    return any(f"mark.{need}" in source for need in needs)


def pytest_ignore_collect(collection_path, config):
    if not collection_path.match("test_*.py") or not collection_path.is_relative_to(config.rootpath):
        return None
    file = collection_path.relative_to(config.rootpath).as_posix()
    return None if may_have_tests(_chosen(config), config.rootpath, file) else True


@pytest.hookimpl(wrapper=True)
def pytest_collection_modifyitems(config, items):
    """Decide before `-k` and `-m` do, so that the first case of a test is always the same one."""
    steps = dict(_with_steps(items))
    config.stash[COLLECTED] = {item.nodeid: step for item, step in steps.items()}
    yield
    selection = _chosen(config)
    wanted = {item for item in items if selection.contains(item.nodeid, *steps[item])}
    config.hook.pytest_deselected(items=[item for item in items if item not in wanted])
    items[:] = [item for item in items if item in wanted]


def _with_steps(items):
    seen = set()
    for item in items:
        function, markers = item.nodeid.partition("[")[0], {marker.name for marker in item.iter_markers()}
        yield item, (level_of(markers, function not in seen), need_of(markers))
        seen.add(function)


def _chosen(config):
    """Without options, these are the tests that need nothing and do not take long. `-m` chooses among all tests."""
    levels, needs = (LEVELS, (NOTHING, *NEEDS)) if config.getoption("markexpr") else ((QUICK, CI), (NOTHING,))
    return Selection(
        level=",".join(config.getoption("level") or levels),
        needs=",".join(config.getoption("needs") or needs),
        matching=config.getoption("matching"),
        excluding=config.getoption("excluding"),
    )


def _among(words):
    def names(text):
        if unknown := set(text.split(",")) - set(words):
            raise pytest.UsageError(f"{', '.join(sorted(unknown))} is not one of {', '.join(words)}")
        return text.split(",")

    return names
