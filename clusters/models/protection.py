"""Delete protection of roles, disks and clusters."""

from django.db import models

from clusters.models.observed import Observed


class Protection(Observed):
    """Stored like observed objects, so that it is part of the state. Only `ledger.protections` writes these rows."""

    key = models.CharField(max_length=300)  # kind and id of the object
    set_by = models.CharField(max_length=150)
    set_at = models.DateTimeField(null=True)
    reason = models.CharField(max_length=500, blank=True)
