"""What the panel "Load balancing" of a cluster shows: recommended moves, and when the cluster balances itself."""

import json
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import islice

from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.domain.actions import permits
from clusters.domain.actions.definition import ActionContext, Tier
from clusters.domain.actions.permits import Rights
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.commands import CLUSTER
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, say
from clusters.domain.placement.balancing import Mode, ProcessorUse, Recommendation, level, mode, recommend
from clusters.domain.state import State
from clusters.ledger.readings.spans import HOUR
from clusters.ledger.readings.stored import latest_at, mean_processor_use
from clusters.models import Cluster
from clusters.operations.services import connection_error
from clusters.presenters.actions.links import action_url
from clusters.presenters.current_state import snapshot_of, state_of
from clusters.presenters.lists.rows import href
from clusters.presenters.words.names import names_of
from clusters.presenters.words.questions import choice_label
from clusters.presenters.words.sentences import sentence
from vms.domain.balancing import movable, refusal
from vms.domain.items import VirtualMachine

MEASURED = timedelta(minutes=5)
MAX_MOVES = 8

_latest: dict[int, tuple[object, tuple[ProcessorUse, tuple[Recommendation, ...]]]] = {}
"""By cluster: the latest result, with the version of the cluster and the minute. Every open page requests it often."""


@dataclass(frozen=True, slots=True)
class ProposedMove:
    """A recommended live migration. `values` are what its button sends, as JSON."""

    name: str
    href: str
    source: str
    target: str
    reason: str
    values: str


@dataclass(frozen=True, slots=True)
class Balancing:
    """The content of the panel. `has_more`: further moves are not listed.

    `answer` is shown if there are no moves. `refusal` says why the user cannot carry them out now. `settings` is the
    URL of the dialog that changes the settings, or "" if the user cannot change them.
    """

    mode: str
    level: str
    moves: tuple[ProposedMove, ...]
    has_more: bool
    answer: str
    refusal: str
    request: str
    settings: str


def present_balancing(cluster: Cluster, rights: Rights, now: datetime) -> Balancing:
    """Return the panel of a cluster. `now` is wall time."""
    state = state_of(cluster)
    context = ActionContext(state)
    names = names_of(state)
    action = ACTIONS["set-balancer"]
    use, found = _use_and_moves(cluster, now, context)
    answer = _answer(state, use)
    denials = [permits.refusal(rights, "live-migrate", state, Key("role", move.role)) for move in found[:MAX_MOVES]]
    denied = denials[0] if denials and all(denials) else NOTHING
    why_not = (
        say("needs-operator") if rights is Tier.READER else denied or connection_error(cluster) or refusal(context)
    )
    may_change = action.applies(state, CLUSTER) and not permits.operator_refusal(rights)
    return Balancing(
        mode=choice_label("balancer_mode", str(int(mode(state.cluster)))),
        level=choice_label("balancer_level", str(int(level(state.cluster)))),
        moves=tuple(_move(cluster, state, move, names) for move in found[:MAX_MOVES]),
        has_more=len(found) > MAX_MOVES,
        answer=answer or _("No moves are recommended."),
        refusal=sentence(why_not, names),
        request=f"{reverse('do', args=[cluster.slug, 'live-migrate'])}?kind=role",
        settings=action_url(action, cluster.slug, [CLUSTER]) if may_change else "",
    )


def recommendations(cluster: Cluster, state: State, now: datetime) -> tuple[tuple[Recommendation, ...], str]:
    """Return the first recommended moves, and why there can be none, or "". `now` is wall time."""
    use, found = _use_and_moves(cluster, now, ActionContext(state))
    return found, _answer(state, use)


def _use_and_moves(
    cluster: Cluster, now: datetime, context: ActionContext
) -> tuple[ProcessorUse, tuple[Recommendation, ...]]:
    """Return the processor use, and the recommended moves. Both are kept until the cluster changes or a minute ends."""
    snapshot = snapshot_of(cluster)
    version = snapshot.epoch, snapshot.seq, latest_at(cluster.pk), HOUR.start(now)
    latest = _latest.get(cluster.pk)
    if latest and latest[0] == version:
        return latest[1]
    use = _processor_use(cluster, context.state, now)
    moves = () if _answer(context.state, use) else recommend(context.state, use, movable(context))
    result = use, tuple(islice(moves, MAX_MOVES + 1))
    _latest[cluster.pk] = version, result
    return result


def _answer(state: State, use: ProcessorUse) -> str:
    """Return why no moves can be recommended, or ""."""
    if mode(state.cluster) is Mode.ALWAYS:
        return _("The cluster moves virtual machines away from overloaded nodes itself.")
    if not state.cluster.has_quorum:
        return _("Moves are recommended only while the cluster has quorum.")
    is_known = use.nodes or any(node.memory for node in state.nodes())
    return "" if is_known else _("The memory and processor use of the nodes is unknown.")


def _processor_use(cluster: Cluster, state: State, now: datetime) -> ProcessorUse:
    used = mean_processor_use(cluster.pk, now - MEASURED)
    machines = ((machine, used.get(Key("role", machine.id))) for machine in state.all(VirtualMachine))
    return ProcessorUse(
        {key.id: share for key, share in used.items() if key.kind == Node.kind},
        {machine.id: share * machine.cpus for machine, share in machines if share is not None and machine.cpus},
    )


def _move(cluster: Cluster, state: State, found: Recommendation, names: Mapping[str, str]) -> ProposedMove:
    role = state.find(Role, found.role)
    reason = sentence(found.reason, names)
    return ProposedMove(
        role.name if role else found.role,
        href("role", cluster.slug, found.role),
        names.get(found.source, found.source),
        names.get(found.target, found.target),
        reason,
        json.dumps({"key": found.role, "target": found.target, "reason": reason}),
    )


def panel_url(slug: str) -> str:
    """Return the URL of the panel on the overview."""
    return reverse("balancing", args=[slug])
