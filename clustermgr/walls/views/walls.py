"""The administrators' page "Walls": connect and disconnect screens, and set up walls."""

from collections import Counter

from django.core.exceptions import ValidationError
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import get_language
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from clustermgr.walls.forms import ApprovalForm, WallForm, find_screen
from clustermgr.walls.models import PairingCode, Screen, Wall
from clustermgr.walls.presenters.preview import Preview, present_preview
from clustermgr.walls.presenters.settings import PIXELS
from clustermgr.walls.presenters.walls_page import device, screen_line, summary, wall_line
from clustermgr.walls.services import log, pairing, screens, settings
from clusters.access.signin import client_ip
from clusters.models import Cluster
from clusters.models.cluster import all_clusters
from clusters.presenters.as_command.console_calls import cluster_fields, saving_call
from clusters.presenters.as_command.texts import Call, deleting_call
from clusters.presenters.current_state import load_states_once
from clusters.views.acting.form_commands import (
    console_form_command,
    valid_values,
)
from clusters.views.confirmation_page import confirmed
from clusters.views.frame import Crumb, UserRequest, themes
from clusters.views.superusers import superusers_only

administrators_only = superusers_only(
    lazy("Only superusers can set up walls and connect displays"),
    lazy("Contact the console's administrator. A wall can show all clusters to everyone in the room."),
)


@require_safe
@administrators_only
def page(request: UserRequest) -> HttpResponse:
    """Show walls and screens, and the settings of the selected wall or of a new one."""
    if "new" in request.GET:
        return _show(request, _new_wall())
    walls = Wall.objects.all()
    selected = walls.filter(slug=request.GET.get("wall", "")).first() or walls.first()
    return _show(request, WallForm(instance=selected) if selected else None)


@require_POST
@administrators_only
@confirmed(back="walls")
def save(request: UserRequest) -> HttpResponse:
    """Store the settings of a wall, or create it."""
    slug = request.POST.get("slug", "")
    wall = get_object_or_404(Wall, slug=slug) if slug else settings.new_wall("")
    form = WallForm(request.POST, instance=wall)
    if not form.is_valid():
        return _show(request, form, status=422)
    stored = form.store(request.user)
    return redirect(f"{reverse('walls')}?wall={stored.slug}")


@require_http_methods(["GET", "HEAD", "POST"])
@administrators_only
def delete(request: UserRequest) -> HttpResponse:
    """Ask whether to delete a wall, and delete it."""
    wall = get_object_or_404(Wall, slug=request.GET.get("wall", ""))
    if request.method != "POST":
        return render(request, "walls/_delete.html", {"wall": wall, "screens": wall.screens.filter(revoked_at=None)})
    log.record(request.user, wall, log.DELETION)
    settings.delete(wall)
    return redirect("walls")


@require_POST
@administrators_only
def find(request: UserRequest) -> HttpResponse:
    """Return what is known about the screen that shows the entered code."""
    code = request.POST.get("code", "")
    if not pairing.digits_of(code):
        return render(request, "walls/_found.html")
    try:
        return render(request, "walls/_found.html", _found(find_screen(code, client_ip(request))))
    except ValidationError as error:
        return render(request, "walls/_found.html", {"errors": error.messages})


@require_POST
@administrators_only
@confirmed(back="walls")
def approve(request: UserRequest) -> HttpResponse:
    """Give the screen that shows the entered code access to a wall."""
    form = ApprovalForm(client_ip(request), request.POST)
    if form.is_valid():
        answers = form.cleaned_data
        try:
            added = pairing.approve(answers["code"], answers["wall"], answers["name"], request.user, timezone.now())
            log.record(request.user, added, log.ADDITION)
            return redirect(f"{reverse('walls')}?wall={answers['wall'].slug}")
        except pairing.UnknownCode:
            form.add_error("code", _("Another administrator has already approved this display."))
    return _show(request, None, form, status=422)


@require_http_methods(["GET", "HEAD", "POST"])
@administrators_only
def revoke(request: UserRequest) -> HttpResponse:
    """Ask whether to disconnect a screen, and do so."""
    screen = _requested_screen(request)
    if request.method != "POST":
        return render(request, "walls/_revoke.html", {"screen": screen})
    screens.revoke(screen, timezone.now())
    log.record(request.user, screen, log.CHANGE, ["revoked_at"])
    return redirect("walls")


@administrators_only
@console_form_command
def as_command(request: UserRequest) -> list[Call]:
    slug = request.POST.get("slug", "")
    entered = valid_values(WallForm(request.POST, instance=get_object_or_404(Wall, slug=slug) if slug else None))
    plain = {name: value for name, value in entered.items() if name not in ("all_clusters", "clusters")}
    times = {name: f"{entered[name]:%H:%M}" if entered[name] else None for name in ("dim_from", "dim_until")}
    return [saving_call("walls", slug, {**plain, **times, **cluster_fields(entered)})]


@administrators_only
@console_form_command
def delete_command(request: UserRequest) -> list[Call]:
    wall = get_object_or_404(Wall, slug=request.GET.get("wall", ""))
    return [deleting_call(f"walls/{wall.slug}", "walls", wall.slug)]


@administrators_only
@console_form_command
def revoke_command(request: UserRequest) -> list[Call]:
    screen = _requested_screen(request)
    wall = screen.wall.slug
    return [deleting_call(f"walls/{wall}/screens/{screen.pk}", "walls screens", wall, str(screen.pk))]


def _requested_screen(request: UserRequest) -> Screen:
    identity = request.GET.get("screen", "")
    connected = Screen.objects.filter(revoked_at=None).select_related("wall")
    return get_object_or_404(connected, pk=identity if identity.isascii() and identity.isdigit() else 0)


def _show(
    request: UserRequest, form: WallForm | None, approval: ApprovalForm | None = None, status: int = 200
) -> HttpResponse:
    now = timezone.now()
    connected = Screen.objects.filter(revoked_at=None).select_related("wall").order_by("wall__name", "name", "pk")
    lines = [screen_line(screen, now) for screen in connected]
    by_wall = Counter(line.screen.wall_id for line in lines)
    clusters = all_clusters(load_states_once(Cluster.objects.filter(enabled=True)))
    walls = [wall_line(wall, by_wall[wall.pk], len(clusters)) for wall in Wall.objects.prefetch_related("clusters")]
    if not walls and form is None:
        form = _new_wall()
    if approval is None:
        approval = ApprovalForm(client_ip(request))
        approval.initial["wall"] = form.instance.slug if form else None
    context = {
        "crumbs": (Crumb(_("Walls")),),
        "themes": themes(),
        "summary": summary(len(walls), lines),
        "walls": walls,
        "screens": lines,
        "form": form,
        "preview": _preview(form.instance, clusters) if form else None,
        "approval": approval,
        "address": f"{request.get_host()}{reverse('screen')}",
        "pixels": str(PIXELS),  # with a decimal point in every language
        **_found(getattr(approval, "cleaned_data", {}).get("code")),
    }
    return render(request, "walls/walls.html", context, status=status)


def _preview(wall: Wall, enabled: list[Cluster]) -> Preview:
    shown = enabled if wall.all_clusters or not wall.pk else load_states_once(wall.clusters.filter(enabled=True))
    return present_preview(wall, shown)


def _new_wall() -> WallForm:
    return WallForm(instance=settings.new_wall(get_language() or ""))


def _found(screen: PairingCode | None) -> dict[str, object]:
    return {"found": screen, "device": device(screen.browser, screen.resolution)} if screen else {}
