"""Actions on one operation: cancel it, undo it, or request it again."""

from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _

from clusters.domain import codec
from clusters.domain.actions.definition import Tier
from clusters.domain.actions.permits import Rights, operator_refusal
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import OPEN, Status
from clusters.domain.requests.rights import requests
from clusters.models import Operation
from clusters.operations import repeating, undoing
from clusters.presenters.actions.menu import Menu, MenuGroup, MenuItem
from clusters.presenters.current_state import state_of
from clusters.presenters.words.actions import operation_label
from clusters.presenters.words.names import Names, subject_name
from clusters.presenters.words.requesters import requester
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.short_reasons import short_reason


def operation_menu(operation: Operation, slug: str, rights: Rights, title: str, word: str) -> Menu:
    """Return what can be done with the operation, and why it cannot be cancelled or undone now."""
    items = []
    if operation.status in OPEN:
        items.append(_item("cancel", _("Cancel operation"), "ban", operation, slug, rights, _cancel_refusal(operation)))
    elif operation.undo is not None and operation.status == Status.SUCCEEDED:
        refusal = undoing.refusal(operation, timezone.now())
        items.append(_item("undo", _("Undo operation"), "arrow-back-up", operation, slug, rights, refusal))
    elif repeating.find_repeatable([operation]):
        items.append(_item("again", _("Try again"), "refresh", operation, slug, rights, NOTHING))
    return Menu(title, word, (MenuGroup(tuple(items)),) if items else ())


def undo_reason(operation: Operation, names: Names) -> str:
    """Return the reason that is stored with the undo of the operation."""
    return _("Undo: %(act)s, %(subject)s (requested by %(who)s)") % {
        "act": operation_label(operation.action, operation.command),
        "subject": subject_name(operation, names),
        "who": requester(operation),
    }


def _cancel_refusal(operation: Operation) -> Message:
    if operation.cancel_requested:
        return say("already-cancelling")
    return NOTHING if operation.cancellable else say("cannot-be-cancelled")


def _permission_refusal(stored: codec.Json, operation: Operation, rights: Rights) -> Message:
    if isinstance(rights, Tier):
        return operator_refusal(rights)
    try:
        command = codec.decode(stored)
    except codec.Unreadable:  # of another version
        return operator_refusal(rights)
    return requests.refusal(rights, command, state_of(operation.cluster)) if command else operator_refusal(rights)


def _item(
    name: str, label: str, icon: str, operation: Operation, slug: str, rights: Rights, refusal: Message
) -> MenuItem:
    stored = operation.undo if name == "undo" else operation.command
    refusal = _permission_refusal(stored, operation, rights) or refusal
    reason = sentence(refusal)
    return MenuItem(
        name=name,
        dom_id=f"act-{name}",
        label=label,
        icon=icon,
        href="" if reason else reverse(name, args=[slug, operation.key]),
        post=True,
        reason=reason,
        code=refusal.code,
        remark=short_reason(refusal.code, reason),
    )
