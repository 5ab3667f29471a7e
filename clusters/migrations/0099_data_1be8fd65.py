from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [
        ("clusters", "0098_processors_and_groups"),
    ]

    operations = []
