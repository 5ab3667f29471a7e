"""What follows a sign-in, a sign-out, and a change of an account or its permissions."""

from django.conf import settings
from django.contrib.auth import get_user_model
from django.contrib.auth.signals import user_logged_in, user_logged_out
from django.db.models.signals import m2m_changed, post_delete, post_save, pre_save

from clusters.access import company_accounts, session_keys, sessions, signin, tokens
from clusters.extending import on
from clusters.models import Cluster, DirectoryGroup, GroupGrant, LimitedPermission

RECEIVERS = (
    on(user_logged_in, signin.remember_password_entry),
    on(user_logged_in, sessions.remember_sign_in),
    on(user_logged_in, session_keys.remember_rights),
    on(user_logged_out, sessions.close_pages_on_sign_out),
    on(post_delete, company_accounts.apply_remaining_mappings, sender=DirectoryGroup),
    on(post_save, sessions.close_pages_on_account_change, sender=settings.AUTH_USER_MODEL),
    on(post_save, sessions.end_sessions_of_disabled_user, sender=settings.AUTH_USER_MODEL),
    on(pre_save, sessions.end_sessions_before_enabling, sender=settings.AUTH_USER_MODEL),
    on(post_delete, sessions.close_pages_on_account_change, sender=settings.AUTH_USER_MODEL),
    on(post_save, sessions.check_pages_on_group_change, sender=GroupGrant),
    on(post_delete, sessions.check_pages_on_group_change, sender=GroupGrant),
    on(post_save, sessions.check_pages_on_group_change, sender=LimitedPermission),
    on(post_delete, sessions.check_pages_on_group_change, sender=LimitedPermission),
    on(m2m_changed, sessions.check_pages_on_group_change, sender=get_user_model().groups.through),
    on(post_save, tokens.forget_reused_id, sender=Cluster),
)
