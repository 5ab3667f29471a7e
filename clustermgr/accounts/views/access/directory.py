"""The page on which superusers connect, test and remove the directory."""

from collections.abc import Mapping
from typing import Any

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.debug import sensitive_post_parameters, sensitive_variables
from django.views.decorators.http import require_http_methods

from clustermgr.accounts.forms.directory import DirectoryForm
from clustermgr.accounts.models import Directory
from clustermgr.accounts.services.directory import configuration, connection_test, status
from clustermgr.accounts.services.directory.connection_test import StepName
from clustermgr.accounts.services.directory.problems import DirectoryError, explanation
from clustermgr.accounts.views.access.mapped_groups import suggest
from clusters.access import signin
from clusters.models import CompanyAccount, DirectoryGroup
from clusters.views.access_frame import identity_error, manages_access, render_access_page
from clusters.views.frame import UserRequest

SOURCE = Directory(pk=Directory.ONLY_ID).source


@manages_access
@require_http_methods(["GET", "HEAD", "POST"])
@sensitive_post_parameters()
def page(request: UserRequest) -> HttpResponse:
    """Show the settings. A POST with "test" tries the entered ones without storing them; any other stores them.

    With "map", the page for mapping that group follows.
    """
    stored = configuration.current()
    if request.method != "POST" or not configuration.is_installed():
        return _render(request, stored, DirectoryForm(None, stored))
    form = DirectoryForm(request.POST, stored)
    if "test" in request.POST:
        results = _test(form)
        steps = (step for steps in results.values() for step in steps if step.name is StepName.GROUPS)
        suggest(request, SOURCE, (group for step in steps for group in step.lines))
        result = {"form": form, "tested": True, "results": results, "saved": results and form.is_saved() and stored}
        if request.htmx:  # only the result, so that the entered password stays in its field
            return render(request, "accounts/directory/_test.html", result)
        return _render(request, stored, form, result)
    if not form.is_valid():
        return _render(request, stored, form, status_code=422)
    if error := identity_error(request):
        return _render(request, stored, form, {"confirmation_errors": [error]}, 422)
    configuration.save(form.directory(), form.cleaned_data["search_password"], request.user)
    if group := request.POST.get("map"):
        return redirect(reverse("mapped-groups", args=[SOURCE], query={"identifier": group}))
    return redirect("directory")


@manages_access
@require_http_methods(["GET", "HEAD", "POST"])
@sensitive_post_parameters()
def remove(request: UserRequest) -> HttpResponse:
    """Say who loses access, and on a POST remove the directory."""
    directory = get_object_or_404(Directory)
    error = ""
    if request.method == "POST" and not (error := identity_error(request)):
        configuration.remove(directory, request.user, timezone.now())
        return redirect("access-sign-in")
    content = {
        "directory": directory,
        "people": CompanyAccount.objects.filter(source=directory.source, user__is_active=True).count(),
        "is_own": signin.method_of(request) is signin.SignInMethod.DIRECTORY,
        "needs_password": signin.is_password_entry_old(request),
        "confirmation_errors": [error] if error else [],
    }
    title = _("Remove the directory")
    return render_access_page(request, "accounts/directory/remove.html", title, content, 422 if error else 200)


@sensitive_variables()
def _test(form: DirectoryForm) -> dict[str, list[connection_test.DirectoryTestStep]]:
    if not form.is_valid():
        return {}
    try:
        password = form.cleaned_data["search_password"] or configuration.search_password()
    except DirectoryError as error:
        form.add_error("search_password", explanation(error.problem, error.detail))
        return {}
    return connection_test.run(form.directory(), password, form.cleaned_data["person"], timezone.now())


def _render(
    request: UserRequest,
    stored: Directory | None,
    form: DirectoryForm,
    more: Mapping[str, Any] | None = None,
    status_code: int = 200,
) -> HttpResponse:
    content = {
        "form": form,
        "directory": stored,
        "status": stored and status.of(stored, timezone.now()),
        "is_mapped": stored and DirectoryGroup.objects.filter(source=stored.source).exists(),
        "is_installed": configuration.is_installed(),
        "needs_password": signin.is_password_entry_old(request),
        **(more or {}),
    }
    title = _("Active Directory or LDAP")
    return render_access_page(request, "accounts/directory/page.html", title, content, status_code)
