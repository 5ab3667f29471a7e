"""Knows by which way the present work was started, so that functions that record need no request."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, replace
from typing import NamedTuple

lazy from django.contrib.auth.models import AbstractBaseUser, AnonymousUser  # Django is not set up yet

from clusters.domain.audit.entry import AuditRecord
from clusters.domain.audit.events import Way
from clusters.domain.messages import Message

type Person = AbstractBaseUser | AnonymousUser | None


@dataclass(frozen=True, slots=True)
class Origin:
    """A request, a command or a worker. `user` is a function, because a request learns its user later."""

    way: Way = Way.SCHEDULE
    address: str = ""
    user: Callable[[], Person] = lambda: None
    command: str = ""
    refusals: list[AuditRecord] | None = None  # of a request: stored at its end, outside its transactions
    reasons: list[Reason] | None = None  # of a request or command: why parts of it were refused


class Reason(NamedTuple):
    """Why something was refused. `is_about_rights`: the person lacks a permission."""

    message: Message
    is_about_rights: bool


_BY_ITSELF = Origin()
_current = ContextVar("audit origin", default=_BY_ITSELF)


def current() -> Origin:
    """Return the origin of the present work."""
    return _current.get()


def note_refusal(message: Message, *, is_about_rights: bool = False) -> None:
    """Note that the present request or command was refused, wholly or in part. At its end, it gets an entry."""
    if (reasons := current().reasons) is not None:
        reasons.append(Reason(message, is_about_rights))


@contextmanager
def coming_from(origin: Origin) -> Iterator[None]:
    """Give this origin to all entries of the block."""
    before = _current.set(origin)
    try:
        yield
    finally:
        _current.reset(before)


@contextmanager
def working_as(way: Way) -> Iterator[None]:
    """Record the changes of the block as those of a directory or another part, not of the person of the request."""
    with coming_from(replace(current(), way=way, user=lambda: None)):
        yield
