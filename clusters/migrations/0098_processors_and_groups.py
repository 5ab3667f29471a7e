from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("clusters", "0097_bulk_edit_reading"),
    ]

    operations = [
        migrations.AddField(
            model_name="node",
            name="processor",
            field=models.CharField(blank=True, default="", max_length=255, null=True),
        ),
        migrations.AddField(
            model_name="role",
            name="is_storage",
            field=models.BooleanField(default=False),
        ),
        migrations.AddField(
            model_name="role",
            name="machines",
            field=models.JSONField(default=list),
        ),
    ]
