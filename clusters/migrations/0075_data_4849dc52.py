"""An action test says whether its creation is unfinished."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [("clusters", "0074_data_6dd7cf9c")]

    operations = []
