from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("clusters", "0111_shutdown_order_data_1a0fd0ec"),
    ]

    operations = [
        migrations.AddField(
            model_name="operation",
            name="accepted_limits",
            field=models.JSONField(null=True),
        ),
    ]
