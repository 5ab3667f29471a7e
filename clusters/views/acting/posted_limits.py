"""Reads the limits of the verdict that a dialog has shown, and finds those that it has yet to show."""

from collections.abc import Collection, Sequence
from typing import NamedTuple

from django.http import QueryDict
from django.utils import timezone
from django.utils.translation import gettext as _

from clusters.domain.commands import Command
from clusters.domain.requests.accepted_limits import limits_in, limits_of, objection_refusal
from clusters.domain.verdicts.verdict import Limit, Verdict, join
from clusters.operations.verdicts import objection_now, objection_of_silence
from clusters.presenters.words.sentences import sentence
from clusters.views.cluster_access import ClusterAccess


class Question(NamedTuple):
    """The error with which a dialog appears again, and the limits that confirming it accepts."""

    text: str = ""
    limits: tuple[Limit, ...] = ()


def posted_limits(posted: QueryDict) -> frozenset[Limit]:
    return limits_in(posted.getlist("accept"))


def safety_question(
    access: ClusterAccess, posted: QueryDict, commands: Sequence[Command], *, may_wait: bool
) -> Question:
    """Return the question if the verdict has a limit that the form has not shown. It then names all limits."""
    now = timezone.now()

    def objection(accept: Collection[Limit]) -> Verdict:
        judged = objection_now(access.cluster, access.state, commands, accept, now, may_wait=may_wait)
        return join((objection_of_silence(access.cluster, access.state, commands, accept, now), judged))

    if objection(posted_limits(posted)).is_yes:
        return Question()
    whole = objection(())
    why = sentence(objection_refusal(whole, is_for_program=False), access.names)
    return Question(_("%(why)s To do it anyway, confirm again.") % {"why": why}, limits_of(whole))
