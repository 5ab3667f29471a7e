"""The certificates of TPMs. All nodes have those of a machine for which the scenario names none."""

from hashlib import sha256

from tests.winlab.tables.columns import ROW, Rows
from tests.winlab.tables.view import View
from vms.domain.items import HostOffer, VirtualMachine


def guardian_of(name: str) -> tuple[str, ...]:
    return tuple(sorted(sha256(f"{use} {name}".encode()).hexdigest()[:40].upper() for use in ("signing", "encryption")))


SHARED = guardian_of("all nodes")


def certificates(view: View, node: str) -> Rows:
    offer = view.state.find(HostOffer, node)
    is_shared = any(vm.has_tpm and not vm.tpm_certificates for vm in view.state.all(VirtualMachine))
    thumbprints = (*((offer and offer.tpm_certificates) or ()), *(SHARED if is_shared else ()))
    return [ROW["certificates"](thumbprint, True) for thumbprint in thumbprints]
