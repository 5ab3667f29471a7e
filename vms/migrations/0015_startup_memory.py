from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('vms', '0014_shared_folders'),
    ]

    operations = [
        migrations.AddField(
            model_name='virtualmachine',
            name='startup_mb',
            field=models.IntegerField(default=0),
        ),
    ]
