"""Observed nodes and networks."""

from django.db import models

from clusters.models.observed import Observed


class Node(Observed):
    state = models.CharField(max_length=20)
    paused = models.BooleanField()
    drain = models.CharField(max_length=20)
    drain_done = models.IntegerField()
    drain_total = models.IntegerField()
    until = models.DateTimeField(null=True)
    assigned_vote = models.IntegerField()
    current_vote = models.IntegerField()
    cpus = models.IntegerField(null=True)
    memory_mb = models.IntegerField(null=True)
    memory_used_mb = models.IntegerField(null=True)
    hardware = models.CharField(max_length=255, blank=True)
    site = models.CharField(max_length=255, blank=True)
    information = models.JSONField(default=dict)
    remarks = models.JSONField(default=list)
    host_memory_mb = models.IntegerField(default=0)
    processor = models.CharField(max_length=255, blank=True, default="", null=True)  # noqa: DJ001 (null: unknown)


class Network(Observed):
    state = models.CharField(max_length=20)
    use = models.CharField(max_length=20)
    subnet = models.CharField(max_length=64, blank=True)
    migration_rank = models.IntegerField()
    information = models.JSONField(default=dict)
    metric = models.IntegerField(default=0)
    automatic_metric = models.BooleanField(default=True)
    speed_mbit = models.IntegerField(default=0)


class Interface(Observed):
    node = models.CharField(max_length=255)
    network = models.CharField(max_length=255)
    state = models.CharField(max_length=20)
    address = models.CharField(max_length=64, blank=True)
    adapter = models.CharField(max_length=255, blank=True, default="")
