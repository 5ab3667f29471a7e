"""Texts about repairing virtual machines: what is corrected."""

from collections.abc import Iterable

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

CORRECTIONS: dict[str, Promise] = {
    "mac-addresses": lazy("MAC addresses"),
    "volume-ties": lazy("constraints for shared volumes"),
    "device-places": lazy("places of disks and network adapters"),
    "firmware": lazy("UEFI firmware"),
    "tpm-keys": lazy("keys of the TPM"),
    "media": lazy("file in the DVD drive"),
    "migration-transport": lazy("connection for live migrations"),
    "live-migration": lazy("permission for live migrations"),
    "migration-timeout": lazy("timeout of live migrations"),
    "permanent-block": lazy("reaction to a failed live migration"),
}
"""What each correction is about, by its code."""

BEFORE = {
    "repair-volume-ties": lazy(
        "The virtual machine runs only where its shared volumes are mounted, and leaves a node before they are "
        "unmounted. At present, it is turned off when its node shuts down."
    ),
    "repair-mac-addresses": lazy(
        "The network adapters keep their MAC addresses. At present, they get new ones at each start."
    ),
    "repair-device-places": lazy(
        "Disks and network adapters keep their places, so that the guest does not take them for new devices."
    ),
    "repair-firmware": lazy("The virtual machine starts with the same UEFI firmware and settings on every node."),
    "repair-tpm-keys": lazy(
        "From the next boot on, the TPM keeps its keys (persistent_state). If the virtual machine is running, its "
        "next stop still deletes them."
    ),
    "repair-media": lazy(
        "If the file in the DVD drive is missing, the virtual machine starts with an empty drive. At present, it does "
        "not start then."
    ),
    "repair-migration-transport": lazy(
        "Live migrations connect to the other node as set on the Connection page, or over SSH. At present, they use "
        "TLS and need certificates on every node."
    ),
    "repair-live-migration": lazy(
        "Live migration is allowed (allow-migrate). At present, each move and drain stops the virtual machine."
    ),
    "repair-migration-timeout": lazy("Live migrations get a timeout that suits the current memory."),
    "repair-permanent-block": lazy(
        "The permanent setting on-fail=block is removed. At present, the virtual machine is not highly available after "
        "a failed live migration. Every node needs the current resource agent for this."
    ),
    "repair-needs-no-restart": lazy("The virtual machine continues without a restart."),
}
"""What each correction changes, in the dialog before the repair."""


def corrections(codes: Iterable[str]) -> str:
    """Return what the corrections are about."""
    return ", ".join(str(CORRECTIONS.get(code, code)) for code in codes)


def _listed(codes: str) -> str:
    return corrections(codes.split(","))


SENTENCES = Sentences({
    **BEFORE,
    "repaired": lazy("Corrected: %(what)s."),
    "added-needs-repair": lazy("The virtual machine needs a repair before its first failover: %(what)s."),
    "not-tied-to-volumes": lazy(
        "The virtual machine lacks order or colocation constraints for %(volumes)s. If its node shuts down, the "
        "cluster unmounts the volume first, which turns the virtual machine off."
    ),
    "nothing-to-repair": lazy("The virtual machine needs no repair."),
}, {("repaired", "what"): _listed, ("added-needs-repair", "what"): _listed})  # fmt: skip
