from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("clusters", "0114_limits_of_forecasts_data_41081c99"),
    ]

    operations = [
        migrations.AddField(
            model_name="bulkedit",
            name="accepted_limits",
            field=models.JSONField(null=True),
        ),
    ]
