"""Alerts: who receives them, rules, quiet hours, silences, and the messages with their delivery."""

from datetime import datetime

from django.db import models
from django.utils.translation import gettext_lazy as _

from clusters.models.cluster import Cluster, all_clusters
from clusters.models.incident import Incident


class AlertAddress(models.Model):
    """Somebody or something that receives alerts (see `clustermgr.alerts.services.channels`)."""

    class Level(models.IntegerChoices):
        WARNING = 2, _("Warning")
        CRITICAL = 3, _("Critical")

    name = models.CharField(max_length=80, unique=True)
    service = models.CharField(max_length=40)  # a key of `clustermgr.alerts.services.channels.SERVICES`
    shown = models.CharField(max_length=255, blank=True)  # the part of the address that pages may show
    ciphertext = models.BinaryField()  # the address itself, which may contain a key
    key_id = models.CharField(max_length=16)  # the encryption key
    least_level = models.PositiveSmallIntegerField(choices=Level.choices, default=Level.WARNING)
    all_clusters = models.BooleanField(default=True)  # otherwise only `clusters`, even if these were all removed
    clusters = models.ManyToManyField(Cluster, blank=True, related_name="alert_addresses")
    language = models.CharField(max_length=10, default="en")
    created_at = models.DateTimeField()
    tested_at = models.DateTimeField(null=True)
    test_s = models.FloatField(null=True)  # how long the last test took
    test_error = models.JSONField(default=dict, blank=True)  # a message; empty if the test was delivered

    class Meta:
        app_label = "clusters"
        ordering = ["name"]

    def __str__(self) -> str:
        return self.name

    def receives_since(self, cluster: Cluster) -> datetime:
        """Return from when on events are reported: none from before the address, or from the demo's first hour."""
        return max(self.created_at, cluster.demo_loaded_at or self.created_at)

    def receives(self, cluster: Cluster) -> bool:
        """Return whether the cluster is selected. "All clusters" leaves out copies, whose failures are rehearsed."""
        if self.all_clusters:
            return bool(all_clusters([cluster]))
        return cluster.pk in {chosen.pk for chosen in self.clusters.all()}


class AlertRule(models.Model):
    """What an administrator changed in a rule: for one cluster, or for all. Rules without a row keep their defaults."""

    rule = models.CharField(max_length=40)  # its code, such as "node-down"
    cluster = models.ForeignKey(Cluster, null=True, on_delete=models.CASCADE, related_name="alert_rules")
    # None: as for all clusters, or the default
    enabled = models.BooleanField(null=True, blank=True)
    threshold = models.PositiveSmallIntegerField(null=True, blank=True)
    only_after_min = models.PositiveSmallIntegerField(null=True, blank=True)

    class Meta:
        app_label = "clusters"
        constraints = [
            models.UniqueConstraint(fields=["rule", "cluster"], name="one_alert_rule_per_cluster"),
            # In a unique constraint, two rows without a cluster differ.
            models.UniqueConstraint(
                fields=["rule"], condition=models.Q(cluster=None), name="one_alert_rule_for_all_clusters"
            ),
        ]

    def __str__(self) -> str:
        return self.rule


class QuietHours(models.Model):
    """The hours in which only critical alerts are sent, or none. There is one row."""

    enabled = models.BooleanField(default=False)
    begins = models.TimeField()
    ends = models.TimeField()
    time_zone = models.CharField(max_length=64, default="UTC")
    critical_passes = models.BooleanField(default=True)

    class Meta:
        app_label = "clusters"

    def __str__(self) -> str:
        return f"{self.begins:%H:%M}–{self.ends:%H:%M}"

    @classmethod
    def enabled_hours(cls) -> QuietHours | None:
        """Return the quiet hours of the console, or None if there are none."""
        return cls.objects.filter(enabled=True).first()


class Silence(models.Model):
    """Planned maintenance of a cluster or of one of its nodes: its incidents are recorded, but send no alerts."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="silences")
    node = models.CharField(max_length=255, blank=True)  # its key; "" for the whole cluster
    begins_at = models.DateTimeField()  # wall time
    ends_at = models.DateTimeField()
    reason = models.CharField(max_length=120, blank=True)
    created_by_name = models.CharField(max_length=255)

    class Meta:
        app_label = "clusters"
        ordering = ["begins_at", "id"]
        indexes = [models.Index(fields=["ends_at"], name="silence_by_end")]

    def __str__(self) -> str:
        return f"{self.cluster}: {self.node}" if self.node else str(self.cluster)


class AlertMessage(models.Model):
    """A message to one address. It is stored before it is sent, and stays for the delivery log."""

    address = models.ForeignKey(AlertAddress, on_delete=models.CASCADE, related_name="messages")
    incident = models.ForeignKey(Incident, null=True, on_delete=models.CASCADE, related_name="alerts")
    stage = models.CharField(max_length=20, blank=True)  # of the incident: a value of `AlertStage`
    place = models.PositiveSmallIntegerField(default=1, null=True)  # the first, second … alert about the incident
    event = models.CharField(max_length=100, blank=True)  # instead, for a signed webhook: what the message reports
    level = models.PositiveSmallIntegerField(choices=AlertAddress.Level.choices)
    subject = models.CharField(max_length=255)
    text = models.TextField()
    html = models.TextField()
    created_at = models.DateTimeField()
    due_at = models.DateTimeField(null=True)  # of the next attempt; None if there will be none
    attempts = models.PositiveIntegerField(default=0)
    error = models.JSONField(default=dict, blank=True)  # the result of the last attempt, as a message
    failing_since = models.DateTimeField(null=True)
    sent_at = models.DateTimeField(null=True)
    sent_s = models.FloatField(null=True)  # how long the successful attempt took
    sender = models.CharField(max_length=64, blank=True)  # the process that is sending it now
    sender_until = models.DateTimeField(null=True)  # then another process may send it
    held = models.BooleanField(default=False)  # until the end of quiet hours
    # Sent as a part of this message, at the end of quiet hours
    summary = models.ForeignKey("self", null=True, on_delete=models.SET_NULL, related_name="parts")

    class Meta:
        app_label = "clusters"
        ordering = ["-id"]
        constraints = [
            # Two processes that notice the same incident cannot both report it.
            models.UniqueConstraint(fields=["address", "incident", "place"], name="one_alert_of_a_place"),
            models.UniqueConstraint(
                fields=["address", "event"], condition=~models.Q(event=""), name="one_alert_per_event"
            ),
        ]
        indexes = [
            models.Index(fields=["due_at"], name="alert_to_send"),
            models.Index(fields=["created_at"], name="alert_by_time"),
            models.Index(fields=["event"], name="alert_by_event"),
        ]

    def __str__(self) -> str:
        return self.subject

    @property
    def given_up(self) -> bool:
        """Return whether the console no longer tries to send it. A user can still repeat it."""
        return self.due_at is None and self.sent_at is None and self.summary_id is None
