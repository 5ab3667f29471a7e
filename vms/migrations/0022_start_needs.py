from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("vms", "0021_host_parts"),
    ]

    operations = [
        migrations.AddField(
            model_name="virtualmachine",
            name="are_nodes_asked",
            field=models.BooleanField(default=False),
        ),
        migrations.AddField(
            model_name="virtualmachine",
            name="default_move",
            field=models.CharField(max_length=20, null=True),
        ),
        migrations.AddField(
            model_name="virtualmachine",
            name="other_folders",
            field=models.JSONField(default=list),
        ),
        migrations.AddField(
            model_name="virtualmachine",
            name="parent_disks",
            field=models.JSONField(default=list),
        ),
        migrations.AddField(
            model_name="virtualmachine",
            name="unmet_needs",
            field=models.JSONField(default=list),
        ),
    ]
