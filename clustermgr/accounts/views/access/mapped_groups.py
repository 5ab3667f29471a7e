"""The editor of the mapped groups of one directory, provider or proxy. Only an administrator creates a group here."""

from collections.abc import Iterable, Mapping
from typing import Any

from django import forms
from django.contrib.auth.models import Group
from django.core.exceptions import ValidationError
from django.db import transaction
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods

from clustermgr.accounts.domain.directories import identifies_group
from clustermgr.accounts.services import given_rights
from clustermgr.accounts.services.directory import configuration, group_lookup
from clustermgr.accounts.services.right_words import right_text, some_of
from clustermgr.accounts.services.rights_overview import is_member
from clustermgr.accounts.views.access.sources import source_names
from clusters.access import company_accounts, signin
from clusters.domain.text.company_names import comparable_group
from clusters.models import CompanyAccount, DirectoryGroup
from clusters.views.access_frame import identity_error, manages_access, render_access_page
from clusters.views.frame import UserRequest

MAX_SUGGESTIONS = 500
TESTED = "tested_groups"  # in the session: by source, the groups that tests have shown


class MappingForm(forms.Form):
    """A group of the source, and an existing or new group of the console."""

    identifier = forms.CharField(max_length=500, error_messages={"required": lazy("Enter the group of the source.")})
    group = forms.ModelChoiceField(Group.objects.order_by("name"), required=False, empty_label=lazy("A new group"))
    new_group = forms.CharField(max_length=150, required=False)
    makes_superuser = forms.BooleanField(required=False)

    def __init__(self, data: Mapping[str, Any] | None, mapping: DirectoryGroup) -> None:
        initial = {"identifier": mapping.identifier, "group": mapping.group_id}
        super().__init__(data, initial={**initial, "makes_superuser": mapping.makes_superuser})
        self.mapping = mapping
        self.caution: group_lookup.Caution | None = None
        self.fields["group"].widget.attrs["class"] = "input"

    def clean_identifier(self) -> str:
        """Look up a group of the directory. The mapping of a deleted one can be changed. Raises ValidationError."""
        typed: str = self.cleaned_data["identifier"]
        directory = configuration.current()
        is_kept = self.mapping.pk and typed == self.mapping.identifier and identifies_group(typed)
        if directory is None or directory.source != self.mapping.source or is_kept:
            return typed
        found = group_lookup.find(directory, typed)
        self.caution = found.caution
        return found.identifier

    def clean(self) -> None:
        """Refuse a second group with the same name, and a mapping that exists. Raises ValidationError."""
        values = self.cleaned_data
        source = self.mapping.source
        if self.errors:
            return
        if values["group"] is None:
            if not values["new_group"]:
                raise ValidationError({"new_group": _("Enter a name for the new group, or select a group.")})
            # Not taken silently, because the existing group may have rights that were not meant.
            if Group.objects.filter(name__iexact=values["new_group"]).exists():
                raise ValidationError({"new_group": _("A group with this name exists. Select it in the list.")})
            return
        others = DirectoryGroup.objects.filter(source=source, group=values["group"]).exclude(pk=self.mapping.pk)
        if comparable_group(source, values["identifier"]) in {
            comparable_group(source, own.identifier) for own in others
        }:
            raise ValidationError({"identifier": _("These two groups are mapped already.")})

    @transaction.atomic
    def save(self) -> None:
        """Store the mapping."""
        values = self.cleaned_data
        mapping = self.mapping
        mapping.group = values["group"] or Group.objects.create(name=values["new_group"])
        mapping.identifier, mapping.makes_superuser = values["identifier"], values["makes_superuser"]
        mapping.save()


@manages_access
@sensitive_post_parameters("password")
@require_http_methods(["GET", "HEAD", "POST"])
def page(request: UserRequest, source: str, number: int | None = None) -> HttpResponse:
    """Show the mapped groups, and add or change one."""
    name = _name_of(source)
    proposed = request.GET.get("identifier", "")
    mapping = DirectoryGroup(source=source, identifier=proposed) if number is None else _stored(source, number)
    form = MappingForm(request.POST if request.method == "POST" else None, mapping)
    if form.is_valid() and (error := identity_error(request)):
        form.add_error(None, error)
    if form.is_valid():
        form.save()
        company_accounts.apply_mappings(source, timezone.now())
        return redirect(reverse("mapped-groups", args=[source], query={"note": form.caution} if form.caution else None))
    accounts = list(CompanyAccount.objects.filter(source=source, removed_at=None))
    mappings = DirectoryGroup.objects.filter(source=source).select_related("group").order_by("identifier", "pk")
    known = {group for account in accounts for group in account.source_groups}
    tested = request.session.get(TESTED, {}).get(source, [])
    kind = source.partition("-")[0]
    content = {
        "source": source,
        "source_name": name,
        "kind": kind,
        "unmatched": [own.pk for own in mappings if kind == "directory" and not identifies_group(own.identifier)],
        "form": form,
        "is_new": number is None,
        "lines": [(own, sum(is_member(account, own) for account in accounts), _rights(own.group)) for own in mappings],
        "suggestions": list(dict.fromkeys((*tested, *sorted(known))))[:MAX_SUGGESTIONS],
        "needs_password": signin.is_password_entry_old(request),
    }
    status = 422 if form.is_bound else 200
    return render_access_page(request, "accounts/access/mappedgroups.html", _("Mapped groups"), content, status)


@manages_access
@sensitive_post_parameters("password")
@require_http_methods(["GET", "HEAD", "POST"])
def remove(request: UserRequest, source: str, number: int) -> HttpResponse:
    """Say who is affected, and remove the mapping. The group of the console stays."""
    mapping = _stored(source, number)
    error = ""
    if request.method == "POST" and not (error := identity_error(request)):
        mapping.delete()
        return redirect("mapped-groups", source)
    accounts = CompanyAccount.objects.filter(source=source, removed_at=None).select_related("user")
    members = [account for account in accounts if is_member(account, mapping)]
    others = list(DirectoryGroup.objects.filter(source=source).exclude(pk=number))
    locked_out = [account.user for account in members if not any(is_member(account, other) for other in others)]
    content = {
        "mapping": mapping,
        "members": len(members),
        "locked_out": some_of(user.username for user in locked_out),
        "is_own": any(account.user == request.user for account in members),
        "errors": [error] if error else [],
        "needs_password": signin.is_password_entry_old(request),
    }
    title = _("Remove mapping")
    status = 422 if error else 200
    return render_access_page(request, "accounts/access/removemapping.html", title, content, status)


def suggest(request: UserRequest, source: str, groups: Iterable[str]) -> None:
    """Keep the groups that a test has shown, to suggest them in this session."""
    tested = request.session.get(TESTED, {})
    names = list(dict.fromkeys((*groups, *tested.get(source, ()))))[:MAX_SUGGESTIONS]
    request.session[TESTED] = {**tested, source: names}


def _name_of(source: str) -> str:
    if (name := source_names().get(source)) is None:
        raise Http404
    return name


def _stored(source: str, number: int) -> DirectoryGroup:
    return get_object_or_404(DirectoryGroup, source=source, pk=number)


def _rights(group: Group) -> str:
    now = timezone.now()
    return some_of(right_text(right) for right in given_rights.rights_of(group) if right.is_valid(now))
