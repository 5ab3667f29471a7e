from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("vms", "0022_start_needs"),
    ]

    operations = [
        migrations.AddField(
            model_name="hostoffer",
            name="vlan_switches",
            field=models.JSONField(default=list),
        ),
    ]
