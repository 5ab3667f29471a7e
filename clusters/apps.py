"""The clusters app; it knows nothing of virtual machines, which register themselves from `vms`."""

from django.conf import settings
from django.contrib.auth import get_user_model
from django.contrib.auth.signals import user_logged_in, user_logged_out
from django.db.models.signals import m2m_changed, post_delete, post_save
from django.urls import register_converter
from django.utils.translation import gettext_lazy as _

from clusters import extending


class ClustersConfig(extending.App):
    """The app in Django."""

    name = "clusters"
    verbose_name = _("Failover clusters")

    def ready(self) -> None:
        """Register how each kind of item is stored, and load the modules that add texts and tabs."""
        from clusters import models
        from clusters.access import company_accounts, session_keys, sessions, signin
        from clusters.audit import signals as audit_signals
        from clusters.domain import affinity, items, protections, storage_pools, unclustered_disks
        from clusters.ledger import identities, mapping
        from clusters.operations import replaced_roles
        from clusters.presenters.details import places, roles  # noqa: F401 (words, tabs)
        from clusters.presenters.operations import details  # noqa: F401 (words, tabs)
        from clusters.views.key_converter import KeyConverter

        super().ready()
        register_converter(KeyConverter, "key")
        identities.role_replaced.connect(replaced_roles.end_references)
        user_logged_in.connect(signin.remember_password_entry)
        user_logged_in.connect(sessions.remember_sign_in)
        user_logged_in.connect(session_keys.remember_rights)
        post_delete.connect(company_accounts.apply_remaining_mappings, sender=models.DirectoryGroup)
        user_logged_out.connect(sessions.close_pages_on_sign_out)
        for changed in (post_save, post_delete):
            changed.connect(sessions.close_pages_on_account_change, sender=settings.AUTH_USER_MODEL)
            changed.connect(sessions.check_pages_on_group_change, sender=models.GroupGrant)
            changed.connect(sessions.check_pages_on_group_change, sender=models.LimitedPermission)
        m2m_changed.connect(sessions.check_pages_on_group_change, sender=get_user_model().groups.through)
        audit_signals.connect()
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
