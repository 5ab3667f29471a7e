"""The columns of each table, and how tables and values are written."""

import json
import re
from collections import namedtuple
from collections.abc import Iterator, Sequence
from datetime import UTC, datetime
from typing import Any

Row = Any
Rows = Sequence[Row] | None
"""None: this version of Windows has no such objects."""

NONE = 4294967295  # also: unlimited, unknown
MB = 1024 * 1024
ROWS_PER_TEXT = 200
UNSENDABLE = re.compile("[\ud800-\udfff\ufffe\uffff]")

COLUMNS = {
    "begin": "Time Node PowerShell Module",
    "problems": "Table ErrorId Message",
    "end": "Time",
    "report": "Name Size Data",
    "beat": "Time",
    "events": "EventObjectType EventTypeMajor EventTypeMinor EventObjectName EventObjectPath EventNewState EventNode"
    " EventGroup EventProperty",
    "differences": "EventObjectType EventObjectName EventNewState EventNode",
    "log": "RecordId Time Id Level Provider Computer Message Names Values Category Keywords",
    "shutdowns": "Time Id Program Account StopCode LastBefore",
    "cluster": "Name Value CanChange",
    "nodes": "Id Name State NodeDrainStatus StatusInformation NodeWeight DynamicWeight BuildNumber DrainErrorCode"
    " FaultDomain NodeInstanceID NodeFailbackStatus",
    "networks": "Id Name State Role Address AddressMask Metric AutoMetric IPv6Addresses IPv6PrefixLengths",
    "interfaces": "Id Name State Node Network Address Adapter",
    "groups": "Id Name State OwnerNode GroupType StatusInformation Priority PersistentState AutoFailbackType"
    " FailbackWindowStart FailbackWindowEnd FailoverThreshold FailoverPeriod AntiAffinityClassNames",
    "resources": "Id Name State Type OwnerGroup OwnerNode StatusInformation IsClusterSharedVolume ResourceSpecificData1"
    " LastOperationStatusCode EmbeddedFailureAction RestartAction RestartThreshold RestartPeriod RestartDelay"
    " RetryPeriodOnFailure PendingTimeout LooksAlivePollInterval IsAlivePollInterval SeparateMonitor",
    "parameters": "Id VmID OfflineAction CheckHeartbeat Setting DefaultMoveType",
    "quorum": "Type ResourceId",
    "migration": "Order Excluded MoveTypeThreshold",
    "sites": "Id Name Type Description Location",
    "sets": "Name GroupNames ProviderNames StartupDelay StartupCount StartupDelayTrigger",
    "rules": "Name RuleType Enabled Groups SoftAntiAffinity",
    "preferred": "Group Node",
    "types": "Name DisplayName DllName LooksAlivePollInterval IsAlivePollInterval",
    "dependencies": "ResourceId Expression PossibleOwners",
    "owners": "ResourceId GroupId PossibleOwners",
    "disks": "ResourceId Number Size Path FileSystem TotalSize FreeSpace",
    "volumes": "Id Name State OwnerNode Path FaultState MaintenanceMode RedirectedAccess FileSystem Size FreeSpace"
    " BackupState",
    "access": "Name Node StateInfo FileSystemRedirectedIOReason BlockRedirectedIOReason",
    "available": "Id Name Number Size ConnectedNodes",
    "members": "Id State",
    "units": "FriendlyName",
    "pools": "Id FriendlyName HealthStatus OperationalStatus Size AllocatedSize IsReadOnly",
    "spaces": "Id ParentId FriendlyName HealthStatus OperationalStatus DetachedReason Size FootprintOnPool"
    " ResiliencySettingName NumberOfDataCopies PhysicalDiskRedundancy FaultDomainAwareness",
    "tiers": "ParentId ResiliencySettingName NumberOfDataCopies PhysicalDiskRedundancy FaultDomainAwareness",
    "repairs": "Id Name JobState BytesProcessed BytesTotal",
    "pooled": "ResourceId Id",
    "physical": "Id ParentId FriendlyName SerialNumber HealthStatus OperationalStatus Size MediaType Usage"
    " PhysicalLocation Nodes",
    "faults": "Reason RecommendedActions FaultingObjectDescription FaultingObjectLocation",
    "machines": "Name ElementName EnabledState Heartbeat HostComputerSystemName NumberOfProcessors MemoryUsage"
    " ProcessorLoad UpTime GuestOperatingSystem CreationTime Notes OperationalStatus HealthState ApplicationHealth"
    " ReplicationState ReplicationHealth ReplicationMode MemoryAvailable",
    "moves": "Id OwnerGroup OwnerNode State ResourceSpecificData1 MigrationState MigrationProgress"
    " MigrationFailureReason",
    "replication": "VMId Mode State IsExtended FrequencySec LastReplicationTime PrimaryServer ReplicaServer TestVMId"
    " TestVMName TestTime",
    "jobs": "Id VMId JobType JobState PercentComplete Cancellable ErrorCode ErrorDescription",
    "diskload": "Name ReadBytesPersec WriteBytesPersec Timestamp_Sys100NS",
    "networkload": "Name BytesReceivedPersec BytesSentPersec Timestamp_Sys100NS",
    "freememory": "Name AvailableMemory",
    "processorload": "SystemName LoadPercentage",
    "processors": "Manufacturer Name Description",
    "parents": "Path ParentPath",
    "monitored": "Name",
    "hardware": "Id Name IsClustered Generation Path DynamicMemoryEnabled MemoryStartup MemoryMinimum MemoryMaximum"
    " ParentSnapshotId AutomaticStartAction AutomaticStartDelay AutomaticStopAction IntegrationServicesVersion"
    " SnapshotFileLocation",
    "drives": "VMId Id Path ControllerType ControllerNumber ControllerLocation",
    "adapters": "VMId Id Name SwitchName MacAddress ClusterMonitored DynamicMacAddressEnabled IPAddresses VlanMode"
    " VlanId",
    "parts": "VMId Kind Path",
    "protectors": "VMId TpmEnabled Thumbprints",
    "guests": "VMId ComputerName",
    "checkpoints": "VMId Id Name ParentSnapshotId CreationTime SizeOfSystemFiles SnapshotType",
    "dvds": "VMId Id Path ControllerNumber ControllerLocation",
    "services": "Id Name Enabled PrimaryOperationalStatus",
    "options": "CompatibilityForMigrationEnabled SecureBoot SecureBootTemplate TpmEnabled Shielded",
    "boot": "Device",
    "files": "Path Size FileSize VhdType ParentPath",
    "stored": "FullName Length LastWriteTimeUtc",
    "skipped": "FullName",
    "host": "LogicalProcessorCount MemoryCapacity MaximumVirtualMachineMigrations",
    "computer": "Manufacturer Model PartOfDomain",
    "system": "Caption OperatingSystemSKU OSLanguage",
    "certificates": "Thumbprint HasPrivateKey",
    "switches": "Name SwitchType",
    "shares": "Name Path ScopeName",
}
ROW = {name: namedtuple(name, text, defaults=[None] * len(text.split())) for name, text in COLUMNS.items()}
"""The class of the rows of each table. A value that is left out is null."""


def texts_of(table: str, rows: Rows) -> Iterator[str]:
    """Return a table as the module writes it."""
    for begin in range(0, len(rows or ()) or 1, ROWS_PER_TEXT):
        part = None if rows is None else rows[begin : begin + ROWS_PER_TEXT]
        whole = {"table": table, "columns": ROW[table]._fields, "rows": part}
        text = json.dumps(whole, ensure_ascii=False, separators=(",", ":"))
        yield text if text.isascii() else UNSENDABLE.sub("\ufffd", text)


def time_text(moment: datetime | None) -> str | None:
    return moment and moment.astimezone(UTC).isoformat(timespec="microseconds").replace("+00:00", "0Z")
