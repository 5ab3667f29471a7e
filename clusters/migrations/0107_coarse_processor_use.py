"""Marks the stored processor use of Windows clusters as coarse, so that it never proves that a machine is idle.

Earlier versions stored a machine's share of its host as the share of its own processors. The figures stay as they are.
The column has no default in the database, so a process of an earlier version cannot add unmarked readings.
"""

from struct import Struct

from django.db import migrations, models

USE = Struct("<BI")
NO_CPU = 0xFF
SUMMARY = Struct("<BIIBB")  # the fourth value is the number of quarters with a processor figure


def mark_windows_readings(apps, schema_editor):
    samples = apps.get_model("clusters", "Sample").objects.using(schema_editor.connection.alias)
    for pk in list(samples.filter(cluster__backend="windows").values_list("pk", flat=True)):
        body, summary = samples.values_list("body", "summary").get(pk=pk)
        if summary:
            coarse = bytes(values[3] for values in SUMMARY.iter_unpack(summary))
        else:
            coarse = bytes(cpu != NO_CPU for cpu, _memory in USE.iter_unpack(body))
        samples.filter(pk=pk).update(coarse=coarse)


class Migration(migrations.Migration):
    dependencies = [
        ("clusters", "0106_name_the_access_role"),
    ]

    operations = [
        migrations.AddField(model_name="sample", name="coarse", field=models.BinaryField(default=b"")),
        migrations.RunPython(mark_windows_readings, migrations.RunPython.noop),
    ]
