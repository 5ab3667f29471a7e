"""Recognizes Azure Local, which only its own updater may update."""

from collections.abc import Sequence

from clustermgr.backends.windows.state.records import Record
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State

AZURE_LOCAL = say("windows-azure-local")
AZURE_LOCAL_SKU = 406
AZURE_LOCAL_BUILDS = frozenset({20349, 25398})  # other builds are also those of Windows Server 2022 and 2025


def is_azure_local(system: Sequence[Record]) -> bool | None:
    """Return what the table `system` of a node says; None if that is nothing."""
    sku = system[0].number("OperatingSystemSKU") if system else None
    return sku == AZURE_LOCAL_SKU if sku else None


def edition_remarks(system: Sequence[Record], node: Record, before: Sequence[Message]) -> tuple[Message, ...]:
    """Return the remarks of a node. Without its edition, its build and its remarks so far decide."""
    found = is_azure_local(system)
    if found is None:
        found = AZURE_LOCAL in before or node.number("BuildNumber") in AZURE_LOCAL_BUILDS
    return (AZURE_LOCAL,) if found else ()


def against_windows_update(state: State) -> Message:
    return AZURE_LOCAL if any(AZURE_LOCAL in node.remarks for node in state.nodes()) else NOTHING
