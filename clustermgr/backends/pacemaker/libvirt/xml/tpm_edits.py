"""Changes the emulated TPM in a definition. Pure."""

from xml.etree.ElementTree import Element


def keep_keys(top: Element) -> None:
    """Keep libvirt from deleting the keys when the machine stops. This applies from its next start."""
    for backend in top.iterfind("devices/tpm/backend[@type='emulator']"):
        backend.set("persistent_state", "yes")
