"""Users, groups, refused sign-ins and failed password attempts.

Only superusers may change users, because anyone who can set a password can sign in with it.
"""

from typing import Any

from django.contrib import admin
from django.contrib.auth.admin import GroupAdmin, UserAdmin
from django.contrib.auth.forms import AdminPasswordChangeForm, UserChangeForm
from django.contrib.auth.models import Group, User
from django.core.exceptions import PermissionDenied, ValidationError
from django.db import transaction
from django.db.models import Q, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _

from clustermgr.accounts.services import administrators
from clustermgr.accounts.services.holders import key_of
from clustermgr.accounts.services.right_words import last_administrator
from clusters.access import company_accounts, permissions
from clusters.admin.readonly import BySuperusers, ConsoleRecords
from clusters.models import (
    CompanyAccount,
    FirstSteps,
    GroupGrant,
    HiddenColumns,
    RefusedSignIn,
    SavedQuery,
    StoredAnswer,
    WrongTries,
)

admin.site.unregister(User)
admin.site.unregister(Group)


class PersonForm(UserChangeForm[User]):
    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        removed = CompanyAccount.objects.filter(user_id=self.instance.pk, removed_at__isnull=False).first()
        if removed and "is_active" in self.fields:
            self.initial["is_active"] = removed.disabled_by_removal
            self.fields["is_active"].help_text = _(
                "Single sign-on has ended the access of this person. If this is selected, the person has access again "
                "when single sign-on allows it."
            )

    def clean(self) -> dict[str, Any]:
        """Keep the last local administrator. Raises ValidationError."""
        cleaned: dict[str, Any] = super().clean() or {}
        stays = cleaned.get("is_active") and cleaned.get("is_superuser")
        if not stays and administrators.are_the_last([self.instance.pk]):
            raise ValidationError(last_administrator())
        return cleaned


class PersonPasswordForm(AdminPasswordChangeForm):  # type: ignore[type-arg]  # generic only in the stubs
    def clean(self) -> dict[str, Any]:
        """Keep the password of the last local administrator. Raises ValidationError."""
        cleaned: dict[str, Any] = super().clean() or {}
        if not cleaned.get("set_usable_password", True) and administrators.are_the_last([self.user.pk]):
            raise ValidationError({"usable_password": last_administrator()})
        return cleaned


@admin.register(User)
class PersonAdmin(BySuperusers, UserAdmin[User]):
    """Users. Their permissions on clusters are on the pages of the clusters. One local administrator remains."""

    form = PersonForm
    change_password_form = PersonPasswordForm

    def save_model(self, request: HttpRequest, obj: User, form: Any, change: bool) -> None:
        """Keep a person disabled whom the company sign-in has removed. Otherwise their tokens would work again."""
        if change and company_accounts.decide_return(obj, obj.is_active):
            obj.is_active = False
        super().save_model(request, obj, form, change)

    def response_add(self, request: HttpRequest, obj: User, post_url_continue: str | None = None) -> HttpResponse:
        """Lead from Save to "Give access", because a new account sees no cluster. The other buttons stay here."""
        if "_save" not in request.POST or "_popup" in request.POST:
            return super().response_add(request, obj, post_url_continue)
        return redirect(reverse("access-give", query={"who": key_of(obj)}))

    def user_change_password(self, request: HttpRequest, *args: Any, **options: Any) -> HttpResponse:
        """Check and save in one transaction."""
        with transaction.atomic():
            return super().user_change_password(request, *args, **options)

    def get_deleted_objects(
        self, objs: Any, request: HttpRequest
    ) -> tuple[list[Any], dict[str, int], set[str], list[str]]:
        """Protect the last local administrator. The rows of an account go with it, also those of read-only pages."""
        deleted, counts, _needed, protected = super().get_deleted_objects(objs, request)
        is_last = administrators.are_the_last([user.pk for user in objs])
        return deleted, counts, set(), [*protected, last_administrator()] if is_last else protected

    def delete_queryset(self, request: HttpRequest, queryset: QuerySet[Any]) -> None:
        """Check again, because Django has no transaction around its action."""
        with transaction.atomic():
            if administrators.are_the_last([user.pk for user in queryset]):
                raise PermissionDenied
            super().delete_queryset(request, queryset)


def _without_hidden_clusters(request: HttpRequest, rows: QuerySet[Any]) -> QuerySet[Any]:
    """Return the rows of the clusters that the user may read, and those for all clusters."""
    reads = permissions.audience(request.user).reads
    return rows if reads is None else rows.filter(Q(cluster=None) | Q(cluster__in=reads))


class GroupGrantInline(BySuperusers, admin.TabularInline[Any, Any]):
    """The permissions of a group on clusters."""

    model = GroupGrant
    extra = 1
    autocomplete_fields = ("cluster",)

    def get_queryset(self, request: HttpRequest) -> QuerySet[Any]:
        return _without_hidden_clusters(request, super().get_queryset(request))


@admin.register(Group)
class PeopleGroupAdmin(BySuperusers, GroupAdmin):
    """Groups: which clusters and which administration pages their members may see."""

    inlines = (GroupGrantInline,)

    def history_view(self, request: HttpRequest, *args: Any, **options: Any) -> HttpResponse:
        """Refuse people who may not read all clusters, because the history names the cluster of each permission."""
        if permissions.audience(request.user).reads is not None:
            raise PermissionDenied
        return super().history_view(request, *args, **options)


@admin.register(StoredAnswer)
class StoredAnswerAdmin(ConsoleRecords):
    """Answers of the API to requests with an Idempotency-Key. Deleting a row makes its key free."""

    list_display = ("requested_at", "status")
    fields = ("requested_at", "status", "content")
    ordering = ("-requested_at",)


@admin.register(WrongTries)
class WrongTriesAdmin(ConsoleRecords):
    """Failed password attempts. Deleting a row allows the next attempt immediately."""

    list_display = ("kind", "tries", "last_at")
    list_filter = ("kind",)
    search_fields = ("=digest",)
    ordering = ("-last_at",)


@admin.register(RefusedSignIn)
class RefusedSignInAdmin(ConsoleRecords):
    """Refused sign-ins: one row for each hour, user name and address."""

    list_display = ("last_at", "name", "address", "tries")
    list_filter = ("last_at",)
    search_fields = ("name", "address")
    ordering = ("-last_at",)

    def has_delete_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        """Refuse, because an audit log must not be deleted."""
        return False


@admin.register(HiddenColumns)
class HiddenColumnsAdmin(ConsoleRecords):
    """The columns that users have hidden or switched on. Deleting a row restores the defaults."""

    list_display = ("user", "kind", "names")
    list_filter = ("kind",)
    search_fields = ("user__username",)
    list_select_related = ("user",)


@admin.register(FirstSteps)
class FirstStepsAdmin(ConsoleRecords):
    """The first steps that users have tried. Deleting a row shows them as new again."""

    list_display = ("user", "tried_steps", "dismissed")
    search_fields = ("user__username",)
    list_select_related = ("user",)


@admin.register(SavedQuery)
class SavedQueryAdmin(ConsoleRecords):
    """The queries of the page Events that users saved."""

    list_display = ("name", "user", "cluster", "query")
    search_fields = ("name", "user__username")
    list_select_related = ("user", "cluster")

    def get_queryset(self, request: HttpRequest) -> QuerySet[Any]:
        return _without_hidden_clusters(request, super().get_queryset(request))
