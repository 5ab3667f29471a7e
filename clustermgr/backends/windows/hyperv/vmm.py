"""Machines of Virtual Machine Manager, which recognizes each by a mark in its notes."""

import re
from collections.abc import Iterable

from clustermgr.backends.windows.state.records import Record
from clusters.domain.messages import say

MARK = re.compile(r"#CLUSTER-INVARIANT#(?::\{[^{}\s]{0,64}\})?")
MANAGED = say("hyperv-managed-by-vmm")


def is_vmm_role(name: str) -> bool:
    """Return whether a role is named like "SCVMM web01 Resources". The last word depends on the language."""
    return name.startswith("SCVMM ")


def marks_in(rows: Iterable[Record]) -> list[str]:
    return [mark for row in rows for text in row.texts("Notes") for mark in MARK.findall(text)]


def without_marks(notes: str) -> str:
    """Return the part of the notes that people have written."""
    rest, count = MARK.subn("", notes)
    return rest.strip() if count else notes


def with_marks(notes: str, rows: Iterable[Record]) -> str:
    """Return new notes with the marks that the machine has now, and without those pasted from another one."""
    return "\n".join(filter(None, (without_marks(notes), *dict.fromkeys(marks_in(rows)))))
