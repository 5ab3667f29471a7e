"""The small picture of a machine's screen, for `picture.js`."""

import math
from base64 import b64encode
from datetime import datetime
from http import HTTPStatus

from asgiref.sync import async_to_sync
from django.conf import settings
from django.db import connection
from django.http import Http404, HttpResponse, JsonResponse
from django.template.loader import render_to_string
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET

from clusters.domain.messages import Message, say
from clusters.domain.values.traits import Trait
from clusters.presenters.person_zone import shown_zone
from clusters.presenters.words.moments import clock_text
from clusters.presenters.words.sentences import sentence
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest, cluster_view
from vms.domain.items import VirtualMachine
from vms.domain.screens import picture_disturbs_viewers, picture_refusal, refusal
from vms.presenters.simulated_screen import simulated_screen
from vms.screens import pictures, tickets
from vms.screens.picture_audit import record_picture


@require_GET
@never_cache
@cluster_view
def current(request: UserRequest, access: ClusterAccess, key: str) -> HttpResponse:
    """Return the picture as `png` or as a `drawing`, or the `reason` why there is none."""
    if not settings.SCREEN_PICTURES:
        raise Http404
    if reason := refusal(access.state, key, access.rights):
        return _without_picture(access, reason, HTTPStatus.FORBIDDEN)
    machine = access.state.find(VirtualMachine, key)
    if machine is None or not access.cluster.enabled:
        raise Http404
    if reason := picture_refusal(machine):
        return _without_picture(access, reason, HTTPStatus.CONFLICT)
    if Trait.SIMULATED in access.state.cluster.traits:
        return _drawn(access, machine)
    if picture_disturbs_viewers(access.state) and tickets.has_viewers(access.cluster, key):
        return _without_picture(access, say("picture-console-open"), HTTPStatus.OK)
    return _read(access, machine)


def _without_picture(access: ClusterAccess, reason: Message, status: int) -> HttpResponse:
    return JsonResponse({"reason": sentence(reason, access.names)}, status=status)


def _drawn(access: ClusterAccess, machine: VirtualMachine) -> HttpResponse:
    drawing = render_to_string("vms/screen/simulated.svg", {"drawn": simulated_screen(access.state, machine)})
    record_picture(access.cluster, machine, access.user)
    return JsonResponse({"drawing": drawing, "title": _title(access, timezone.now())})


def _read(access: ClusterAccess, machine: VirtualMachine) -> HttpResponse:
    if not connection.in_atomic_block:
        connection.close()  # so that slow pictures do not use up the pool
    picture = async_to_sync(pictures.shared_picture)(access.cluster, access.state, machine)
    # All who watch the machine then ask again at the same moment, when the next picture is due.
    again_ms = math.ceil(1000 * picture.seconds_left)
    if picture.reason:
        return JsonResponse({"reason": sentence(picture.reason, access.names), "again_ms": again_ms})
    record_picture(access.cluster, machine, access.user)
    title = _title(access, picture.at)
    return JsonResponse({"png": b64encode(picture.png).decode(), "title": title, "again_ms": again_ms})


def _title(access: ClusterAccess, at: datetime) -> str:
    return _("Picture taken at %(time)s") % {"time": clock_text(at, shown_zone(access.cluster))}
