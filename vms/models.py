"""The tables of virtual machines. A machine has the same key as its role."""

from django.conf import settings
from django.db import models

from clusters.models import Cluster, Observed


def _starts_from_disk() -> list[str]:
    return ["disk"]


class VirtualMachine(Observed):
    role = models.CharField(max_length=255)
    uuid = models.CharField(max_length=64, blank=True)
    power = models.CharField(max_length=20)
    owner = models.CharField(max_length=255, blank=True)
    memory_mb = models.IntegerField(null=True)
    cpus = models.IntegerField(null=True)
    dirty_mb_s = models.IntegerField()
    disk = models.CharField(max_length=255, blank=True)
    offline_action = models.SmallIntegerField()
    heartbeat = models.CharField(max_length=40)
    monitor_heartbeat = models.BooleanField()
    monitor_applications = models.BooleanField()
    monitored_services = models.JSONField(default=list)
    protected_network = models.CharField(max_length=255, blank=True)
    guest_shutdown = models.BooleanField(null=True)
    migration = models.SmallIntegerField()
    migration_progress = models.SmallIntegerField(null=True)
    migration_round = models.IntegerField()
    migration_left_mb = models.IntegerField()
    blackout_ms = models.IntegerField(null=True)
    migration_failure = models.JSONField(default=dict)
    drift = models.JSONField(default=list)
    started_at = models.DateTimeField(null=True)
    guest_os = models.CharField(max_length=255, blank=True)
    created_at = models.DateTimeField(null=True)
    disks = models.JSONField(default=list)
    adapters = models.JSONField(default=list)
    checkpoints = models.JSONField(default=list)
    checkpoint = models.CharField(max_length=255, blank=True)
    memory_min_mb = models.IntegerField(default=0)
    memory_max_mb = models.IntegerField(default=0)
    startup_mb = models.IntegerField(default=0)
    firmware = models.CharField(max_length=20, blank=True)
    boot_order = models.JSONField(default=_starts_from_disk, null=True)
    dvd = models.CharField(max_length=1024, blank=True, null=True)  # noqa: DJ001 (null: unknown)
    files = models.JSONField(default=list)
    notes = models.TextField(blank=True)
    tags = models.JSONField(default=list)
    pending = models.JSONField(default=list)
    repairs = models.JSONField(default=list)
    start_action = models.CharField(max_length=20, default="if-it-ran", null=True)  # noqa: DJ001
    stop_action = models.CharField(max_length=20, default="save", null=True)  # noqa: DJ001
    secure_boot = models.CharField(max_length=20, default="off", null=True)  # noqa: DJ001
    is_hardware_known = models.BooleanField(default=True)
    computer_name = models.CharField(max_length=255, blank=True, default="")
    integration_version = models.CharField(max_length=255, blank=True, default="")
    folder = models.TextField(blank=True, default="")
    condition = models.CharField(max_length=20, blank=True, default="")
    start_delay_s = models.BigIntegerField(null=True)
    has_tpm = models.BooleanField(null=True)
    tpm_certificates = models.JSONField(default=list, null=True)
    processor_compatibility = models.BooleanField(null=True)
    integration_services = models.JSONField(default=list)
    remarks = models.JSONField(default=list)
    warnings = models.JSONField(default=list)
    ip_addresses = models.JSONField(default=list)
    host_parts = models.JSONField(default=list, null=True)
    unmet_needs = models.JSONField(default=list)
    are_nodes_asked = models.BooleanField(default=False)
    parent_disks = models.JSONField(default=list)
    other_folders = models.JSONField(default=list)
    default_move = models.CharField(max_length=20, null=True)  # noqa: DJ001


class GuestService(Observed):
    guest_cluster = models.CharField(max_length=255)
    nodes = models.JSONField(default=list)
    owner = models.CharField(max_length=255, blank=True)
    state = models.CharField(max_length=20)
    restarts = models.IntegerField()
    failovers = models.IntegerField()
    information = models.JSONField(default=dict)


