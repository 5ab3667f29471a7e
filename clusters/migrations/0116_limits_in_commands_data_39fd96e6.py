from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [
        ("clusters", "0115_limits_of_bulk_edits"),
    ]

    operations = []
