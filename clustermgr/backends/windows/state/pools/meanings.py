"""The values of the storage classes. WMI has numbers, and the PowerShell module Storage shows them as English words."""

from collections.abc import Mapping

from clustermgr.backends.windows.state.records import Record, safe_text
from clusters.domain.pools.states import (
    DriveMedia,
    DriveUsage,
    FaultDomain,
    Resiliency,
    StorageHealth,
    StorageJobState,
    StorageStatus,
)

MAX_STATUSES = 10
MAX_STATUS_LENGTH = 40


class Meanings[T]:
    """Each key lists the numbers and words with one meaning, the words without their blanks."""

    def __init__(self, unknown: T, known: Mapping[str, T]) -> None:
        self._unknown = unknown
        self._known = {_plain(form): meaning for forms, meaning in known.items() for form in forms.split()}

    def of(self, value: object) -> T:
        return self._known.get(_plain(value), self._unknown) if isinstance(value, int | str) else self._unknown


def _plain(value: int | str) -> str:
    return str(value).replace(" ", "").casefold()


HEALTH = Meanings(
    StorageHealth.UNKNOWN,
    {"0 Healthy": StorageHealth.HEALTHY, "1 Warning": StorageHealth.WARNING, "2 Unhealthy": StorageHealth.UNHEALTHY},
)
STATUS = Meanings[str]("", {
    "2 OK": StorageStatus.OK,
    "3 Degraded": StorageStatus.DEGRADED,
    "5 PredictiveFailure": StorageStatus.PREDICTIVE_FAILURE,
    "11 InService": StorageStatus.IN_SERVICE,
    "13 LostCommunication": StorageStatus.LOST_COMMUNICATION,
    "53248 Read-only": StorageStatus.READ_ONLY,
    "53249 53251 Incomplete": StorageStatus.INCOMPLETE,
    "53250 Detached": StorageStatus.DETACHED,
    "53252 FailedMedia": StorageStatus.FAILED_MEDIA,
    "53270 InMaintenanceMode": StorageStatus.IN_MAINTENANCE,
    "53276 StartingMaintenanceMode": StorageStatus.STARTING_MAINTENANCE,
    "53277 StoppingMaintenanceMode": StorageStatus.STOPPING_MAINTENANCE,
    "53286 AbnormalLatency": StorageStatus.ABNORMAL_LATENCY,
    "53255 IOError": StorageStatus.IO_ERROR,
    "53274 TransientError": StorageStatus.TRANSIENT_ERROR,
    "53285 ThresholdExceeded": StorageStatus.THRESHOLD_EXCEEDED,
    "53269 RemovingFromPool": StorageStatus.REMOVING_FROM_POOL,
    "53273 NotUsable": StorageStatus.NOT_USABLE,
    "53253 Split": StorageStatus.SPLIT,
    "53254 StaleMetadata": StorageStatus.STALE_METADATA,
    "53256 UnrecognizedMetadata": StorageStatus.UNRECOGNIZED_METADATA,
    "53272 DeviceHardwareError": StorageStatus.DEVICE_HARDWARE_ERROR,
    "53271 UpdatingFirmware": StorageStatus.UPDATING_FIRMWARE,
    "8 Starting": StorageStatus.STARTING,
    "53284 NoRedundancy": StorageStatus.NO_REDUNDANCY,  # undocumented; as in FailoverClusters.Framework
})  # fmt: skip
BY_POLICY = Meanings(False, {"2 ByPolicy": True})
RESILIENCY = Meanings(
    Resiliency.UNKNOWN, {"Simple": Resiliency.SIMPLE, "Mirror": Resiliency.MIRROR, "Parity": Resiliency.PARITY}
)
FAULT_DOMAIN = Meanings(FaultDomain.UNKNOWN, {
    "1 PhysicalDisk": FaultDomain.DISK,
    "2 StorageEnclosure": FaultDomain.ENCLOSURE,
    "3 StorageScaleUnit": FaultDomain.NODE,
    "4 StorageChassis": FaultDomain.CHASSIS,
    "5 StorageRack": FaultDomain.RACK,
})  # fmt: skip
MEDIA = Meanings(DriveMedia.UNKNOWN, {"3 HDD": DriveMedia.HDD, "4 SSD": DriveMedia.SSD, "5 SCM": DriveMedia.SCM})
USAGE = Meanings(DriveUsage.UNKNOWN, {
    "1 Auto-Select 2 Manual-Select": DriveUsage.DATA,
    "3 HotSpare": DriveUsage.SPARE,
    "4 Retired": DriveUsage.RETIRED,
    "5 Journal": DriveUsage.CACHE,
})  # fmt: skip
JOB_STATE = Meanings[StorageJobState | None](StorageJobState.UNKNOWN, {
    "2 New 3 Starting": StorageJobState.WAITING,
    "4 Running 6 ShuttingDown": StorageJobState.RUNNING,
    "5 Suspended": StorageJobState.SUSPENDED,
    "7 Completed 8 Terminated 9 Killed": None,
    "10 Exception": StorageJobState.FAILED,
})  # fmt: skip


def health_of(row: Record) -> StorageHealth:
    return HEALTH.of(row.raw("HealthStatus"))


def status_of(row: Record) -> tuple[str, ...]:
    """Return the operational statuses, an unknown one as Windows wrote it."""
    value = row.raw("OperationalStatus")
    listed = value[:MAX_STATUSES] if isinstance(value, list) else [value]
    return tuple(str(STATUS.of(one)) or safe_text(str(one), MAX_STATUS_LENGTH) for one in listed if one is not None)
