"""A patching run stores whether it is held, and when it was last active."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("clusters", "0060_processes")]

    operations = []
