"""Cancels, undoes and repeats operations."""

from collections.abc import Sequence
from dataclasses import replace

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from clusters.access import permissions, signin
from clusters.domain import codec
from clusters.domain.commands import Command
from clusters.models import Operation
from clusters.operations import batches, repeating, services, undoing
from clusters.presenters.actions.raised_risks import READ
from clusters.presenters.operations import follow_up_dialog as dialogs
from clusters.presenters.operations.actions import undo_reason
from clusters.presenters.words.actions import operation_label
from clusters.presenters.words.names import subject_name
from clusters.presenters.words.sentences import sentence
from clusters.views.acting import outcomes
from clusters.views.acting.confirmation import password_error
from clusters.views.frame import UserRequest, cluster_view, refusal, undo_refusal
from clusters.views.visit import Visit


@require_POST
@cluster_view
def cancel(request: UserRequest, visit: Visit, key: str) -> HttpResponse:
    """Request the cancellation of an operation. The cluster decides whether this is still possible."""
    operation = get_object_or_404(Operation, cluster=visit.cluster, key=key)
    try:
        services.cancel(operation, visit.user)
    except services.Refused as refused:
        return refusal(request, refused.message)
    return HttpResponse(status=204)


@require_POST
@cluster_view
def again(request: UserRequest, visit: Visit, key: str) -> HttpResponse:
    """Request a failed or refused operation again. `together` repeats all that were refused with it."""
    operation = get_object_or_404(Operation, cluster=visit.cluster, key=key)
    operations = (repeating.refused_batch(operation) if "together" in request.GET else []) or [operation]
    names = visit.names
    repeatable = repeating.find_repeatable(operations)
    commands = _permitted(visit, dialogs.readable_commands(one.command for one in operations if one.key in repeatable))
    needs_dialog = dialogs.repetition_needs_dialog(commands, visit.state)
    if needs_dialog and (question := _unconfirmed(request, visit, operation, commands, _("Try again"))):
        return question
    try:
        refused = batches.repeat(operations, visit.user, request.POST.get("reason", "").strip())
    except services.Refused as refusal_:
        return refusal(request, refusal_.message, names)
    if refused and "together" in request.GET:
        label = operation_label(operation.action, operation.command)
        return outcomes.partly_refused(request, visit.cluster, label, len(operations) - len(refused), refused)
    return refusal(request, codec.decode(refused[0].message), names) if refused else HttpResponse(status=204)


@require_POST
@cluster_view
def undo(request: UserRequest, visit: Visit, key: str) -> HttpResponse:
    """Request an operation that reverses another one. `together` reverses all that were requested with it."""
    operation = get_object_or_404(Operation, cluster=visit.cluster, key=key)
    names = visit.names
    reasons = dict[str, list[str]]()
    operations = (undoing.undoable_batch(operation) if "together" in request.GET else []) or [operation]
    possible = (one.undo for one in operations if not undoing.refusal(one, timezone.now()))
    commands = _permitted(visit, dialogs.readable_commands(possible))
    needs_dialog = dialogs.undo_needs_dialog(commands, visit.state)
    if needs_dialog and (question := _unconfirmed(request, visit, operation, commands, _("Undo"))):
        return question
    entered = request.POST.get("reason", "").strip()
    texts = {one.key: ". ".join(filter(None, (undo_reason(one, names), entered))) for one in operations}
    for refused, reason in batches.undo(operations, texts, visit.user):
        reasons.setdefault(sentence(reason, names), []).append(subject_name(refused, names))
    return undo_refusal(request, len(operations), reasons) if reasons else HttpResponse(status=204)


def _permitted(visit: Visit, commands: Sequence[Command]) -> list[Command]:
    """Return the commands that the user may request. The others are refused without a question."""
    audience = permissions.audience(visit.user)
    return [one for one in commands if not permissions.command_refusal(audience, visit.cluster, one, visit.state)]


def _unconfirmed(
    request: UserRequest, visit: Visit, operation: Operation, commands: Sequence[Command], button: str
) -> HttpResponse | None:
    """Return the dialog, unless the user has read the present effects and has confirmed those that destroy."""
    shown = dialogs.follow_up_dialog(visit.cluster, visit.state, operation, commands, button, request.get_full_path())
    needs_password = bool(shown.name_to_type) and signin.is_password_entry_old(request)
    typed = request.POST.get("typed", "").strip()
    error = ""
    if request.POST.get(READ) != shown.effects_read:
        error = _("Nothing has been changed yet. Read the effects below, then confirm.") if READ in request.POST else ""
    elif shown.name_to_type and typed != shown.name_to_type:
        error = _("Type the name exactly as shown.")
    elif not (needs_password and (error := password_error(request))):
        return None
    reason = request.POST.get("reason", "")
    shown = replace(shown, error=error, needs_password=needs_password, typed_name=typed, reason=reason)
    return render(request, "clusters/actions/_dialog.html", {"dialog": shown, "cluster": visit.cluster}, status=422)
