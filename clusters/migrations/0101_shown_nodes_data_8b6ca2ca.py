from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [
        ("clusters", "0100_provider_faults"),
    ]

    operations = []
