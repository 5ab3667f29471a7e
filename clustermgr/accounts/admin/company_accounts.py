"""The tables of company sign-ins, for superusers. They are changed on the page Sign-in only."""

from typing import Any

from django.contrib import admin
from django.http import HttpRequest
from django.utils.translation import gettext_lazy as lazy

from clustermgr.accounts import models
from clusters.admin.names import call
from clusters.admin.readonly import SeenBySuperusers
from clusters.models import CompanyAccount, DirectoryGroup, Secret

call(CompanyAccount, lazy("company account"), lazy("company accounts"))
call(DirectoryGroup, lazy("mapped group"), lazy("mapped groups"))
call(models.Directory, lazy("directory"), lazy("directories"))
call(models.OpenIdProvider, lazy("OpenID provider"), lazy("OpenID providers"))
call(models.OpenIdRenewal, lazy("renewal of a sign-in"), lazy("renewals of sign-ins"))
call(models.OpenIdRevocation, lazy("refresh token to revoke"), lazy("refresh tokens to revoke"))
call(models.OpenIdLinkRequest, lazy("request to link accounts"), lazy("requests to link accounts"))
call(Secret, lazy("stored secret"), lazy("stored secrets"))


@admin.register(
    CompanyAccount,
    DirectoryGroup,
    models.Directory,
    models.OpenIdProvider,
    models.OpenIdRenewal,
    models.OpenIdRevocation,
    models.OpenIdLinkRequest,
)
class SignInTableAdmin(SeenBySuperusers):
    """Rows that are deleted only with their user or group."""

    is_internal = True

    def has_add_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        return False

    def has_change_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        return False

    def has_delete_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        """Never allow it for the row alone: without its company account, a user would become a local account."""
        page = request.resolver_match.url_name if request.resolver_match else None
        return (page or "").startswith(("auth_user_", "auth_group_")) and super().has_delete_permission(request, obj)


@admin.register(Secret)
class SecretAdmin(SignInTableAdmin):
    """Secrets, without their contents."""

    fields = ("name", "key_id")
