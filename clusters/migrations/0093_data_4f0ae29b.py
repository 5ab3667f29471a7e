from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("clusters", "0092_stored_words"),
    ]

    operations = [
        migrations.AddField(
            model_name="node",
            name="host_memory_mb",
            field=models.IntegerField(default=0),
        ),
    ]
