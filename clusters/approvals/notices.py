"""Sends alerts about requests: that one waits, and that one was carried out without a second person."""

from datetime import datetime

from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.alerts import announcements
from clusters.models import Approval
from clusters.presenters.words.approvals import title_of
from clusters.presenters.words.requesters import with_token


def report_request(approval: Approval) -> None:
    """Tell the receivers of the cluster's alerts that a request waits."""

    def words() -> tuple[str, str]:
        values = _values(approval, with_token(approval.requested_by_name, approval.token_name), approval.reason)
        text = _("%(user)s asks for approval in %(cluster)s: %(what)s. The request is valid for 4 hours.")
        return _("Approval needed in %(cluster)s: %(what)s") % values, f"{text % values} {values['reason']}"

    assert approval.cluster
    announcements.tell_receivers("approval.requested", words, _path(approval), approval.requested_at, approval.cluster)


def report_emergency(approval: Approval, now: datetime) -> None:
    """Tell every receiver of alerts that a superuser has continued alone."""

    def words() -> tuple[str, str]:
        values = _values(approval, approval.decided_by_name, approval.answer)
        text = _("%(user)s has done this in %(cluster)s without the approval of a second person: %(what)s.")
        return _("Emergency in %(cluster)s, without approval: %(what)s") % values, f"{text % values} {values['reason']}"

    announcements.tell_everybody("approval.skipped", words, _path(approval), now, approval.cluster)


def _values(approval: Approval, user: str, reason: str) -> dict[str, str]:
    reason = _("Reason: %(reason)s") % {"reason": reason} if reason else ""
    return {"user": user, "cluster": approval.cluster_name, "what": title_of(approval), "reason": reason}


def _path(approval: Approval) -> str:
    return f"{reverse('approvals')}#{approval.key}"
