"""Keeps the keys of an emulated TPM, which libvirt otherwise deletes at each stop."""

from clustermgr.backends.pacemaker.libvirt.acting.repairs.correction import Correction, Repair, Situation
from clustermgr.backends.pacemaker.libvirt.xml.tpm_edits import keep_keys


def loses_keys(seen: Situation) -> bool:
    return seen.domain.tpm is not None and not seen.domain.tpm.persistent


async def make_persistent(repair: Repair) -> None:
    keep_keys(repair.top)


CORRECTIONS = (Correction("tpm-keys", loses_keys, make_persistent),)
