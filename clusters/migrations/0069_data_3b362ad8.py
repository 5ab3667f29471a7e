"""What a node offers includes the folders in which it has mounted shared file systems."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("clusters", "0068_data_a86b0a0a")]

    operations = []
