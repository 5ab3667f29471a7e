from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("vms", "0013_ip_addresses"),
    ]

    operations = [
        migrations.AddField(
            model_name="hostoffer",
            name="shared_folders",
            field=models.JSONField(default=list),
        ),
    ]
