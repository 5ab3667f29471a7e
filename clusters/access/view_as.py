"""Lets a superuser see the console with the permissions of another person. The session stays that of the superuser."""

from django.contrib.auth.models import AbstractBaseUser, User
from django.contrib.sessions.backends.base import SessionBase
from django.http import HttpRequest
from django.middleware.csrf import rotate_token

from clusters.access import permissions
from clusters.audit.recording import record
from clusters.domain.audit.events import AuditEvent
from clusters.ledger import notify

VIEWED = "view_as"  # in the session: id and name of the person


def is_possible(person: User) -> bool:
    """Whether the console can be viewed as this person. Other superusers see the same as the viewer."""
    return person.is_active and not person.is_superuser


def viewed_person(viewer: AbstractBaseUser, session: SessionBase) -> User | None:
    """Return the person of a session that contains VIEWED, or None if this view is no longer allowed."""
    person = User.objects.filter(pk=session[VIEWED]["id"]).first()
    return person if person and is_possible(person) and permissions.may_configure(viewer) else None


def start(request: HttpRequest, person: User) -> None:
    """Begin the view, in all pages of this session."""
    record(AuditEvent.VIEWED_AS, request.user, person.username, view="started")
    request.session[VIEWED] = {"id": person.pk, "name": person.username}
    _update_open_pages(request)


def stop(request: HttpRequest) -> int | None:
    """End the view. Return the id of the person, or None if there was no view."""
    if (viewed := request.session.pop(VIEWED, None)) is None:
        return None
    record(AuditEvent.VIEWED_AS, request.user, viewed["name"], view="ended")
    # Other tabs still say that nothing can be changed, so their forms must not work with the superuser's permissions.
    rotate_token(request)
    _update_open_pages(request)
    return int(viewed["id"])


def _update_open_pages(request: HttpRequest) -> None:
    request.session.save()  # the pages read it before this response is sent
    if request.user.pk is not None:
        notify.account_changed(request.user.pk)
