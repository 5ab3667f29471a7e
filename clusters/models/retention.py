"""The retentions that the console was last given."""

from django.db import models


class Retention(models.Model):
    """For how many days one kind of records is kept (see `clusters.ledger.retentions`)."""

    name = models.CharField(max_length=40, primary_key=True)  # of its setting
    days = models.PositiveIntegerField()

    def __str__(self) -> str:
        return f"{self.name}: {self.days}"
