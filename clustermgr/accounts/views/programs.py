"""Programs on the page Tokens: superusers create, change and delete them."""

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.utils.translation import gettext_lazy as lazy
from django.views.decorators.http import require_http_methods

from clustermgr.accounts.forms.program import ProgramForm
from clustermgr.accounts.services import account_log
from clustermgr.accounts.views import tokens
from clusters.access import programs, token_lists
from clusters.models import Program
from clusters.views.confirmation_page import confirmed
from clusters.views.frame import UserRequest
from clusters.views.superusers import superusers_only

administrators_only = superusers_only(
    lazy("Only superusers can set up service accounts"),
    lazy("Contact the console's administrator, or create a token of your own."),
)


@require_http_methods(["GET", "HEAD", "POST"])
@administrators_only
@confirmed(back="tokens")
def edit(request: UserRequest, number: int | None = None) -> HttpResponse:
    """Show the form of a program and store it. A new program continues with its first token."""
    program = None if number is None else _program(number)
    form = ProgramForm(program, request.POST if request.method == "POST" else None)
    stored = form.save()
    if stored is None:
        return tokens.show(request, {"program_form": form}, status=422 if form.is_bound else 200)
    action = account_log.CHANGE if program else account_log.ADDITION
    account_log.record(request.user, stored, action, ", ".join(form.changed_data))
    return redirect("tokens") if program else redirect("program-token", stored.pk)


@require_http_methods(["GET", "HEAD", "POST"])
@administrators_only
def delete(request: UserRequest, number: int) -> HttpResponse:
    """Ask whether to delete a program, and delete it."""
    program = _program(number)
    if request.method != "POST":
        valid = token_lists.valid(timezone.now()).filter(owner=program.user).order_by("name")
        return render(request, "accounts/tokens/_delete.html", {"program": program, "tokens": valid})
    account_log.record(request.user, program, account_log.DELETION)
    programs.delete(program)
    return redirect("tokens")


def _program(number: int) -> Program:
    """Raises Http404. With `pk`, which is a relation here, a number that is too large would reach the database."""
    return get_object_or_404(Program, user__id=number)
