"""A password has its refusals by node. `refused_at` without them still counts as a wrong password."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("clusters", "0071_first_steps"),
    ]

    operations = [
        migrations.AddField(
            model_name="credential",
            name="refusals",
            field=models.JSONField(blank=True, editable=False, null=True),
        ),
    ]
