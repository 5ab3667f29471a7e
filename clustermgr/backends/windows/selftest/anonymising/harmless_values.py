"""The allow-list: texts that stay in a recording. A text stays only if it has the form that its column allows."""

import re

from clustermgr.backends.windows.hyperv.replication_rows import NAMED_MODES, NAMED_STATES

NUMBER = r"-?\d{1,20}"
TIME = r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)"
VERSION = r"\d{1,2}\.\d{1,2}(\.\d{1,6}){0,2}"
IDENTIFIER = r"[A-Za-z][A-Za-z0-9_]{0,63}"  # only where Windows chooses it, and no person
MASK = r"(255\.){0,3}(0|128|192|224|240|248|252|254|255)(\.0){0,3}"
FILE_SYSTEM = r"(?i)(CSVFS_)?(NTFS|ReFS)|CSVFS|FAT(32)?|RAW|Unknown"
ERROR_ID = r"(HRESULT 0x[0-9A-Fa-f]{8}|[A-Za-z]{1,80})(,(Microsoft(\.[A-Za-z]+)+|[A-Z][a-z]+-[A-Za-z]+))?"
RESOURCE_TYPE = "|".join((
    "Cloud Witness", "Cross Cluster Dependency Orchestrator", "ClusterAwareUpdatingResource", "DFS Replicated Folder",
    "DHCP Service", "Disjoint IPv[46] Address", "Distributed (File System|Network Name|Transaction Coordinator)",
    "File Server", "File Share Witness", "Generic (Application|Script|Service)", "Health Service", "IP Address",
    "IPv6 (Tunnel )?Address", "iSCSI Target Server", "Microsoft iSNS", "MSMQ(Triggers)?", "Nat", "Network File System",
    "Network Name", "Physical Disk", "Provider Address", "Scale Out File Server", "SDDC Management",
    "SQL Server( Agent| Availability Group)?", "Storage (Pool|Policies|QoS Policy Manager|Replica)", "Task Scheduler",
    "Virtual Machine( Configuration| Cluster WMI| Replication (Broker|Coordinator))?", "WINS Service",
))  # fmt: skip
STATE = (
    "(Cluster(Group|Resource|Node))?(Online|Offline|Failed|Pending|PartialOnline|Up|Down|Paused|Joining)"
    "(Pending|CallIssued|DueToProvider|SavingCheckpoints)?|ProcessingFailure|WaitingTo(Terminate|ComeOnline|GoOffline)"
    "|Terminating|DelayRestartingResource|CannotComeOnlineOnThisNode"
)

COLUMNS = {
    NUMBER: "nodes.Id StatusInformation ResourceSpecificData1 LastOperationStatusCode IPv6PrefixLengths Size FreeSpace "
    "TotalSize FileSize SizeOfSystemFiles MemoryUsage MemoryCapacity MemoryStartup MemoryMinimum MemoryMaximum UpTime "
    "OperationalStatus ReadBytesPersec WriteBytesPersec BytesReceivedPersec BytesSentPersec Timestamp_Sys100NS",
    r"\d{1,20}": "members.Id AllocatedSize FootprintOnPool BytesProcessed BytesTotal",
    "Simple|Mirror|Parity": "ResiliencySettingName",
    TIME: "Time CreationTime LastReplicationTime TestTime cluster.Value",
    VERSION: "PowerShell IntegrationServicesVersion",
    IDENTIFIER: "cluster.Name problems.Table log.Names EventProperty FaultState",
    "|".join((*NAMED_MODES, *NAMED_STATES)): "replication.Mode replication.State",
    MASK: "AddressMask",
    FILE_SYSTEM: "FileSystem",
    ERROR_ID: "ErrorId",
    RESOURCE_TYPE: "resources.Type types.Name types.DisplayName",
    r"(?i)(clusres2?|vmclusres|mqclus|mqtgclus|nfsres|wtclusres|wvrres|healthres|sddcres)\.dll": "DllName",
    "VM(DvdDrive|FloppyDiskDrive|Processor|AssignableDevice|GpuPartitionAdapter)": "parts.Kind",
    "GenuineIntel|AuthenticAMD": "processors.Manufacturer",
    r"(Intel|AMD)64 Family \d{1,3} Model \d{1,3} Stepping \d{1,3}": "processors.Description",
    r"(?i)(Intel\(R\) Xeon\(R\)|AMD EPYC) [A-Z0-9 @.+-]{1,50}": "processors.Name",
    "System Balancer|_Total": "freememory.Name",
    "Disk|Dvd|Network": "boot.Device",
    "MicrosoftWindows|MicrosoftUEFICertificateAuthority|OpenSourceShieldedVM": "SecureBootTemplate",
    "Microsoft-Windows-(FailoverClustering|Hyper-V-(High-Availability|VMMS))": "Provider",
}
"""By form: the columns that may contain it, in one table or in all."""
FORMS = {column: re.compile(form, re.ASCII) for form, columns in COLUMNS.items() for column in columns.split()}

NUMERIC_PROPERTIES = frozenset({"DumpPolicy", "S2DCacheMetadataReserveBytes"})
"""Properties of the cluster with 64 bits, which arrive as texts."""
CODE_NAME = re.compile(r"(?i).*(Code|Status|State|Reason|Count|Result|Type|Action|Threshold|Period|Duration)|Error")
CODE = re.compile(rf"{NUMBER}|(%%)\d{{1,10}}|0x[0-9A-Fa-f]{{1,16}}|{STATE}", re.ASCII)
"""The data of an event stay if both their name and their value say that they are a code."""


def is_harmless(table: str, column: str, text: str) -> bool:
    form = FORMS.get(f"{table}.{column}") or FORMS.get(column)
    return bool(form and form.fullmatch(text))


def is_harmless_event_value(name: object, text: str) -> bool:
    return bool(CODE_NAME.fullmatch(str(name)) and CODE.fullmatch(text))
