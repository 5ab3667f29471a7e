from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [
        ("clusters", "0113_retentions"),
    ]

    operations = []
