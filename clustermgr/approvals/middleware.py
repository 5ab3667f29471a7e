"""Answers a form whose action needs approval, so that no view can take the request for an operation."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.deprecation import MiddlewareMixin

from clustermgr.approvals.services import contents, deciders
from clustermgr.approvals.words.titles import title_of
from clusters.operations.approvals import AwaitsApproval
from clusters.presenters.words.sentences import sentence


class WaitingRequests(MiddlewareMixin):
    """A dialog says that the request waits. A whole page leads to the page Requests."""

    def process_exception(self, request: HttpRequest, exception: Exception) -> HttpResponse | None:
        """Return the answer for AwaitsApproval."""
        if not isinstance(exception, AwaitsApproval):
            return None
        approval = exception.approval
        href = f"{reverse('approvals')}#{approval.key}"
        if "HX-Request" not in request.headers:
            return redirect(href)
        context = {
            "title": title_of(approval),
            "href": href,
            "left_out": [(name, sentence(why)) for name, why in contents.left_out(approval)],
            "has_decider": deciders.has_decider(approval),
        }
        response = render(request, "approvals/waiting.html", context, status=202)
        response["HX-Retarget"] = "#dialog"
        response["HX-Reswap"] = "innerHTML"
        return response
