"""Pages for superusers. Other users see who can help them."""

from collections.abc import Callable
from functools import wraps

from django.http import HttpResponseBase
from django_htmx.http import HttpResponseClientRedirect
from django_stubs_ext import StrPromise

from clusters.access import permissions
from clusters.views.frame import UserRequest, render_denial
from clusters.views.login_required import signed_in

View = Callable[..., HttpResponseBase]


def superusers_only(title: StrPromise, text: StrPromise) -> Callable[[View], Callable[..., HttpResponseBase]]:
    """Return a decorator for views that only superusers may open. All others see this title and text."""

    def decorate(view: View) -> Callable[..., HttpResponseBase]:
        @signed_in
        @wraps(view)
        def guarded(request: UserRequest, *args: object, **kwargs: object) -> HttpResponseBase:
            if permissions.may_configure(request.user):
                return view(request, *args, **kwargs)
            if request.htmx and request.method == "GET":  # from a menu, which has room for a dialog only
                return HttpResponseClientRedirect(request.get_full_path())
            return render_denial(request, str(title), str(text))

        return guarded

    return decorate
