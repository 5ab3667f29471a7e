"""Opens, dismisses and brings back the first steps of the start page."""

from django.http import HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_POST

from clusters.access import first_steps, permissions, selectors
from clusters.presenters.pages.first_steps import possible_steps
from clusters.views.frame import UserRequest
from clusters.views.login_required import signed_in


@signed_in
@require_POST
def choose(request: UserRequest) -> HttpResponse:
    """Store the choice. Open the page of a step if it is still possible, and otherwise the start page."""
    if "shown" in request.POST:
        first_steps.set_dismissed(request.user, request.POST["shown"] != "yes")
        return redirect("start")
    audience = permissions.audience(request.user)
    for step, url in possible_steps(request.user, audience, list(selectors.clusters(audience))):
        if step.name == request.POST.get("step"):
            first_steps.record_tried(request.user, step.name)
            return redirect(url)
    return redirect("start")
