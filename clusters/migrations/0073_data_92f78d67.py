"""A drain says whether updates follow it."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("clusters", "0072_data_f4f5995b")]

    operations = []
