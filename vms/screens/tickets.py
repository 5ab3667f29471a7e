"""Tickets for the screens of virtual machines. Each is valid once, for one session and one machine, for a minute."""

import secrets
from datetime import timedelta
from hashlib import sha256

from django.contrib.auth.base_user import AbstractBaseUser
from django.db.models import QuerySet
from django.utils import timezone

from clusters.domain.times import pauses
from clusters.models import Cluster
from vms.models import ScreenTicket

VALID_FOR = timedelta(minutes=1)
SEEN_FOR = timedelta(seconds=15)
"""How long somebody counts as looking at a screen after the last `renew`, in case the console was killed."""


def issue(cluster: Cluster, role: str, user: AbstractBaseUser, session: str) -> str:
    """Return a new ticket. `session` is the key of the user's session."""
    now = timezone.now()
    ticket = secrets.token_urlsafe(32)
    ScreenTicket.objects.exclude(valid_until__range=pauses.ending(VALID_FOR, now)).delete()
    digest = _digest(ticket, session, cluster, role)
    until = now + VALID_FOR
    ScreenTicket.objects.create(digest=digest, cluster=cluster, role=role, user_id=user.pk, valid_until=until)
    return ticket


def use(ticket: str, session: str, cluster: Cluster, role: str) -> ScreenTicket | None:
    """Return the ticket if it is valid for this session and machine, and make it invalid. None if it is not valid."""
    now = timezone.now()
    digest = _digest(ticket, session, cluster, role)
    valid = ScreenTicket.objects.filter(digest=digest, is_used=False, valid_until__range=pauses.ending(VALID_FOR, now))
    # One statement, so that of two simultaneous uses only one succeeds.
    if not valid.update(is_used=True, valid_until=now + SEEN_FOR):
        return None
    return ScreenTicket.objects.get(digest=digest)


def renew(used: ScreenTicket) -> None:
    """Store that the user is still looking at the screen."""
    ScreenTicket.objects.filter(pk=used.pk).update(valid_until=timezone.now() + SEEN_FOR)


def other_viewers(used: ScreenTicket) -> list[str]:
    """Return the names of the other users who are looking at the same screen now."""
    looking = _looking(used.cluster_id, used.role).exclude(user=used.user_id)
    return sorted({viewer.user.get_username() for viewer in looking.select_related("user")})


def has_viewers(cluster: Cluster, role: str) -> bool:
    """Return whether somebody has the VM console of this machine open, in any process."""
    return _looking(cluster.pk, role).exists()


def _looking(cluster_id: int, role: str) -> QuerySet[ScreenTicket]:
    valid = ScreenTicket.objects.filter(valid_until__range=pauses.ending(SEEN_FOR, timezone.now()))
    return valid.filter(cluster=cluster_id, role=role, is_used=True)


def _digest(ticket: str, session: str, cluster: Cluster, role: str) -> str:
    """Return the digest under which a ticket is stored. Tickets are random, so it needs no secret."""
    return sha256("\0".join((ticket, session, str(cluster.pk), role)).encode()).hexdigest()
