"""Where Windows takes each table from, and which rights an account needs for it without the endpoint."""

from dataclasses import dataclass

from clustermgr.backends.windows.reads import Part

MS_CLUSTER = r"root\MSCluster"
CIMV2 = r"root\cimv2"
VIRTUALIZATION = r"root\virtualization\v2"
STORAGE = r"root\Microsoft\Windows\Storage"
HYPERV_ADMINISTRATORS = "Hyper-V Administrators"


@dataclass(frozen=True, slots=True)
class Origin:
    """`subject` is the code for what users miss. Without data that `is_optional`, the checks only warn."""

    subject: str
    namespace: str = ""
    group: str = ""
    is_optional: bool = False


CLUSTER = Origin("cluster", MS_CLUSTER)
STATES = Origin("states", VIRTUALIZATION, HYPERV_ADMINISTRATORS)
SETTINGS = Origin("settings", VIRTUALIZATION, HYPERV_ADMINISTRATORS)
ACCESS = Origin("access", is_optional=True)
COUNTERS = Origin("counters", CIMV2, "Performance Monitor Users", is_optional=True)
TPM = Origin("tpm", r"root\Microsoft\Windows\Hgs", HYPERV_ADMINISTRATORS, is_optional=True)
ALL_MACHINES = Origin("all-machines", r"root\HyperVCluster\v2", HYPERV_ADMINISTRATORS, is_optional=True)
POOLS = Origin("pools", STORAGE, is_optional=True)
OF_PARTS = {
    Part.STORAGE: Origin("storage", MS_CLUSTER),
    Part.HOST: SETTINGS,
    Part.LOAD: COUNTERS,
    Part.REPLICATION: Origin("replication", VIRTUALIZATION, HYPERV_ADMINISTRATORS, is_optional=True),
    Part.POOLS: POOLS,
    Part.POOL_DISKS: Origin("physical-disks", STORAGE, is_optional=True),
}
OF_TABLES = {
    "machines": STATES,
    "access": ACCESS,
    "faults": Origin("faults", STORAGE, is_optional=True),
    "computer": Origin("computer", CIMV2, is_optional=True),
    "processors": Origin("processors", CIMV2, is_optional=True),
    "freememory": Origin("free-memory", CIMV2, COUNTERS.group, is_optional=True),
    "processorload": Origin("processor-load", VIRTUALIZATION, HYPERV_ADMINISTRATORS, is_optional=True),
    "system": Origin("system", CIMV2, is_optional=True),
    "protectors": TPM,
    "certificates": TPM,
    "shares": Origin("shares", r"root\Microsoft\Windows\SMB"),
}


def origin_of(part: Part, table: str) -> Origin:
    if part is Part.MACHINES:
        return ALL_MACHINES
    return OF_TABLES.get(table) or OF_PARTS.get(part, CLUSTER)
