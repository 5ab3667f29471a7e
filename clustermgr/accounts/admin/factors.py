"""The tables of the rule for second factors, for superusers.

allauth's pages for factors and mail addresses are removed. There, staff could remove a factor, or add one for others.
"""

from typing import Any

from allauth.account.admin import EmailAddress
from allauth.mfa.admin import Authenticator
from django.contrib import admin
from django.http import HttpRequest
from django.utils.translation import gettext_lazy as lazy

from clustermgr.accounts.models import FactorNotice, FactorRule
from clustermgr.auditlog.admin import AuditTableAdmin
from clusters.access import permissions
from clusters.admin.names import model_names

TEXTS = (
    model_names(FactorRule, lazy("rule for second factors"), lazy("rules for second factors")),
    model_names(FactorNotice, lazy("request to set up a second factor"), lazy("requests to set up a second factor")),
)

admin.site.register(FactorRule, AuditTableAdmin)


@admin.register(FactorNotice)
class FactorNoticeAdmin(AuditTableAdmin):
    """Deleting a row gives its user the full time again."""

    list_display = ("user", "since")

    def has_delete_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        return permissions.may_configure(request.user)


for model in (Authenticator, EmailAddress):
    if admin.site.is_registered(model):
        admin.site.unregister(model)
