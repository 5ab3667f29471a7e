from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [
        ("clusters", "0110_gaps_of_earlier_failures_data_f16de052"),
    ]

    operations = []
