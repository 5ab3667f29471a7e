"""The states and types of pools, their disks and their jobs, in Microsoft's terms."""

from enum import StrEnum


class StorageHealth(StrEnum):
    HEALTHY = "healthy"
    WARNING = "warning"
    UNHEALTHY = "unhealthy"
    UNKNOWN = "unknown"


class StorageStatus(StrEnum):
    """The operational statuses that the console knows. Items contain any other as its number or word."""

    OK = "ok"
    DEGRADED = "degraded"  # copies are outdated
    INCOMPLETE = "incomplete"  # copies are missing, but current
    IN_SERVICE = "in-service"  # it is being repaired
    NO_REDUNDANCY = "no-redundancy"
    DETACHED = "detached"
    READ_ONLY = "read-only"
    PREDICTIVE_FAILURE = "predictive-failure"
    LOST_COMMUNICATION = "lost-communication"
    FAILED_MEDIA = "failed-media"
    IN_MAINTENANCE = "in-maintenance-mode"
    STARTING_MAINTENANCE = "starting-maintenance-mode"
    STOPPING_MAINTENANCE = "stopping-maintenance-mode"
    ABNORMAL_LATENCY = "abnormal-latency"
    IO_ERROR = "io-error"
    TRANSIENT_ERROR = "transient-error"
    THRESHOLD_EXCEEDED = "threshold-exceeded"
    REMOVING_FROM_POOL = "removing-from-pool"
    NOT_USABLE = "not-usable"
    SPLIT = "split"
    STALE_METADATA = "stale-metadata"
    UNRECOGNIZED_METADATA = "unrecognized-metadata"
    DEVICE_HARDWARE_ERROR = "device-hardware-error"
    UPDATING_FIRMWARE = "updating-firmware"
    STARTING = "starting"


class Resiliency(StrEnum):
    SIMPLE = "simple"
    MIRROR = "mirror"
    PARITY = "parity"
    MIRROR_AND_PARITY = "mirror-accelerated-parity"
    UNKNOWN = "unknown"


class FaultDomain(StrEnum):
    """The parts over which a virtual disk spreads its copies."""

    DISK = "disk"
    ENCLOSURE = "enclosure"
    NODE = "node"
    CHASSIS = "chassis"
    RACK = "rack"
    UNKNOWN = "unknown"


class DriveMedia(StrEnum):
    HDD = "hdd"
    SSD = "ssd"
    SCM = "scm"
    UNKNOWN = "unknown"


class DriveUsage(StrEnum):
    DATA = "data"
    CACHE = "cache"
    SPARE = "spare"
    RETIRED = "retired"  # its data is moved to other drives
    UNKNOWN = "unknown"


class StorageJobState(StrEnum):
    """Jobs that ended without an error are not listed."""

    WAITING = "waiting"
    RUNNING = "running"
    SUSPENDED = "suspended"
    FAILED = "failed"
    UNKNOWN = "unknown"
