from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("vms", "0020_unconnected_clones"),
    ]

    operations = [
        migrations.AddField(
            model_name="virtualmachine",
            name="host_parts",
            field=models.JSONField(default=list, null=True),
        ),
    ]
