"""A virtual machine with dynamic memory has its startup memory."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("clusters", "0069_data_3b362ad8")]

    operations = []
