"""Tokens and programs, for superusers. The page Tokens creates them; secrets and their digests are never shown."""

from typing import Any

from django.contrib import admin
from django.db.models import QuerySet
from django.http import HttpRequest
from django.utils import timezone
from django.utils.translation import gettext_lazy as lazy

from clustermgr.accounts.presenters.tokens import scope_name
from clusters.access import tokens
from clusters.admin.names import model_names
from clusters.admin.readonly import ConsoleRecords, SeenBySuperusers
from clusters.models import ApiToken, Program
from clusters.presenters.words.fields import FIELDS

TEXTS = (
    FIELDS.register(
        {"expires_at": lazy("expires at"), "last_used_at": lazy("last used"), "last_address": lazy("last address")}
    ),
    model_names(ApiToken, lazy("token"), lazy("tokens")),
    model_names(Program, lazy("service account"), lazy("service accounts")),
)


class KeptRecords(SeenBySuperusers, ConsoleRecords):
    """Rows that are deleted only together with their account."""

    def has_delete_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        return False


@admin.register(ApiToken)
class ApiTokenAdmin(KeptRecords):
    """All tokens. They are ended instead of deleted, so that a restore of a backup cannot revive them."""

    list_display = ("name", "owner", "scope", "last_used_at", "last_address", "expires_at", "ended_at")
    fields = ("key", *list_display)
    list_filter = ("expires_at", "last_used_at")
    search_fields = ("name", "=key", "owner__username", "last_address")
    list_select_related = ("owner",)
    actions = ("end",)

    @admin.display(description=lazy("Scope"))
    def scope(self, token: ApiToken) -> str:
        """Return the name of the highest scope."""
        return scope_name(token)

    @admin.action(description=lazy("Revoke the selected tokens"), permissions=["view"])
    def end(self, request: HttpRequest, queryset: QuerySet[ApiToken]) -> None:
        """End the tokens."""
        for token in queryset.filter(ended_at=None):
            tokens.end(token, timezone.now())
            self.log_change(request, token, "ended_at")


@admin.register(Program)
class ProgramAdmin(KeptRecords):
    """The accounts that cannot sign in. Their groups are on the pages of the users."""

    list_display = ("user", "description")
    search_fields = ("user__username", "description")
    list_select_related = ("user",)
