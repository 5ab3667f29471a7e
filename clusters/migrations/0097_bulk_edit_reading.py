from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("clusters", "0096_data_a8aa1163"),
    ]

    operations = [
        migrations.AddField(
            model_name="bulkedit",
            name="list_query",
            field=models.TextField(blank=True, default=""),
        ),
        migrations.AddField(
            model_name="bulkedit",
            name="notices",
            field=models.JSONField(default=list),
        ),
        migrations.AddField(
            model_name="bulkedit",
            name="selection",
            field=models.JSONField(default=list),
        ),
        migrations.AddField(
            model_name="bulkedit",
            name="unread",
            field=models.IntegerField(db_index=True, default=0),
        ),
    ]
