"""The selected machine: its two sides, and the actions, each on the side that can carry it out."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from django.utils.translation import gettext as _

from clustermgr.replication.domain.pairs import Pair, Side
from clustermgr.replication.domain.readiness import startup_mb
from clustermgr.replication.presenters.lines import ReplicaLine, present_line
from clustermgr.replication.services.survey import Replicated, Survey
from clusters.access.permissions import Audience
from clusters.domain.actions import registry
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.values.replication import ReplicationState
from clusters.models import Operation
from clusters.presenters.actions import links
from clusters.presenters.current_state import state_of
from clusters.presenters.lists.facts import Fact
from clusters.presenters.page_urls import page_url
from clusters.presenters.words import states, values
from clusters.presenters.words.actions import action_label
from clusters.presenters.words.replication import STATES
from clusters.presenters.words.sentences import sentence
from vms.domain import commands

ACTIONS = (
    commands.PauseReplication.name, commands.ResumeReplication.name, commands.Resynchronize.name,
    commands.StartTestFailover.name, commands.StopTestFailover.name,
)  # fmt: skip


@dataclass(frozen=True, slots=True)
class ReplicaButton:
    name: str
    label: str
    href: str
    refusal: str


@dataclass(frozen=True, slots=True)
class ReplicaDetails:
    """A side that is not found has no facts."""

    line: ReplicaLine
    primary: Sequence[Fact]
    replica: Sequence[Fact]
    buttons: Sequence[ReplicaButton]


def present_details(survey: Survey, found: Replicated, audience: Audience) -> ReplicaDetails:
    pair = found.pair
    line = present_line(survey, found)
    return ReplicaDetails(
        line,
        list(_facts(survey, pair.primary)) if pair.primary else (),
        [*_facts(survey, pair.replica), *_start_facts(survey, found, line)] if pair.replica else (),
        [_button(survey, action, sides, audience) for action, sides in _offers(pair)],
    )


def _facts(survey: Survey, side: Side) -> Iterator[Fact]:
    role, names = side.role, survey.names[side.cluster]
    is_current = side.cluster in survey.current
    state = states.role_mark(role).word if is_current else _("Unknown")
    place = f"{state} · {names.get(role.owner, role.owner)}"
    yield Fact(_("Virtual machine"), role.name, page_url("role", side.cluster, role.id), hint=place)
    yield Fact(_("State"), values.word(STATES, side.replication.state if is_current else ReplicationState.UNKNOWN))
    operations = Operation.objects.filter(cluster=survey.clusters[side.cluster], subject=role.id, action__in=ACTIONS)
    if last := operations.order_by("-requested_at").first():
        result = f"{states.mark(states.OPERATION, last.status).word}. {sentence(last.message, names)}"
        href = page_url("operations", side.cluster)
        yield Fact(_("Last operation"), action_label(last.action), href, last.requested_at, "wall", hint=result)


def _start_facts(survey: Survey, found: Replicated, line: ReplicaLine) -> Iterator[Fact]:
    replica, start = found.pair.sides[-1], line.start
    place = _("On %(node)s, with %(memory)s, as number %(place)s in the start order.") % {
        "node": survey.names[replica.cluster].get(found.start.node),
        "memory": values.exact_size(startup_mb(replica)),
        "place": found.place,
    }
    sentences = (*([place] if found.start.verdict.is_yes else ()), *start.reasons, *start.missing, *start.remarks)
    yield Fact(_("Would start"), mark=start.mark, hint=" ".join(dict.fromkeys(sentences)))
    if test := replica.replication.test:
        yield Fact(_("Test machine"), test.name, page_url("role", replica.cluster, test.role) if test.role else "")
    else:
        yield Fact(_("Last test"), line.test.word, at=line.tested_at, show="date")


def _offers(pair: Pair) -> Iterator[tuple[str, Sequence[Side]]]:
    """Yield each action with the sides to try. The primary does not send to an extended replica."""
    primary = [pair.primary] if pair.primary and not pair.is_extended else []
    replica = [pair.replica] if pair.replica else []
    is_in_test = any(side.replication.test for side in replica)
    paused = [side for side in (*replica, *primary) if side.replication.state is ReplicationState.PAUSED]
    yield commands.StopTestFailover.name if is_in_test else commands.StartTestFailover.name, replica
    yield commands.PauseReplication.name, paused or primary or replica
    yield commands.ResumeReplication.name, paused or [*primary, *replica]
    yield commands.Resynchronize.name, primary


def _button(survey: Survey, action: str, sides: Sequence[Side], audience: Audience) -> ReplicaButton:
    label = f"{action_label(action)}…"
    refusals = []
    for side in sides:
        cluster, key = survey.clusters[side.cluster], Key(Role.kind, side.role.id)
        if side.cluster not in survey.current:
            refusals.append(_("No current data of %(cluster)s") % {"cluster": cluster.name})
        elif refusal := links.refusal_text(action, state_of(cluster), key, audience.rights(cluster.pk)):
            refusals.append(refusal)
        else:
            return ReplicaButton(action, label, links.action_url(registry.ACTIONS[action], cluster.slug, [key]), "")
    return ReplicaButton(action, label, "", refusals[0] if refusals else _("Only possible on the other server."))