class StoredFile(Observed):
    key = models.CharField(max_length=1024)
    type = models.CharField(max_length=20)
    volume = models.CharField(max_length=255, blank=True)
    size_mb = models.IntegerField()
    guest_os = models.CharField(max_length=255, blank=True)
    cloud_init = models.BooleanField()


class UnclusteredMachine(Observed):
    config = models.CharField(max_length=1024)
    machine = models.JSONField()
    node = models.CharField(max_length=255, blank=True)


class HostOffer(Observed):
    switches = models.JSONField(default=list)
    firmware = models.JSONField(default=list)
    machine_types = models.JSONField(default=list)
    connections = models.JSONField(default=list)
    has_tpm = models.BooleanField(default=False)
    tpm_certificates = models.JSONField(default=list, null=True)
    local_switches = models.JSONField(default=list)
    vlan_switches = models.JSONField(default=list)
    shared_folders = models.JSONField(default=list)
    migrates_at_shutdown = models.BooleanField(null=True)


class UnconnectedClone(Observed):
    """Stored like observed objects, so that it is part of the state."""

    original = models.CharField(max_length=255)
    role = models.CharField(max_length=255, blank=True)
    identity = models.CharField(max_length=64, blank=True)


class KeptTags(models.Model):
    """The tags of a machine whose cluster cannot store them. They stay while it is missing, because it may return.

    A replica has the UUID of its primary, so the cluster is part of the key. So is the id that the cluster reports,
    because a connection can be changed to lead to another one.
    """

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="+")
    reported_id = models.CharField(max_length=64, blank=True, default="")
    uuid = models.CharField(max_length=64)
    tags = models.JSONField(default=list)

    class Meta:
        constraints = (
            models.UniqueConstraint(fields=("cluster", "reported_id", "uuid"), name="one_row_of_tags_per_machine"),
        )

    def __str__(self) -> str:
        return self.uuid


class LastFailoverTest(models.Model):
    """The last test failover of a replica that was ended in the console. It outlives its operation."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="+")
    role = models.CharField(max_length=255)
    ended_at = models.DateTimeField()  # wall time
    result = models.CharField(max_length=20)  # as in `StopTestFailover`

    class Meta:
        constraints = (models.UniqueConstraint(fields=("cluster", "role"), name="one_last_test_per_replica"),)

    def __str__(self) -> str:
        return self.role

    @property
    def has_failed(self) -> bool:
        return self.result == "failed"


class AnswerFile(models.Model):
    """The answer file of a new Windows guest, until its password is forgotten and its medium is removed.

    The row outlives its cluster, so that the password is forgotten then too. All times are wall times.
    """

    key = models.CharField(max_length=32, unique=True)  # of `WindowsSetup`
    cluster = models.ForeignKey(Cluster, null=True, on_delete=models.SET_NULL, related_name="+")
    computer_name = models.CharField(max_length=15)
    created_at = models.DateTimeField()
    # Once the machine exists:
    role = models.CharField(max_length=255, blank=True)
    identity = models.CharField(max_length=64, blank=True)
    requested_by_name = models.CharField(max_length=255, blank=True)
    was_inserted = models.BooleanField(default=False)
    running_since = models.DateTimeField(null=True)
    missing_since = models.DateTimeField(null=True)

    def __str__(self) -> str:
        return self.computer_name


class ScreenTicket(models.Model):
    """The permission of a user to open the screen of a machine once. After that, it says who is looking at the screen.

    `digest` is that of the ticket with its session, cluster and role (`vms.screens.tickets`).
    """

    digest = models.CharField(max_length=64, unique=True)
    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="+")
    role = models.CharField(max_length=255)
    user = models.ForeignKey(settings.AUTH_USER_MODEL, on_delete=models.CASCADE, related_name="+")
    is_used = models.BooleanField(default=False)
    valid_until = models.DateTimeField()

    def __str__(self) -> str:
        return f"{self.user} {self.role}"
