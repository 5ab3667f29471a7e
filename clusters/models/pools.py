"""Observed storage pools, with their disks and jobs."""

from django.db import models

from clusters.models.observed import Observed


def no_message() -> dict[str, str]:
    return {"code": ""}


class StoragePool(Observed):
    state = models.CharField(max_length=20)
    owner = models.CharField(max_length=255, blank=True)
    information = models.JSONField(default=dict)
    health = models.CharField(max_length=20, default="unknown")
    status = models.JSONField(default=list)
    size_mb = models.BigIntegerField(null=True)
    allocated_mb = models.BigIntegerField(null=True)
    is_read_only = models.BooleanField(default=False)
    faults = models.JSONField(default=list)
    unread = models.JSONField(default=no_message)
    drives_unread = models.JSONField(default=no_message)
    unread_since = models.DateTimeField(null=True)


class PoolVirtualDisk(Observed):
    pool = models.CharField(max_length=255, blank=True)
    disk = models.CharField(max_length=255, blank=True)
    resiliency = models.CharField(max_length=40)
    copies = models.BigIntegerField(null=True)
    redundancy = models.BigIntegerField(null=True)
    is_nested = models.BooleanField()
    fault_domain = models.CharField(max_length=20)
    health = models.CharField(max_length=20)
    status = models.JSONField(default=list)
    is_detached_on_purpose = models.BooleanField()
    size_mb = models.BigIntegerField(null=True)
    footprint_mb = models.BigIntegerField(null=True)
    outdated_on = models.JSONField(null=True)


class PhysicalDisk(Observed):
    pool = models.CharField(max_length=255, blank=True)
    node = models.CharField(max_length=255, blank=True)
    serial = models.TextField(blank=True)
    location = models.TextField(blank=True)
    media = models.CharField(max_length=20)
    usage = models.CharField(max_length=20)
    health = models.CharField(max_length=20)
    status = models.JSONField(default=list)
    size_mb = models.BigIntegerField(null=True)


class StorageJob(Observed):
    pool = models.CharField(max_length=255, blank=True)
    virtual_disk = models.CharField(max_length=255, blank=True)
    state = models.CharField(max_length=20)
    bytes_done = models.BigIntegerField(null=True)
    bytes_total = models.BigIntegerField(null=True)
