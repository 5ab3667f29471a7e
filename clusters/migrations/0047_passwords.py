"""Passwords as credentials, and when one was refused."""

from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("clusters", "0046_claims_of_several_changes"),
    ]

    operations = [
        migrations.AddField(
            model_name="credential",
            name="refused_at",
            field=models.DateTimeField(blank=True, null=True),
        ),
        migrations.AlterField(
            model_name="credential",
            name="kind",
            field=models.CharField(
                choices=[("ssh-key", "SSH key"), ("password", "Password")], default="ssh-key", max_length=20
            ),
        ),
    ]
