"""The certificates that the TPM of a machine needs, and those that a node has. Only thumbprints are read."""

from clustermgr.backends.windows.hyperv.settings import Tables
from clustermgr.backends.windows.state.records import NO_RECORD, Record, safe_text
from clusters.domain.values.item_copies import updated
from vms.domain.hardware import Firmware
from vms.domain.items import VirtualMachine


def with_tpm_certificates(machine: VirtualMachine, tables: Tables) -> VirtualMachine:
    """The table `protectors` can be missing, and the module may run out of time for a machine."""
    rows = tables.get("protectors")
    options = tables.get("options")  # it also says whether there is a TPM
    row = NO_RECORD if rows is None or (options and options.order > rows.order) else rows.records[0]
    is_enabled = row.is_on("TpmEnabled")
    if is_enabled:
        return updated(machine, has_tpm=True, tpm_certificates=needed_thumbprints(row) or None)
    if is_enabled is False or machine.has_tpm is False or machine.firmware is Firmware.BIOS:
        return updated(machine, has_tpm=None if machine.has_tpm is None else False, tpm_certificates=())
    return updated(machine, tpm_certificates=machine.tpm_certificates or None)


def needed_thumbprints(row: Record) -> tuple[str, ...]:
    return tuple(sorted({safe_text(text).upper() for text in row.texts("Thumbprints")}))


def usable_thumbprints(rows: list[Record]) -> tuple[str, ...]:
    """Return those of the table `certificates`. One that was copied without its private key opens no TPM."""
    return tuple(sorted({row.text("Thumbprint").upper() for row in rows if row.is_on("HasPrivateKey")} - {""}))
