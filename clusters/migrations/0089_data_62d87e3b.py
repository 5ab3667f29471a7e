"""Marks new fields of what is stored as JSON: stops of nodes, missed windows, and clones that were never connected."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("clusters", "0088_releases_of_tokens_and_rights")]
