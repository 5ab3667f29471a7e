from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('vms', '0001_squashed_0013'),
    ]

    operations = [
        migrations.AddField(
            model_name='hostoffer',
            name='shared_folders',
            field=models.JSONField(default=list),
        ),
    ]
