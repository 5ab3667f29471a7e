"""The texts of requests for approval: their titles, outcomes and levels."""

from contextlib import suppress
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain import codec
from clusters.domain.actions.nodes import OTHER_MACHINES
from clusters.domain.actions.origins import action_of
from clusters.domain.actions.registry import spec_of
from clusters.domain.requests.approvals import ApprovalLevel, Outcome, Topic
from clusters.domain.state import State
from clusters.models import Approval
from clusters.presenters.words.actions import action_label, operation_label
from clusters.presenters.words.states import StateMark

MAX_NAMES = 3  # in a title
OBJECTS = ("role", "node", "disk", "resource")  # fields of commands

LEVELS = {
    ApprovalLevel.OFF: (lazy("No approval"), lazy("Operators and administrators need no second person.")),
    ApprovalLevel.DESTROYS: (
        lazy("Actions that destroy"),
        lazy(
            "Actions that cannot be undone, such as turn off, delete, evict, and applying a checkpoint without "
            "keeping the current state. Also removing the cluster and switching off delete protection."
        ),
    ),
    ApprovalLevel.INTERRUPTS: (
        lazy("Actions that destroy or interrupt"),
        lazy(
            "Also actions such as shut down, drain and quick migrate, taking a disk or a network from a running "
            "machine, and patching runs."
        ),
    ),
}
"""The name of each level, and what it means."""

TITLES = {
    Topic.PATCHING: lazy("Patch nodes: %(what)s"),
    Topic.PATCHING_SCHEDULE: lazy("Patch nodes on a schedule: %(what)s"),
    Topic.VALIDATION: lazy("Validate the cluster, with a failover of %(what)s"),
    Topic.ACTION_TEST: lazy("Run the action test on %(what)s"),
    Topic.REMOVE_CLUSTER: lazy("Remove %(what)s from the console"),
    Topic.UNPROTECT: lazy("Switch off the delete protection of %(what)s"),
}

OUTCOMES = {
    Outcome.WAITING: ("queued", "calm", lazy("Waiting for approval")),
    Outcome.APPROVED: ("running", "calm", lazy("Approved by %(user)s")),
    Outcome.SKIPPED: ("warn", "warn", lazy("Done by %(user)s without a second person")),
    Outcome.REJECTED: ("off", "calm", lazy("Rejected by %(user)s")),
    Outcome.WITHDRAWN: ("off", "calm", lazy("Withdrawn by %(user)s")),
    Outcome.EXPIRED: ("off", "calm", lazy("Expired")),
}


def title_of(approval: Approval) -> str:
    """Return what is requested, such as "Turn off: DC-01, DC-02". It needs nothing of the cluster."""
    what = ", ".join(approval.names[:MAX_NAMES])
    if more := len(approval.names[MAX_NAMES:]):
        what += " " + _("and %(count)s more") % {"count": more}
    if approval.topic == Topic.LOWER_LEVEL:
        if approval.content["level"] == ApprovalLevel.OFF:
            return _("Switch off approval for %(what)s") % {"what": what}
        return _("Require approval only for actions that destroy in %(what)s") % {"what": what}
    if approval.topic in TITLES:
        return str(TITLES[Topic(approval.topic)]) % {"what": what}
    commands = approval.content.get("commands", ())
    # One of each kind: a request can have hundreds of commands that differ only in their object.
    kinds = {repr([value for field, value in one.items() if field not in OBJECTS]): one for one in commands}
    return f"{', '.join(dict.fromkeys(map(_label, kinds.values()))) or approval.topic}: {what}"


def _label(stored: dict[str, Any]) -> str:
    """Return the name of the operation, or that of its action if opposite actions share the command."""
    with suppress(codec.Unreadable):  # of another version
        command = codec.decode(stored)
        action = action_of(command, State()) if spec_of(command).chooses_action else None
        if action and action.questions in ((), (OTHER_MACHINES,)):
            return action_label(action.name)
    return operation_label(stored["$"].partition(".")[2], stored)


def outcome_mark(approval: Approval, outcome: Outcome) -> StateMark:
    """Return what became of the request, and who decided that."""
    shape, tone, word = OUTCOMES[outcome]
    if outcome is Outcome.WITHDRAWN and not approval.decided_by_name:
        return StateMark(shape, tone, _("Withdrawn, because the role was deleted or replaced"))
    return StateMark(shape, tone, str(word) % {"user": approval.decided_by_name})
