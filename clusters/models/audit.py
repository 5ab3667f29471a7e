"""The audit log, the ends of its chain of seals, and where it is sent."""

from django.db import models


class AuditEntry(models.Model):
    """One event. Names are stored as text, so that the entry stays the same when their objects are deleted."""

    key = models.CharField(max_length=32, unique=True)  # random and signed, so that an entry cannot be stored twice
    at = models.DateTimeField()
    event = models.CharField(max_length=40)
    person = models.CharField(max_length=255, blank=True)
    way = models.CharField(max_length=20)
    token = models.CharField(max_length=100, blank=True)  # its name
    address = models.CharField(max_length=64, blank=True)
    cluster = models.CharField(max_length=255, blank=True)
    subject = models.CharField(max_length=255, blank=True)
    details = models.JSONField(default=dict)
    signature = models.CharField(max_length=80)  # of the fields above, by the process that stored the entry
    # The place in the chain. Not the id, because PostgreSQL skips ids and commits them in any order.
    number = models.BigIntegerField(null=True, unique=True)
    sealed_at = models.DateTimeField(null=True)
    seal = models.CharField(max_length=80, blank=True)

    class Meta:
        # The page lists by id, because it also shows entries without a seal. The API lists by number.
        indexes = [
            models.Index(fields=[name, order], name=f"audit_by_{name}_{order}")
            for name in ("event", "person", "cluster")
            for order in ("id", "number")
        ]

    def __str__(self) -> str:
        return f"{self.event} {self.subject}"


class AuditChain(models.Model):
    """Both ends of the chain, each with its own proof, and the result of the last check. There is one row."""

    deleted_number = models.BigIntegerField(default=0)  # the last entry that was deleted because of its age
    deleted_seal = models.CharField(max_length=80, blank=True)
    deleted_proof = models.CharField(max_length=80, blank=True)
    last_number = models.BigIntegerField(default=0)
    last_seal = models.CharField(max_length=80, blank=True)
    last_proof = models.CharField(max_length=80, blank=True)
    check_begun_at = models.DateTimeField(null=True)  # None: a check is due
    checked_at = models.DateTimeField(null=True)
    checked_number = models.BigIntegerField(default=0)
    findings = models.JSONField(default=list)  # each as kind, first number, last number

    def __str__(self) -> str:
        return f"{self.last_number}:{self.last_seal}"


class RefusalCount(models.Model):
    """The refusals of one source in one hour. Above a limit, they are only counted."""

    hour = models.DateTimeField()
    source = models.CharField(max_length=200)
    count = models.PositiveIntegerField(default=0)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["hour", "source"], name="one_count_per_source_and_hour")]

    def __str__(self) -> str:
        return f"{self.source}: {self.count}"


class AuditReceiver(models.Model):
    """A server that receives each sealed entry, and how far it has received them."""

    name = models.CharField(max_length=80, unique=True)
    format = models.CharField(max_length=20)  # a value of `clustermgr.auditlog.domain.formats.Format`
    host = models.CharField(max_length=255)
    port = models.PositiveIntegerField()
    path = models.CharField(max_length=500, blank=True)  # only for HTTPS
    authority = models.TextField(blank=True)  # certificates as PEM; empty: those that the system trusts
    position = models.BigIntegerField(default=0)  # the number of the last delivered entry
    previous_position = models.BigIntegerField(default=0)  # before the last delivery
    delivered_at = models.DateTimeField(null=True)
    seal_sent_at = models.DateTimeField(null=True)
    due_at = models.DateTimeField(null=True)  # no attempt before this time
    sender = models.CharField(max_length=32, blank=True)  # the attempt in progress, until `due_at`
    failing_since = models.DateTimeField(null=True)
    failure = models.CharField(
        max_length=20, blank=True
    )  # a value of `clustermgr.auditlog.services.connections.Failure`
    failure_detail = models.CharField(max_length=200, blank=True)

    class Meta:
        ordering = ["name"]

    def __str__(self) -> str:
        return self.name
