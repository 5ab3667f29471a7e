from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("vms", "0023_vlan_switches"),
    ]

    operations = [
        migrations.AddField(
            model_name="hostoffer",
            name="migrates_at_shutdown",
            field=models.BooleanField(null=True),
        ),
    ]
