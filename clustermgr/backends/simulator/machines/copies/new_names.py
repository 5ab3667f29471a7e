"""The names that virtual machines and their parts get in a copy for others."""

from typing import Any

from clustermgr.backends.simulator.copies import new_names
from clustermgr.backends.simulator.copies.new_names import DISK, NETWORK, NODE, ROLE
from clustermgr.backends.simulator.copies.replacing import Replacements, Rule, Rules, kept, labelled, like_id
from vms.domain.hardware import Checkpoint, NetworkAdapter, UnmetNeed, VirtualDisk
from vms.domain.items import GuestService, HostOffer, StoredFile, UnclusteredMachine, VirtualMachine

SWITCH = labelled("switch")
CERTIFICATE = labelled("certificate")
CHECKPOINT = labelled("checkpoint")


def _numbered(word: str) -> Rule:
    """Return the rule for disks or adapters, which are numbered within their machine."""

    def rule(names: Replacements, machine: VirtualMachine, parts: tuple[Any, ...]) -> tuple[Any, ...]:
        replaced = []
        for number, part in enumerate(parts, start=1):
            names.memory["part"] = f"{word}-{number}"
            replaced.append(names.replaced(part))
        return tuple(replaced)

    return rule


def _part(names: Replacements, part: object, identity: str) -> str:
    return str(names.memory["part"])


def _file_name(names: Replacements, file: StoredFile, name: str) -> str:
    return names.label("file", file.id)


def _file_path(names: Replacements, file: StoredFile, path: str) -> str:
    return f"{new_names.volume_path(names, file.volume)}\\{names.label('file', path)}"


def _numeric(names: Replacements, machine: VirtualMachine, settings: Any) -> tuple[tuple[str, str], ...]:
    """Keep changes of memory and processors."""
    return tuple((name, text) for name, text in settings if name.startswith(("memory", "cpus")) and text.isdecimal())


def _numbered_parts(names: Replacements, machine: VirtualMachine, parts: Any) -> tuple[tuple[str, str], ...]:
    """Keep how each part ties the machine to its node."""
    return tuple((f"device-{number}", tie) for number, (_name, tie) in enumerate(parts, start=1))


RULES: Rules = {
    **new_names.RULES,
    VirtualMachine: {
        **like_id(ROLE), "role": ROLE, "owner": NODE, "disk": DISK, "monitored_services": labelled("service"),
        "protected_network": NETWORK, "checkpoint": CHECKPOINT, "disks": _numbered("disk"),
        "adapters": _numbered("adapter"), "pending": _numeric, "drift": _numeric, "tpm_certificates": CERTIFICATE,
        "host_parts": _numbered_parts,
    },
    UnmetNeed: {"name": labelled("need"), "nodes": NODE, "detail": labelled("detail")},
    VirtualDisk: {**like_id(_part), "volume": DISK},
    NetworkAdapter: {"id": _part, "switch": SWITCH},
    Checkpoint: {**like_id(CHECKPOINT), "parent": CHECKPOINT},
    UnclusteredMachine: {
        **like_id(ROLE), "config": lambda names, item, _: new_names.role_id(names, item.id), "node": NODE,
    },
    GuestService: {
        **like_id(labelled("service")), "guest_cluster": labelled("guest-cluster"), "nodes": ROLE, "owner": ROLE,
        "state": kept,
    },
    StoredFile: {"id": _file_path, "name": _file_name, "volume": DISK},
    HostOffer: {
        **like_id(NODE), "switches": SWITCH, "local_switches": SWITCH, "vlan_switches": SWITCH,
        "tpm_certificates": CERTIFICATE,
    },
}  # fmt: skip
