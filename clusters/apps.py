"""The clusters app; it knows nothing of virtual machines, which register themselves from `vms`."""

from typing import Any

from django.apps import AppConfig
from django.conf import settings
from django.contrib.auth import get_user_model
from django.contrib.auth.signals import user_logged_in, user_logged_out
from django.db.models.signals import m2m_changed, post_delete, post_save, pre_delete
from django.utils.translation import gettext_lazy as _

from clusters.domain.audit.events import AuditEvent


class ClustersConfig(AppConfig):
    """The app in Django."""

    name = "clusters"
    verbose_name = _("Failover clusters")

    def ready(self) -> None:
        """Register how each kind of item is stored, and load the modules that add texts and tabs."""
        from clustermgr.accounts.services.factors import stored as stored_factors
        from clustermgr.accounts.services.openid import provider_secrets
        from clustermgr.history.presenters.comparison import around  # noqa: F401 (words, tabs)
        from clustermgr.walls.services import planned_work
        from clusters import models
        from clusters.access import company_accounts, session_keys, sessions, signin
        from clusters.audit import signals as audit_signals
        from clusters.domain import affinity, items, protections, storage_pools, unclustered_disks
        from clusters.ledger import identities, mapping
        from clusters.operations import approvals, replaced_roles
        from clusters.presenters.details import places, roles  # noqa: F401 (words, tabs)
        from clusters.presenters.operations import details  # noqa: F401 (words, tabs)
        from clusters.presenters.words import catalogue, role_actions  # noqa: F401 (words, tabs)

        approvals.requested.connect(_report_request)
        identities.role_replaced.connect(replaced_roles.end_references)
        user_logged_in.connect(signin.remember_password_entry)
        user_logged_in.connect(sessions.remember_sign_in)
        user_logged_in.connect(session_keys.remember_rights)
        post_delete.connect(stored_factors.delete_secret, sender="mfa.Authenticator")
        post_delete.connect(company_accounts.apply_remaining_mappings, sender=models.DirectoryGroup)
        pre_delete.connect(provider_secrets.give_up_with_account, sender=models.CompanyAccount)
        user_logged_out.connect(sessions.close_pages_on_sign_out)
        for changed in (post_save, post_delete):
            changed.connect(sessions.close_pages_on_account_change, sender=settings.AUTH_USER_MODEL)
            changed.connect(sessions.check_pages_on_group_change, sender=models.GroupGrant)
            changed.connect(sessions.check_pages_on_group_change, sender=models.LimitedPermission)
            changed.connect(planned_work.show_change, sender=models.Silence)
        m2m_changed.connect(sessions.check_pages_on_group_change, sender=get_user_model().groups.through)
        audit_signals.connect()
        post_save.connect(_report_entry, sender=models.AuditEntry)
        mapping.register(items.ClusterInfo, models.ClusterInfo, volatile=("updating",))
        mapping.register(items.Node, models.Node, volatile=("memory_used_mb",))
        mapping.register(items.Network, models.Network)
        mapping.register(items.Interface, models.Interface)
        mapping.register(items.Disk, models.Disk)
        mapping.register(unclustered_disks.UnclusteredDisk, models.UnclusteredDisk)
        mapping.register(storage_pools.StoragePool, models.StoragePool)
        mapping.register(items.VolumeAccess, models.VolumeAccess)
        mapping.register(items.Witness, models.Witness)
        mapping.register(items.Role, models.Role, volatile=("progress",))
        mapping.register(items.Resource, models.Resource)
        mapping.register(items.GroupSet, models.GroupSet)
        mapping.register(affinity.AffinityRule, models.AffinityRule)
        mapping.register(protections.Protection, models.Protection, has_history=False)
        mapping.register(items.ActiveFault, models.ActiveFault)
        mapping.register(items.Limits, models.Limits, volatile=("refuses",), has_history=False)


def _report_request(approval: Any, **also: object) -> None:
    from clustermgr.approvals.services import notices  # late, because the modules for alerts are slow to load

    notices.report_request(approval)


def _report_entry(instance: Any, created: bool, raw: bool, **also: object) -> None:
    is_broken = instance.event in (AuditEvent.SEAL_BROKEN, AuditEvent.CHAIN_BROKEN)
    is_receiver = instance.event == AuditEvent.SETTING_CHANGED and instance.details.get("object") == "audit receiver"
    if created and not raw and (is_broken or is_receiver):
        from clustermgr.alerts.services import audit_alarms

        audit_alarms.report(instance)
