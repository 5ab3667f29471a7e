"""docs/reference/parity.md names only what the pages show, and everything that they offer for virtual machines."""

import re

from clusters.domain.actions.definition import Group
from clusters.domain.actions.registry import ACTIONS
from clusters.presenters.actions.pages import OBJECT_PAGES
from clusters.presenters.details.details import TABS
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.words.actions import action_label
from tests.project import parity_tables
from tests.support.source_code import ROOT

TEXT = (ROOT / "docs/reference/parity.md").read_text(encoding="utf-8")
COMPARISON = TEXT[TEXT.index("## Columns") :]
NAMED = frozenset(re.findall(r"\*([^*|]+)\*", COMPARISON))
PAGES = {"Patch nodes", "Operations", "Add cluster", "Connection", "Clusters", "Copy event"}
"""The titles of pages and the buttons that are named, too."""
OF_MACHINES = {"role", "vm"}


def shown_labels() -> dict[str, bool]:
    """Return the labels of actions, columns and tabs, and whether they are for virtual machines."""
    labels = {str(action_label(action.name)): False for action in ACTIONS.values()}
    labels |= {
        str(action_label(action.name)): True
        for action in ACTIONS.values()
        if action.kinds & OF_MACHINES and action.group is not Group.BREAK
    }
    labels |= {str(column.label): True for column in KINDS["role"].columns}
    labels |= {str(column.label): False for kind in KINDS.values() for column in kind.columns} | labels
    labels |= {str(tab.label): False for tabs in TABS.values() for tab in tabs} | labels
    labels |= {str(page.label).rstrip("…"): False for page in OBJECT_PAGES}
    return labels | {str(tab.label): True for tab in TABS["role"]}


def test_everything_for_virtual_machines_is_compared() -> None:
    assert not {label for label, is_needed in shown_labels().items() if is_needed} - NAMED


def test_the_tables_of_the_kinds_of_clusters_are_current() -> None:
    assert parity_tables.with_tables(TEXT) == TEXT, parity_tables.__doc__


def test_the_tables_tell_the_kinds_of_clusters_apart() -> None:
    abilities = parity_tables.abilities()
    assert abilities["live-migrate"] == abilities["restart-machine"] == (True, True, True)
    assert abilities["create-role"] == abilities["pause"] == abilities["force-quorum"] == (True, True, False)
    assert abilities["set-monitoring"] == abilities["set-migration-networks"] == (True, True, False)
    assert abilities["add-node"] == abilities["reset-monitored"] == (True, False, False)
    assert abilities["fence"] == abilities["repair-machine"] == (False, False, True)


def test_every_named_function_exists() -> None:
    assert not NAMED - shown_labels().keys() - PAGES


def test_every_line_says_where_or_why_not() -> None:
    cells = [line.split("|")[2].strip() for line in COMPARISON.splitlines() if line.startswith("| ")]
    answers = [cell for cell in cells if cell != "here"]
    assert not [cell for cell in answers if "*" not in cell and not re.match(r"not yet$|not, because ", cell)]
