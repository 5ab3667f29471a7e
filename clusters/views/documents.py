"""The documentation inside the console, and the explanations of terms for its pages."""

from django.http import Http404, HttpResponse, JsonResponse
from django.shortcuts import render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.cache import cache_control
from django.views.decorators.http import require_safe

from clusters.presenters.documents.library import contents, read
from clusters.presenters.documents.terms import explained_terms
from clusters.views.frame import Crumb, UserRequest, themes
from clusters.views.login_required import signed_in


@signed_in
@require_safe
def document(request: UserRequest, name: str) -> HttpResponse:
    """Show one document."""
    found = read(name)
    if found is None:
        raise Http404
    context = {
        "crumbs": (Crumb(_("Clusters"), reverse("start")), Crumb(_("Documentation"))),
        "themes": themes(),
        "document": found,
        "contents": contents(name),
    }
    return render(request, "clusters/documents/document.html", context)


@signed_in
@require_safe
@cache_control(private=True, max_age=3600)
def terms(request: UserRequest, language: str) -> HttpResponse:
    """Return the meaning of each term by its names, with "|" between them."""
    return JsonResponse({"|".join(term.names): term.meaning for term in explained_terms(language)})
