"""A forecast stores what the restart of a drained node would lose, and whether its numbers are upper limits."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("clusters", "0067_verdicts")]

    operations = []
