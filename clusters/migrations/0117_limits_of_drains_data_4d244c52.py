from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [
        ("clusters", "0116_limits_in_commands_data_39fd96e6"),
    ]

    operations = []
