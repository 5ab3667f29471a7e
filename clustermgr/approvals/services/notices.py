"""Sends alerts about requests: that one waits, and that one was carried out without a second person."""

from collections.abc import Sequence
from datetime import datetime

from django.urls import reverse
from django.utils.text import Truncator
from django.utils.translation import gettext as _

from clustermgr.alerts.services import announcements
from clustermgr.approvals.services.details import present_details
from clustermgr.approvals.words.titles import title_of
from clusters.ledger import snapshots
from clusters.models import Approval
from clusters.presenters.words.requesters import with_token

MAX_LINES = 8  # of the settings, and again of the effects
MAX_LINE_LENGTH = 200


def report_request(approval: Approval) -> None:
    """Tell the receivers of the cluster's alerts that a request waits."""

    def words() -> tuple[str, str]:
        values = _values(approval, with_token(approval.requested_by_name, approval.token_name), approval.reason)
        text = _("%(user)s asks for approval in %(cluster)s: %(what)s. The request is valid for 4 hours.")
        return _("Approval needed in %(cluster)s: %(what)s") % values, _body(approval, text % values, values["reason"])

    assert approval.cluster
    announcements.tell_receivers("approval.requested", words, _path(approval), approval.requested_at, approval.cluster)


def report_emergency(approval: Approval, now: datetime) -> None:
    """Tell every receiver of alerts that a superuser has continued alone."""

    def words() -> tuple[str, str]:
        values = _values(approval, approval.decided_by_name, approval.answer)
        text = _("%(user)s has done this in %(cluster)s without the approval of a second person: %(what)s.")
        subject = _("Emergency in %(cluster)s, without approval: %(what)s") % values
        return subject, _body(approval, text % values, values["reason"])

    announcements.tell_everybody("approval.skipped", words, _path(approval), now, approval.cluster)


def _body(approval: Approval, beginning: str, reason: str) -> str:
    """Return the text with the settings and effects, in the words of the page. The reason is last: users type it."""
    assert approval.cluster
    details = present_details(approval, approval.cluster, snapshots.current(approval.cluster.pk).state)
    parts = _first(details.settings), _first([effect.text for effect in details.effects])
    return " ".join((beginning, *parts, reason))


def _first(lines: Sequence[str]) -> str:
    """Return the first lines as sentences. Chat services limit the length of a message."""
    shown = [Truncator(line).chars(MAX_LINE_LENGTH) for line in lines[:MAX_LINES]]
    if more := len(lines[MAX_LINES:]):
        shown.append(_("and %(count)s more") % {"count": more})
    return " ".join(line if line.endswith((".", "…")) else f"{line}." for line in shown)


def _values(approval: Approval, user: str, reason: str) -> dict[str, str]:
    reason = _("Reason: %(reason)s") % {"reason": reason} if reason else ""
    return {"user": user, "cluster": approval.cluster_name, "what": title_of(approval), "reason": reason}


def _path(approval: Approval) -> str:
    return f"{reverse('approvals')}#{approval.key}"
