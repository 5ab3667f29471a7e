from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('clusters', '0099_data_1be8fd65'),
    ]

    operations = [
        migrations.AddField(
            model_name='openidprovider',
            name='failing_since',
            field=models.DateTimeField(blank=True, null=True),
        ),
        migrations.AddField(
            model_name='openidprovider',
            name='problem',
            field=models.CharField(blank=True, max_length=40),
        ),
    ]
