"""Passes requests below /peer/ to Django REST framework, and pretends changes of the cluster."""

from collections.abc import Callable
from dataclasses import replace

from django.http import HttpRequest, HttpResponseBase

from benchmarks.peers.api.views import VIEWS
from clusters.api.reading import texts
from clusters.domain.items import key_of
from vms.domain.items import VirtualMachine


def serve_peer(respond: Callable[[HttpRequest], HttpResponseBase]) -> Callable[[HttpRequest], HttpResponseBase]:
    """Middleware: the header `X-Changed` says how many machines have changed since the last request."""

    def answer(request: HttpRequest) -> HttpResponseBase:
        if count := request.headers.get("X-Changed"):
            _pretend_change(int(count))
        if request.path not in VIEWS:
            return respond(request)
        response: HttpResponseBase = VIEWS[request.path](request).render()
        return response

    return answer


def _pretend_change(count: int) -> None:
    """Leave the kept texts as a real change does, without the processor time of the controller."""
    for cluster, by_language in texts._latest.items():
        state = by_language["en"].state
        machines = state.all(VirtualMachine)[:count]
        texts.texts_of(cluster, state.with_changes((key_of(one), one) for one in machines))
        kept = by_language["en"]._kept[VirtualMachine.kind]
        for one in machines:
            kept[one.id] = replace(kept[one.id], item=replace(one, notes="before the change"))
