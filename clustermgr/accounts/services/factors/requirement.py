"""Applies the rule that some people must have a second factor."""

from datetime import datetime

from django.contrib.auth.models import User
from django.contrib.sessions.backends.base import SessionBase
from django.db import transaction

from clustermgr.accounts.domain import factor_rule
from clustermgr.accounts.domain.factor_rule import Deadline, RequiredFor
from clustermgr.accounts.models import FactorNotice, FactorRule
from clustermgr.accounts.services.factors import stored
from clusters.access import permissions, signin
from clusters.access.signin import SignInMethod
from clusters.audit.recording import record
from clusters.domain.audit.events import AuditEvent
from clusters.ledger.database.faults import stored_if_possible
from clusters.models.query_internals import rows

RULE_ID = 1


def rule() -> RequiredFor:
    """Return who must have a second factor."""
    return next((RequiredFor(row.required_for) for row in rows(FactorRule, "pk", RULE_ID)), RequiredFor.OPTIONAL)


@transaction.atomic
def set_rule(required_for: RequiredFor, by: User) -> None:
    """Change the rule. People whom it no longer covers get the full time again if it covers them later."""
    before = rule()
    if before == required_for:
        return
    FactorRule.objects.update_or_create(pk=RULE_ID, defaults={"required_for": required_for.value})
    for notice in FactorNotice.objects.select_related("user"):
        if not covers(required_for, notice.user):
            notice.delete()
    record(AuditEvent.SETTING_CHANGED, by, "second factor", before=before.value, after=required_for.value)


def covers(required_for: RequiredFor, user: User) -> bool:
    """Whether this rule applies to the user. A limited permission makes an operator, too."""
    if required_for == RequiredFor.OPTIONAL:
        return False
    rights = permissions.audience(user)
    return required_for.covers(user.is_superuser, rights.operates != frozenset() or bool(rights.limits))


def applies(user: User, session: SessionBase) -> bool:
    """Whether the user needs a factor of the console. Not if the company sign-in has checked one."""
    return session.get(signin.FACTOR) not in (SignInMethod.OPENID, SignInMethod.PROXY) and covers(rule(), user)


def deadline(user: User, session: SessionBase, now: datetime) -> Deadline | None:
    """Return until when the user must set up a factor, or None. The time begins with the first call."""
    if not applies(user, session) or stored.factors_of(user).exists():
        return None
    notice = FactorNotice.objects.filter(user_id=user.pk).first()
    # If the clock was ahead, the time would otherwise not run until it shows that day again.
    if notice is None or notice.since > now:
        with stored_if_possible("The beginning of the time to set up a second factor"):
            FactorNotice.objects.update_or_create(user_id=user.pk, defaults={"since": now})
    return factor_rule.deadline(notice.since if notice else now, now)


def is_overdue(user: User, session: SessionBase, now: datetime) -> bool:
    """Whether the user may do nothing but set up a factor."""
    due = deadline(user, session, now)
    return due is not None and due.is_over


def people_without_factor(now: datetime) -> list[tuple[User, Deadline | None]]:
    """Return the people whom the rule covers and who have no factor here, with the deadline if it has begun."""
    required_for = rule()
    began = dict(FactorNotice.objects.values_list("user_id", "since"))
    people = User.objects.filter(is_active=True, program=None).select_related("company_account").order_by("username")
    return [
        (user, factor_rule.deadline(began[user.pk], now) if user.pk in began else None)
        for user in people
        if covers(required_for, user) and not stored.factors_of(user).exists()
    ]
