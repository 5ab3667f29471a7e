"""Answers to requests: what was requested, what was refused and why, and how to try again."""

import json
from collections.abc import Sequence

from django.http import HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext as _

from clusters.domain.actions.command_risks import Assessment
from clusters.domain.commands import Command
from clusters.domain.requests.form_tokens import form_token
from clusters.models import Cluster, Operation
from clusters.operations import services
from clusters.presenters.current_state import state_of
from clusters.presenters.operations.outcome import present_outcome, present_reasons
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest


def request_command(request: UserRequest, access: ClusterAccess, command: Command, reason: str = "") -> str:
    """Request the command of a page, once for each token. Return why it is refused, or ""."""
    token = form_token(request.POST.get("token", ""))[:40]
    impact = Assessment([command], access.state).impact
    try:
        services.request(access.cluster, command, access.user, reason, token, impact=impact)
    except services.Refused as refused:
        return sentence(refused.message, access.names)
    return ""


def all_requested(action: str) -> HttpResponse:
    """Return no content, because the page shows the operations by itself, and a message for screen readers."""
    response = HttpResponse(status=204)
    response["HX-Trigger"] = json.dumps({"asked": {"text": _("Requested: %(act)s") % {"act": action}}})
    return response


def partly_refused(
    request: UserRequest,
    cluster: Cluster,
    action: str,
    requested: int,
    refused: Sequence[Operation],
    dialog_href: str = "",
) -> HttpResponse:
    """Show on the page, below the list, what was refused. `dialog_href` is the action's dialog for these objects."""
    shown = present_outcome(action, requested, refused, names_of(state_of(cluster)), dialog_href)
    response = render(request, "clusters/operations/_outcome.html", {"outcome": shown})
    response["HX-Retarget"] = "#outcome"
    response["HX-Reswap"] = "outerHTML"
    return response


def reasons_text(cluster: Cluster, refused: Sequence[Operation]) -> str:
    """Return why all objects were refused. If the reasons differ, each names its objects."""
    reasons = present_reasons(refused, names_of(state_of(cluster)))
    if len(reasons) == 1:
        return reasons[0].text
    return " ".join(": ".join(filter(None, (", ".join(reason.names), reason.text))) for reason in reasons)


def summary(cluster: Cluster, action: str, requested: int, refused: Sequence[Operation]) -> str:
    """Return the result as a sentence, for a page that shows its form again with what was refused."""
    text = _("%(act)s: %(asked)s requested, %(refused)s refused.")
    text %= {"act": action, "asked": requested, "refused": len(refused)}
    return f"{text} {reasons_text(cluster, refused)}"
