from datetime import timedelta

import pytest
from django.utils import timezone

from tests.fixtures.pages import alice, bob, charlie, cluster, pretend  # noqa: F401
from tests.housekeeping.stored_week import store_week
from tests.support import sample_cluster
from vms.domain.hardware import Checkpoint
from vms.domain.items import FileType, StoredFile


@pytest.fixture
def untidy(cluster):  # noqa: F811
    """The sample cluster with one finding of each kind."""
    old = Checkpoint("c1", "<b>Before</b>", created_at=sample_cluster.NOON - timedelta(days=94), size_mb=2048)
    items = (
        *sample_cluster.machine("OLD", "ams-hv01", checkpoints=(old,)),
        *(item for name in ("BIG", "SMALL", "IDLE") for item in sample_cluster.machine(name, "ams-hv01")),
        StoredFile("C:\\V\\=left.vhdx", "=left.vhdx", FileType.DISK, "csv-02", 10240),
        StoredFile("C:\\V\\base.vhdx", "base.vhdx", FileType.TEMPLATE, "csv-02", 10240),
    )
    sample_cluster.store(cluster, instead=items)
    store_week(cluster.pk, {"big": (30, 3000), "small": (30, 20000), "idle": (1, 3000)}, timezone.now())
    return cluster
