"""Recognizes Azure Local, which only its own updater may update."""

from collections.abc import Sequence

from clustermgr.backends.windows.state.facts import Facts
from clustermgr.backends.windows.state.groups import POOL
from clustermgr.backends.windows.state.records import Record
from clusters.domain.items import Node
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State

AZURE_LOCAL = say("windows-azure-local")
MAY_BE_AZURE_LOCAL = say("windows-may-be-azure-local")
AZURE_LOCAL_SKU = 406
# 17784 is version 20H2, which Microsoft published as AzureStackHCI_17784.1408_en-us.iso.
AZURE_LOCAL_BUILDS = frozenset({17784, 20349, 25398})  # other builds are also those of Windows Server 2022 and 2025
AZURE_LOCAL_GROUPS = frozenset(
    {"Azure Stack HCI Orchestrator Service Cluster Group", "Azure Stack HCI Update Service Cluster Group"}
)


def is_azure_local(system: Sequence[Record]) -> bool | None:
    """Return what the table `system` of a node says; None if that is nothing."""
    sku = system[0].number("OperatingSystemSKU") if system else None
    return sku == AZURE_LOCAL_SKU if sku else None


def edition_remarks(facts: Facts) -> tuple[Message, ...]:
    """Return the remarks of every node. A node that was not read has the edition of the others."""
    reported = {is_azure_local(facts.of_host(node, "system") or ()) for node in facts.nodes} - {None}
    if reported:
        return (AZURE_LOCAL,) if any(reported) else ()
    builds = {row.number("BuildNumber") for row in facts.nodes.values()}
    was_found = any(AZURE_LOCAL in node.remarks for node in facts.draft.all(Node))
    if was_found or builds & AZURE_LOCAL_BUILDS or _has_own_updater(facts):
        return (AZURE_LOCAL,)
    is_older = any(build and build < min(AZURE_LOCAL_BUILDS) for build in builds)
    return (MAY_BE_AZURE_LOCAL,) if not is_older and _has_storage_spaces_direct(facts) else ()


def windows_update_refusal(state: State) -> Message:
    remarks = (remark for node in state.nodes() for remark in node.remarks)
    return next((remark for remark in remarks if remark in (AZURE_LOCAL, MAY_BE_AZURE_LOCAL)), NOTHING)


def _has_own_updater(facts: Facts) -> bool:
    return any(group.name in AZURE_LOCAL_GROUPS for group in facts.groups.by_id.values())


def _has_storage_spaces_direct(facts: Facts) -> bool:
    is_enabled = facts.setting("S2DEnabled").is_on("Value")
    return any(group.type == POOL for group in facts.groups.by_id.values()) if is_enabled is None else is_enabled
