import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('clusters', '0058_people'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='AcceptedLoss',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('key', models.CharField(max_length=300)),
                ('outcome', models.JSONField()),
                ('reason', models.CharField(blank=True, max_length=500)),
                ('accepted_by_name', models.CharField(max_length=255)),
                ('accepted_at', models.DateTimeField()),
            ],
        ),
        migrations.CreateModel(
            name='ChangeCount',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('seconds', models.IntegerField()),
                ('slot', models.BigIntegerField()),
                ('kind', models.CharField(max_length=20)),
                ('count', models.BigIntegerField()),
                ('weight', models.SmallIntegerField()),
                ('first_at', models.DateTimeField()),
                ('last_at', models.DateTimeField()),
                ('first_seq', models.BigIntegerField()),
                ('last_seq', models.BigIntegerField()),
            ],
        ),
        migrations.CreateModel(
            name='Copy',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('original_name', models.CharField(blank=True, max_length=255)),
                ('taken_at', models.DateTimeField()),
                ('names_replaced', models.BooleanField(default=False)),
                ('numbers', models.JSONField(blank=True, default=dict)),
                ('file_name', models.CharField(blank=True, max_length=255)),
                ('setup', models.TextField()),
            ],
        ),
        migrations.CreateModel(
            name='DrillRun',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('is_nightly', models.BooleanField(default=False)),
                ('requested_by_name', models.CharField(blank=True, max_length=255)),
                ('requested_at', models.DateTimeField()),
                ('process', models.CharField(blank=True, max_length=100)),
                ('seen_at', models.DateTimeField(null=True)),
                ('attempts', models.PositiveSmallIntegerField(default=0)),
                ('progress', models.PositiveSmallIntegerField(default=0)),
                ('ended_at', models.DateTimeField(null=True)),
                ('report', models.JSONField(null=True)),
                ('error', models.JSONField(default=dict)),
                ('earlier', models.JSONField(default=list)),
                ('earlier_at', models.DateTimeField(null=True)),
            ],
            options={
                'ordering': ['-id'],
            },
        ),
        migrations.CreateModel(
            name='NightlyDrill',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('hour', models.PositiveSmallIntegerField()),
                ('last_night', models.DateField()),
            ],
        ),
        migrations.CreateModel(
            name='Outage',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=255)),
                ('error', models.JSONField(blank=True, default=dict)),
                ('failing_since', models.DateTimeField()),
                ('began_at', models.DateTimeField()),
                ('ended_at', models.DateTimeField(null=True)),
            ],
        ),
        migrations.CreateModel(
            name='Recording',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('recorded_on_name', models.CharField(max_length=255)),
                ('name', models.CharField(blank=True, max_length=100)),
                ('started_by_name', models.CharField(max_length=255)),
                ('started_at', models.DateTimeField()),
                ('stopped_at', models.DateTimeField(null=True)),
                ('began', models.DateTimeField()),
                ('duration_ms', models.BigIntegerField(default=0)),
                ('time_zone', models.CharField(max_length=64)),
                ('after_operation', models.BigIntegerField()),
                ('first_seq', models.BigIntegerField()),
                ('last_seq', models.BigIntegerField(default=0)),
                ('first_state', models.BinaryField()),
                ('numbers', models.JSONField(default=dict)),
                ('has_random_events', models.BooleanField(default=False)),
                ('steps', models.JSONField(default=list)),
                ('scenario', models.TextField(blank=True)),
                ('evaluation', models.JSONField(null=True)),
                ('repetition', models.JSONField(null=True)),
                ('repeated_at', models.DateTimeField(null=True)),
                ('job', models.CharField(blank=True, choices=[('evaluate', 'evaluate'), ('repeat', 'repeat')], max_length=20)),
                ('job_seen_at', models.DateTimeField(null=True)),
                ('has_job_failed', models.BooleanField(default=False)),
            ],
            options={
                'ordering': ['-id'],
            },
        ),
        migrations.CreateModel(
            name='StoredState',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('seq', models.BigIntegerField()),
                ('earliest', models.DateTimeField()),
                ('layout', models.CharField(max_length=16)),
                ('body', models.BinaryField()),
            ],
        ),
        migrations.AddField(
            model_name='ledger',
            name='history_seq',
            field=models.BigIntegerField(db_default=0, default=0),
        ),
        migrations.AddField(
            model_name='ledger',
            name='history_since',
            field=models.DateTimeField(null=True),
        ),
        migrations.AddIndex(
            model_name='change',
            index=models.Index(fields=['cluster', 'at'], name='change_by_time'),
        ),
        migrations.AddIndex(
            model_name='operation',
            index=models.Index(fields=['cluster', 'submitted_at'], name='operation_by_time'),
        ),
        migrations.AddField(
            model_name='acceptedloss',
            name='cluster',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='accepted_losses', to='clusters.cluster'),
        ),
        migrations.AddField(
            model_name='changecount',
            name='cluster',
            field=models.ForeignKey(db_index=False, on_delete=django.db.models.deletion.CASCADE, related_name='change_counts', to='clusters.cluster'),
        ),
        migrations.AddField(
            model_name='copy',
            name='cluster',
            field=models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='copy', to='clusters.cluster'),
        ),
        migrations.AddField(
            model_name='copy',
            name='original',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='copies', to='clusters.cluster'),
        ),
        migrations.AddField(
            model_name='drillrun',
            name='cluster',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='drill_runs', to='clusters.cluster'),
        ),
        migrations.AddField(
            model_name='nightlydrill',
            name='cluster',
            field=models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='nightly_drill', to='clusters.cluster'),
        ),
        migrations.AddField(
            model_name='outage',
            name='cluster',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='clusters.cluster'),
        ),
        migrations.AddField(
            model_name='recording',
            name='cluster',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='recordings', to='clusters.cluster'),
        ),
        migrations.AddField(
            model_name='recording',
            name='recorded_on',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='clusters.cluster'),
        ),
        migrations.AddField(
            model_name='storedstate',
            name='cluster',
            field=models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='+', to='clusters.cluster'),
        ),
        migrations.AddConstraint(
            model_name='acceptedloss',
            constraint=models.UniqueConstraint(fields=('cluster', 'key'), name='one_accepted_loss'),
        ),
        migrations.AddConstraint(
            model_name='changecount',
            constraint=models.UniqueConstraint(fields=('cluster', 'seconds', 'slot', 'kind'), name='one_count_per_period'),
        ),
        migrations.AddConstraint(
            model_name='drillrun',
            constraint=models.UniqueConstraint(condition=models.Q(('ended_at__isnull', True)), fields=('cluster',), name='one_open_drill_run'),
        ),
        migrations.AddIndex(
            model_name='outage',
            index=models.Index(fields=['cluster', 'ended_at'], name='outage_by_end'),
        ),
        migrations.AddConstraint(
            model_name='recording',
            constraint=models.UniqueConstraint(condition=models.Q(('stopped_at', None)), fields=('recorded_on',), name='one_open_recording'),
        ),
        migrations.AddIndex(
            model_name='storedstate',
            index=models.Index(fields=['cluster', 'layout', 'seq', 'earliest'], name='stored_state_by_time'),
        ),
        migrations.AddConstraint(
            model_name='storedstate',
            constraint=models.UniqueConstraint(fields=('cluster', 'layout', 'seq'), name='one_stored_state_per_seq'),
        ),
    ]
