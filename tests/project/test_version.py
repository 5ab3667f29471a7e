"""The packages have the number of the newest section of the changelog."""

import re

import pytest

from clusters.presenters.downloads import module
from tests.support.source_code import ROOT

SECTIONS = re.findall(r"^## (\d+\.\d+\.\d+) \((.+)\)$", (ROOT / "CHANGELOG.md").read_text("utf-8"), re.MULTILINE)


@pytest.mark.parametrize(
    "file",
    ["pyproject.toml", "clients/ccon/pyproject.toml", "clients/ccon/ccon/__init__.py", "clients/ansible/galaxy.yml"],
)
def test_a_package_has_the_newest_number(file):
    number = re.search(r'^version ?[=:] "?(\d+\.\d+\.\d+)', (ROOT / file).read_text("utf-8"), re.MULTILINE | re.I)[1]
    assert number == SECTIONS[0][0]


def test_the_powershell_module_has_the_newest_number():
    assert module.number() == SECTIONS[0][0]


def test_each_released_commit_has_a_section():
    commits = [remark.rpartition(" ")[2] for _number, remark in SECTIONS]
    assert commits[1:] == [
        "887bbcb1",
        "b2d0dc9e",
        "a9e6d7ab",
        "6792e27e",
        "80b4ba48",
        "a0be2a18",
        "e4b3dc7e",
        "f341888",
    ]
