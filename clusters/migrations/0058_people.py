import django.db.models.deletion
from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('auth', '0012_alter_user_first_name_max_length'),
        ('clusters', '0057_tokens_of_runs'),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.CreateModel(
            name='ApprovalRule',
            fields=[
                ('cluster', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, primary_key=True, related_name='approval_rule', serialize=False, to='clusters.cluster')),
                ('level', models.CharField(max_length=20)),
            ],
        ),
        migrations.CreateModel(
            name='AuditChain',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('deleted_number', models.BigIntegerField(default=0)),
                ('deleted_seal', models.CharField(blank=True, max_length=80)),
                ('deleted_proof', models.CharField(blank=True, max_length=80)),
                ('last_number', models.BigIntegerField(default=0)),
                ('last_seal', models.CharField(blank=True, max_length=80)),
                ('last_proof', models.CharField(blank=True, max_length=80)),
                ('check_begun_at', models.DateTimeField(null=True)),
                ('checked_at', models.DateTimeField(null=True)),
                ('checked_number', models.BigIntegerField(default=0)),
                ('findings', models.JSONField(default=list)),
            ],
        ),
        migrations.CreateModel(
            name='AuditReceiver',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=80, unique=True)),
                ('format', models.CharField(max_length=20)),
                ('host', models.CharField(max_length=255)),
                ('port', models.PositiveIntegerField()),
                ('path', models.CharField(blank=True, max_length=500)),
                ('authority', models.TextField(blank=True)),
                ('position', models.BigIntegerField(default=0)),
                ('previous_position', models.BigIntegerField(default=0)),
                ('delivered_at', models.DateTimeField(null=True)),
                ('seal_sent_at', models.DateTimeField(null=True)),
                ('due_at', models.DateTimeField(null=True)),
                ('sender', models.CharField(blank=True, max_length=32)),
                ('failing_since', models.DateTimeField(null=True)),
                ('failure', models.CharField(blank=True, max_length=20)),
                ('failure_detail', models.CharField(blank=True, max_length=200)),
            ],
            options={
                'ordering': ['name'],
            },
        ),
        migrations.CreateModel(
            name='Directory',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=60)),
                ('kind', models.CharField(default='active-directory', max_length=20)),
                ('servers', models.JSONField(default=list)),
                ('ca_certificate', models.TextField(blank=True)),
                ('search_account', models.CharField(max_length=500)),
                ('base', models.CharField(max_length=500)),
                ('group_base', models.CharField(blank=True, max_length=500)),
                ('outage_minutes', models.PositiveIntegerField(default=480)),
                ('claimed_at', models.DateTimeField(null=True)),
                ('checked_at', models.DateTimeField(null=True)),
                ('problem', models.CharField(blank=True, max_length=40)),
                ('problem_detail', models.CharField(blank=True, max_length=300)),
            ],
        ),
        migrations.CreateModel(
            name='FactorRule',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('required_for', models.CharField(max_length=20)),
            ],
        ),
        migrations.CreateModel(
            name='OpenIdProvider',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=60)),
                ('issuer', models.CharField(blank=True, max_length=300)),
                ('client_id', models.CharField(blank=True, max_length=300)),
                ('groups_claim', models.CharField(default='groups', max_length=200)),
                ('scopes', models.CharField(default='openid profile email offline_access', max_length=500)),
                ('parameters', models.CharField(blank=True, max_length=500)),
                ('is_enabled', models.BooleanField(default=False)),
            ],
        ),
        migrations.CreateModel(
            name='Secret',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=100, unique=True)),
                ('ciphertext', models.BinaryField()),
                ('key_id', models.CharField(max_length=16)),
            ],
        ),
        migrations.AddField(
            model_name='apitoken',
            name='created_by',
            field=models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL),
        ),
        migrations.CreateModel(
            name='AuditEntry',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('key', models.CharField(max_length=32, unique=True)),
                ('at', models.DateTimeField()),
                ('event', models.CharField(max_length=40)),
                ('person', models.CharField(blank=True, max_length=255)),
                ('way', models.CharField(max_length=20)),
                ('token', models.CharField(blank=True, max_length=100)),
                ('address', models.CharField(blank=True, max_length=64)),
                ('cluster', models.CharField(blank=True, max_length=255)),
                ('subject', models.CharField(blank=True, max_length=255)),
                ('details', models.JSONField(default=dict)),
                ('signature', models.CharField(max_length=80)),
                ('number', models.BigIntegerField(null=True, unique=True)),
                ('sealed_at', models.DateTimeField(null=True)),
                ('seal', models.CharField(blank=True, max_length=80)),
            ],
            options={
                'indexes': [models.Index(fields=['event', 'id'], name='audit_by_event_id'), models.Index(fields=['event', 'number'], name='audit_by_event_number'), models.Index(fields=['person', 'id'], name='audit_by_person_id'), models.Index(fields=['person', 'number'], name='audit_by_person_number'), models.Index(fields=['cluster', 'id'], name='audit_by_cluster_id'), models.Index(fields=['cluster', 'number'], name='audit_by_cluster_number')],
            },
        ),
        migrations.CreateModel(
            name='CompanyAccount',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('source', models.CharField(max_length=60)),
                ('identifier', models.CharField(max_length=255)),
                ('checked_at', models.DateTimeField()),
                ('removed_at', models.DateTimeField(null=True)),
                ('disabled_by_removal', models.BooleanField(default=False)),
                ('source_groups', models.JSONField(default=list)),
                ('given_groups', models.JSONField(default=list)),
                ('given_flags', models.JSONField(default=list)),
                ('user', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='company_account', to=settings.AUTH_USER_MODEL)),
            ],
        ),
        migrations.CreateModel(
            name='DirectoryGroup',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('source', models.CharField(max_length=60)),
                ('identifier', models.CharField(max_length=500)),
                ('makes_superuser', models.BooleanField(default=False)),
                ('group', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='directory_groups', to='auth.group')),
            ],
        ),
        migrations.CreateModel(
            name='FactorNotice',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('since', models.DateTimeField()),
                ('user', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='factor_notice', to=settings.AUTH_USER_MODEL)),
            ],
        ),
        migrations.CreateModel(
            name='LimitedPermission',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('limit_kind', models.CharField(choices=[('tag', 'Machines with a tag'), ('machine', 'One machine'), ('node', 'One node and its roles'), ('cluster', 'The whole cluster')], max_length=20)),
                ('limit_value', models.CharField(blank=True, max_length=255)),
                ('action_set', models.CharField(choices=[('use', 'Use machines'), ('operate-machines', 'Operate machines'), ('operate', 'Operate'), ('chosen', 'Chosen actions')], max_length=20)),
                ('actions', models.JSONField(blank=True, default=list)),
                ('expires_at', models.DateTimeField(blank=True, null=True)),
                ('cluster', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='limited_permissions', to='clusters.cluster')),
                ('group', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='limited_permissions', to='auth.group')),
                ('user', models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.CASCADE, related_name='limited_permissions', to=settings.AUTH_USER_MODEL)),
            ],
        ),
        migrations.CreateModel(
            name='OpenIdLinkRequest',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('subject', models.CharField(max_length=255)),
                ('name', models.CharField(max_length=150)),
                ('email', models.CharField(max_length=254)),
                ('is_email_verified', models.BooleanField()),
                ('requested_at', models.DateTimeField()),
                ('is_separate', models.BooleanField(default=False)),
                ('provider', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='link_requests', to='clusters.openidprovider')),
            ],
        ),
        migrations.CreateModel(
            name='OpenIdRenewal',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('tried_at', models.DateTimeField(null=True)),
                ('problem', models.CharField(blank=True, max_length=40)),
                ('account', models.OneToOneField(on_delete=django.db.models.deletion.CASCADE, related_name='openid_renewal', to='clusters.companyaccount')),
                ('provider', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='renewals', to='clusters.openidprovider')),
            ],
        ),
        migrations.CreateModel(
            name='Protection',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('name', models.CharField(max_length=255)),
                ('seq', models.BigIntegerField()),
                ('gone', models.BooleanField(default=False)),
                ('source', models.CharField(default='engine', max_length=255)),
                ('key', models.CharField(max_length=300)),
                ('set_by', models.CharField(max_length=150)),
                ('set_at', models.DateTimeField(null=True)),
                ('reason', models.CharField(blank=True, max_length=500)),
                ('cluster', models.ForeignKey(on_delete=django.db.models.deletion.CASCADE, related_name='%(class)ss', to='clusters.cluster')),
            ],
            options={
                'abstract': False,
            },
        ),
        migrations.CreateModel(
            name='RefusalCount',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('hour', models.DateTimeField()),
                ('source', models.CharField(max_length=200)),
                ('count', models.PositiveIntegerField(default=0)),
            ],
            options={
                'constraints': [models.UniqueConstraint(fields=('hour', 'source'), name='one_count_per_source_and_hour')],
            },
        ),
        migrations.CreateModel(
            name='Approval',
            fields=[
                ('id', models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name='ID')),
                ('key', models.CharField(max_length=40, unique=True)),
                ('cluster_name', models.CharField(max_length=255)),
                ('topic', models.CharField(max_length=20)),
                ('content', models.JSONField()),
                ('digest', models.CharField(max_length=64)),
                ('risk', models.PositiveSmallIntegerField()),
                ('names', models.JSONField(default=list)),
                ('effects', models.JSONField(default=list)),
                ('reason', models.CharField(blank=True, max_length=500)),
                ('requested_by_name', models.CharField(max_length=255)),
                ('token_name', models.CharField(blank=True, max_length=100)),
                ('requested_at', models.DateTimeField()),
                ('outcome', models.CharField(default='waiting', max_length=20)),
                ('decided_by_name', models.CharField(blank=True, max_length=255)),
                ('decided_at', models.DateTimeField(null=True)),
                ('answer', models.CharField(blank=True, max_length=500)),
                ('result', models.JSONField(default=dict)),
                ('is_seen', models.BooleanField(default=False)),
                ('cluster', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='approvals', to='clusters.cluster')),
                ('requested_by', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to=settings.AUTH_USER_MODEL)),
                ('token', models.ForeignKey(null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='+', to='clusters.apitoken')),
            ],
            options={
                'ordering': ['-id'],
                'indexes': [models.Index(fields=['outcome', 'requested_at'], name='approval_waiting'), models.Index(fields=['requested_by', 'is_seen'], name='approval_unseen')],
            },
        ),
        migrations.AddConstraint(
            model_name='companyaccount',
            constraint=models.UniqueConstraint(fields=('source', 'identifier'), name='one_account_per_identity'),
        ),
        migrations.AddConstraint(
            model_name='directorygroup',
            constraint=models.UniqueConstraint(fields=('source', 'identifier', 'group'), name='one_mapping_per_pair'),
        ),
        migrations.AddConstraint(
            model_name='limitedpermission',
            constraint=models.CheckConstraint(condition=models.Q(models.Q(('group__isnull', False), ('user', None)), models.Q(('group', None), ('user__isnull', False)), _connector='OR'), name='limited_permission_of_user_or_group'),
        ),
        migrations.AddConstraint(
            model_name='limitedpermission',
            constraint=models.CheckConstraint(condition=models.Q(('cluster__isnull', False), models.Q(('limit_kind__in', ('machine', 'node')), _negated=True), _connector='OR'), name='limit_with_id_has_cluster'),
        ),
        migrations.AddConstraint(
            model_name='openidlinkrequest',
            constraint=models.UniqueConstraint(fields=('provider', 'subject'), name='one_link_request_per_identity'),
        ),
        migrations.AddIndex(
            model_name='protection',
            index=models.Index(fields=['cluster', 'seq'], name='protection_since'),
        ),
        migrations.AddConstraint(
            model_name='protection',
            constraint=models.UniqueConstraint(fields=('cluster', 'key'), name='one_protection_per_key'),
        ),
    ]
