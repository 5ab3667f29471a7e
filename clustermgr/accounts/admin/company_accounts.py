"""The tables of company sign-ins, for superusers. They are changed on the page Sign-in only."""

from typing import Any

from django.contrib import admin
from django.http import HttpRequest
from django.utils.translation import gettext_lazy as lazy

from clustermgr.accounts import models
from clusters.admin.names import model_names
from clusters.admin.readonly import SeenBySuperusers
from clusters.models import CompanyAccount, DirectoryGroup, Secret

TEXTS = (
    model_names(CompanyAccount, lazy("SSO account"), lazy("SSO accounts")),
    model_names(DirectoryGroup, lazy("mapped group"), lazy("mapped groups")),
    model_names(models.Directory, lazy("directory"), lazy("directories")),
    model_names(models.OpenIdProvider, lazy("OpenID provider"), lazy("OpenID providers")),
    model_names(models.OpenIdRenewal, lazy("renewal of a sign-in"), lazy("renewals of sign-ins")),
    model_names(
        models.OpenIdRevocation,
        lazy("refresh token to revoke"),
        lazy("refresh tokens to revoke"),
        except_fields=["created_at"],
    ),
    model_names(models.OpenIdLinkRequest, lazy("request to link accounts"), lazy("requests to link accounts")),
    model_names(Secret, lazy("stored secret"), lazy("stored secrets"), except_fields=["key_id"]),
)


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

    def has_add_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        return False

    def has_change_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        return False

    def has_delete_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        """Never allow it for the row alone: without its company account, a user would become a local account."""
        page = request.resolver_match.url_name if request.resolver_match else None
        return (page or "").startswith("auth_group_") and super().has_delete_permission(request, obj)


@admin.register(Secret)
class SecretAdmin(SignInTableAdmin):
    """Secrets, without their contents."""

    fields = ("name", "key_id")
