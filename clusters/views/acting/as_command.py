"""The part "Show as command" of dialogs. Nothing is requested: a POST only carries what is entered."""

from collections import defaultdict
from collections.abc import Mapping, Sequence

from django.http import HttpResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from clusters.domain.actions import registry
from clusters.domain.actions.definition import Action
from clusters.domain.keys import Key
from clusters.presenters.actions.conflicts import resolve_conflicts
from clusters.presenters.actions.dialog import name_to_type
from clusters.presenters.actions.links import BEST
from clusters.presenters.as_command.calls import accepting, action_call, one_by_one
from clusters.presenters.as_command.texts import Call, command_texts, no_confirmation_note
from clusters.presenters.words.answers import expected_answer
from clusters.presenters.words.sentences import sentence
from clusters.views.acting.actions import action_for_selection, answers_of, requested_action
from clusters.views.acting.posted_destinations import posted_destinations
from clusters.views.acting.posted_limits import posted_limits
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest, cluster_view


@require_POST
@cluster_view
def of_action(request: UserRequest, access: ClusterAccess, action: str) -> HttpResponse:
    """Show the request of an action's dialog."""
    requested, keys = requested_action(request, access.cluster, action)
    answers = answers_of(requested, resolve_conflicts(requested, request.POST))
    requested = action_for_selection(requested, keys, answers)
    try:
        registry.command(requested, keys[0], answers)
    except ValueError as wrong:
        return show_calls(request, access, [], expected_answer(requested, wrong))
    reason, limits = request.POST.get("reason", ""), posted_limits(request.POST)
    shown = posted_destinations(request.POST)
    if shown is not None and requested.sends.moves_role and "target" not in answers:
        calls = _calls_by_node(access, requested, keys, shown, reason)
        return show_calls(request, access, [accepting(call, limits) for call in calls])
    if requested.wants_name:  # the dialog confirms only the objects that accept the action
        keys = list(registry.check_action(requested, access.state, keys, access.rights).accepts or keys)
    call = accepting(action_call(access.state, requested, keys, answers, reason), limits)
    if not requested.wants_name:
        return show_calls(request, access, [call])
    is_confirmed = request.POST.get("typed", "").strip() == name_to_type(requested, access.cluster, access.state, keys)
    names = [name_to_type(requested, access.cluster, access.state, [key]) for key in keys]
    note = (
        no_confirmation_note()
        if is_confirmed
        else _("Until you confirm in this dialog, ccon and PowerShell ask first, and the API refuses the request.")
    )
    return show_calls(request, access, one_by_one(call, names, is_confirmed), note)


def _calls_by_node(
    access: ClusterAccess, best: Action, keys: Sequence[Key], shown: Mapping[str, str], reason: str
) -> list[Call]:
    """Return one call for each destination that the dialog of a move shows."""
    by_node = defaultdict[str, list[Key]](list)
    for key in keys:
        node = shown.get(key.id, "")
        by_node[node if Key("node", node) in access.state else ""].append(key)
    to_node = registry.ACTIONS[best.name.removesuffix(BEST)]
    return [
        action_call(access.state, to_node if node else best, roles, {"target": node}, reason)
        for node, roles in by_node.items()
    ]


def show_calls(request: UserRequest, access: ClusterAccess, calls: Sequence[Call], note: str = "") -> HttpResponse:
    """Show the calls for each client, and a note. Users who may not request them get the reason."""
    if not access.has_actions:
        calls = []
        note = sentence(access.refusal)
    # A page and a dialog above it can both show commands.
    place = "page" if request.headers.get("HX-Target") == "page-command" else "dialog"
    context = {**commands_context(request, access, calls, note), "place": place}
    return render(request, "clusters/actions/_commands.html", context, status=200 if access.has_actions else 403)


def commands_context(
    request: UserRequest, access: ClusterAccess, calls: Sequence[Call], note: str
) -> dict[str, object]:
    """Return the values of `clusters/actions/_commands.html`, except for its `place`."""
    texts = command_texts(request.build_absolute_uri(reverse("start")), access.cluster.slug, calls) if calls else ()
    return {"texts": texts, "note": note}
