from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('clusters', '0059_rehearsals'),
    ]

    operations = [
        migrations.CreateModel(
            name='Process',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=64, unique=True)),
                ('computer', models.CharField(max_length=255)),
                ('pid', models.BigIntegerField()),
                ('address', models.CharField(blank=True, max_length=300)),
                ('controls', models.BooleanField()),
                ('version', models.CharField(max_length=100)),
                ('stored_format', models.CharField(max_length=40)),
                ('started_at', models.DateTimeField()),
                ('seen_at', models.DateTimeField()),
            ],
        ),
        migrations.CreateModel(
            name='StaticFile',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=255, unique=True)),
                ('body', models.BinaryField()),
                ('used_at', models.DateTimeField()),
            ],
        ),
    ]
