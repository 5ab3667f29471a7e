"""Observed roles, their resources, the sets that define their start order, and affinity rules."""

from django.db import models

from clusters.models.observed import Observed


class Role(Observed):
    type = models.CharField(max_length=40)
    state = models.CharField(max_length=20)
    status = models.CharField(max_length=40)
    severity = models.SmallIntegerField(db_column="badness")
    progress = models.SmallIntegerField(null=True)
    owner = models.CharField(max_length=255, blank=True)
    target = models.CharField(max_length=255, blank=True)
    home = models.CharField(max_length=255, blank=True)
    priority = models.IntegerField()
    preferred_owners = models.JSONField(default=list)
    failover_threshold = models.BigIntegerField(null=True)  # Windows uses unsigned 32-bit numbers
    failover_period_h = models.IntegerField()
    retry_period_s = models.IntegerField(null=True)
    failovers = models.JSONField(default=list)
    failback = models.BooleanField()
    failback_from_h = models.SmallIntegerField(null=True)
    failback_to_h = models.SmallIntegerField(null=True)
    anti_affinity = models.JSONField(default=list)
    apart_always = models.JSONField(default=list)
    memory_mb = models.IntegerField(null=True)
    persistent_online = models.BooleanField()
    placement_reasons = models.JSONField(default=list, db_column="because")
    failing = models.JSONField(default=list)
    failed_nodes = models.JSONField(default=list, db_column="unfit")
    information = models.JSONField(default=dict)
    drift = models.JSONField(default=list)
    tags = models.JSONField(default=list)
    shares = models.JSONField(default=list)
    replication_mode = models.CharField(max_length=20, blank=True, default="")
    replication_health = models.CharField(max_length=20, blank=True, default="")
    replication = models.JSONField(null=True)
    ip_addresses = models.JSONField(default=list)
    machines = models.JSONField(default=list)
    is_storage = models.BooleanField(default=False)
    backup = models.CharField(max_length=20, blank=True, default="")


class Resource(Observed):
    role = models.CharField(max_length=255, blank=True)
    type = models.CharField(max_length=64, blank=True)
    state = models.CharField(max_length=20)
    owner = models.CharField(max_length=255, blank=True, default="")
    depends_on = models.JSONField(default=list)
    depends_on_any = models.JSONField(default=list)
    setting = models.CharField(max_length=255, blank=True, default="")
    separate_monitor = models.BooleanField(default=False)
    possible_owners = models.JSONField(null=True)
    restart_action = models.SmallIntegerField()
    restart_threshold = models.BigIntegerField()
    restart_period_s = models.IntegerField()
    restart_delay_ms = models.IntegerField()
    retry_period_s = models.IntegerField(null=True)
    pending_timeout_s = models.IntegerField()
    looks_alive_ms = models.IntegerField()
    is_alive_ms = models.IntegerField()
    restarts = models.JSONField(default=list)
    locked = models.BooleanField()
    information = models.JSONField(default=dict)
    failing = models.JSONField(default=list)


class GroupSet(Observed):
    members = models.JSONField(default=list)
    providers = models.JSONField(default=list)
    trigger = models.CharField(max_length=20)
    startup_delay_s = models.IntegerField()
    startup_count = models.BigIntegerField(null=True)


class AffinityRule(Observed):
    rule_type = models.CharField(max_length=20)
    strength = models.CharField(max_length=20)
    members = models.JSONField(default=list)
