"""The states and types of pools and their disks, in the words of Failover Cluster Manager."""

from collections.abc import Iterable

from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import pgettext_lazy

from clusters.domain.pools.states import (
    DriveMedia,
    DriveUsage,
    Resiliency,
    StorageHealth,
    StorageJobState,
    StorageStatus,
)
from clusters.presenters.words import values
from clusters.presenters.words.fields import STORAGE_HEALTH
from clusters.presenters.words.pool_layouts import LAYOUT_LABELS
from clusters.presenters.words.states import StateMark

UNKNOWN = lazy("Unknown")
SHAPES = {
    StorageHealth.HEALTHY: ("running", "calm"),
    StorageHealth.WARNING: ("warn", "warn"),
    StorageHealth.UNHEALTHY: ("crit", "crit"),
    StorageHealth.UNKNOWN: ("unknown", "unk"),
}
STATUS = {
    StorageStatus.OK: lazy("OK"),
    StorageStatus.DEGRADED: pgettext_lazy("storage", "Degraded"),
    StorageStatus.INCOMPLETE: lazy("Incomplete"),
    StorageStatus.IN_SERVICE: pgettext_lazy("storage", "In Service"),
    StorageStatus.NO_REDUNDANCY: lazy("No Redundancy"),
    StorageStatus.DETACHED: lazy("Detached"),
    StorageStatus.READ_ONLY: lazy("Read-only"),
    StorageStatus.PREDICTIVE_FAILURE: lazy("Predictive Failure"),
    StorageStatus.LOST_COMMUNICATION: lazy("Lost Communication"),
    StorageStatus.FAILED_MEDIA: lazy("Failed Media"),
    StorageStatus.IN_MAINTENANCE: lazy("In Maintenance Mode"),
    StorageStatus.STARTING_MAINTENANCE: lazy("Starting Maintenance Mode"),
    StorageStatus.STOPPING_MAINTENANCE: lazy("Stopping Maintenance Mode"),
    StorageStatus.ABNORMAL_LATENCY: lazy("Abnormal Latency"),
    StorageStatus.IO_ERROR: lazy("IO Error"),
    StorageStatus.TRANSIENT_ERROR: lazy("Transient Error"),
    StorageStatus.THRESHOLD_EXCEEDED: lazy("Threshold Exceeded"),
    StorageStatus.REMOVING_FROM_POOL: lazy("Removing From Pool"),
    StorageStatus.NOT_USABLE: lazy("Not Usable"),
    StorageStatus.SPLIT: pgettext_lazy("storage", "Split"),
    StorageStatus.STALE_METADATA: lazy("Stale Metadata"),
    StorageStatus.UNRECOGNIZED_METADATA: lazy("Unrecognized Metadata"),
    StorageStatus.DEVICE_HARDWARE_ERROR: lazy("Device Hardware Error"),
    StorageStatus.UPDATING_FIRMWARE: lazy("Updating Firmware"),
    StorageStatus.STARTING: pgettext_lazy("storage", "Starting"),
}
LAYOUTS = {
    **LAYOUT_LABELS,
    Resiliency.SIMPLE: lazy("Simple"),
    Resiliency.MIRROR: lazy("Mirror"),
    Resiliency.PARITY: lazy("Parity"),
    Resiliency.UNKNOWN: UNKNOWN,
}
"""By the name of a layout, or for other layouts by their resiliency."""
USAGE = {
    DriveUsage.DATA: lazy("Capacity"),
    DriveUsage.CACHE: lazy("Cache"),
    DriveUsage.SPARE: lazy("Hot Spare"),
    DriveUsage.RETIRED: lazy("Retired"),
    DriveUsage.UNKNOWN: UNKNOWN,
}
JOBS = {
    StorageJobState.WAITING: lazy("Queued"),
    StorageJobState.RUNNING: lazy("In progress"),
    StorageJobState.SUSPENDED: lazy("Suspended"),
    StorageJobState.FAILED: lazy("Failed"),
    StorageJobState.UNKNOWN: UNKNOWN,
}


def health_mark(health: StorageHealth, is_old: bool) -> StateMark:
    """Return the mark of a health status. One that could not be read again is unknown."""
    shown = StorageHealth.UNKNOWN if is_old else health
    return StateMark(*SHAPES[shown], str(STORAGE_HEALTH[shown]))


def status_text(status: Iterable[str], is_old: bool) -> str:
    return str(UNKNOWN) if is_old else ", ".join(values.word(STATUS, one) for one in status) or str(UNKNOWN)


def media_text(media: DriveMedia) -> str:
    return "" if media is DriveMedia.UNKNOWN else media.upper()
