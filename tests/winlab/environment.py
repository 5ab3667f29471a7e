"""Surroundings that differ from a plain Windows Server in a domain."""

from dataclasses import replace
from typing import TYPE_CHECKING

from clusters.domain.items import Role
from tests.winlab import errors, ids, module
from tests.winlab.server.output import Error, Step
from tests.winlab.server.session import Session
from tests.winlab.tables.columns import ROW, Rows
from vms.domain.items import VirtualMachine

if TYPE_CHECKING:
    from tests.winlab.lab import Lab
    from tests.winlab.node import LabNode

USUAL_PROCESSOR = "Intel(R) Xeon(R) Gold 6338 CPU @ 2.00GHz, Intel64 Family 6 Model 106 Stepping 6"


def system_tables(node: LabNode) -> dict[str, Rows]:
    edition = ("Microsoft Azure Stack HCI", 406) if node.is_azure_local else ("Microsoft Windows Server Datacenter", 8)
    name, _, generation = (node.item.processor or USUAL_PROCESSOR).partition(", ")
    vendor = "AuthenticAMD" if name.startswith("AMD") else "GenuineIntel"
    return {
        "computer": [ROW["computer"]("", node.item.hardware, not node.is_in_workgroup)],
        "processors": [ROW["processors"](vendor, name, generation)],
        "system": [ROW["system"](*edition, 1031 if node.lab.is_german else 1033)],
    }


def check_policies(node: LabNode, session: Session, steps: list[Step]) -> None:
    """Raise Error for code that App Control does not trust, and for a second hop that the session cannot make."""
    for command, _ in steps:
        is_own_code = " " in command or command in module.FUNCTIONS
        if node.is_constrained and is_own_code and (session.is_ordinary or not node.trusts_endpoint):
            text = "Cannot invoke method. Method invocation is supported only on core types in this language mode."
            raise Error(text, "MethodInvocationNotSupportedInConstrainedLanguage")
        if command in node.needs_second_hop and not _has_second_hop(node, session):
            raise errors.cluster_denied(node.lab.is_german, command)


def manage_with_vmm(lab: Lab) -> None:
    """Name the roles and mark the notes as Virtual Machine Manager does."""
    with lab.lock:
        for machine in list(lab.engine.facts.all(VirtualMachine)):
            lab.engine.put(replace(machine, notes=f"{machine.notes}#CLUSTER-INVARIANT#:{{{ids.machine_id(machine)}}}"))
            lab.engine.put(replace(lab.engine.facts.find(Role, machine.id), name=f"SCVMM {machine.name} Resources"))
        lab.publish()


def _has_second_hop(node: LabNode, session: Session) -> bool:
    return getattr(session, "is_delegated", False) if session.is_ordinary else node.has_service_account
