"""The plan of a patching run: the nodes in their order, and what prevents their drain now."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext

from clustermgr.maintenance.domain.patching.shutdown import NamedMachine
from clustermgr.maintenance.domain.patching.tied_machines import plan_for_node, tied_machines
from clustermgr.maintenance.models import PatchingRun
from clustermgr.maintenance.presenters.patching.answer import run_title
from clustermgr.maintenance.presenters.patching.earlier_runs import earlier_patching
from clustermgr.maintenance.services.patching import run_of
from clusters.domain.actions.definition import ActionContext
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.requests.out_of_service import command_refusal, patching_verdict, run_refusal
from clusters.domain.state import State
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.loses import OutageAnalysis
from clusters.models import Cluster
from clusters.presenters.words.durations import duration
from clusters.presenters.words.names import Names, names_of
from clusters.presenters.words.requesters import requester
from clusters.presenters.words.sentences import sentence, with_remedy
from clusters.presenters.words.states import StateMark, node_mark
from clusters.presenters.words.values import memory

DELAYS = (
    (0, lazy("Now")), (1, lazy("In 1 hour")), (2, lazy("In 2 hours")), (4, lazy("In 4 hours")),
    (8, lazy("In 8 hours")), (12, lazy("In 12 hours")), (24, lazy("In 24 hours")),
)  # fmt: skip
"""When the run begins: hours from now."""
AT_TIME = "time"
"""The choice of a date and time instead."""
RETURN_MINUTES = (10, 15, 30, 60)
MAX_EARLIER = 5


@dataclass(frozen=True, slots=True)
class PlannedNode:
    """A node that can be selected. `problem` says why it could not be drained now."""

    id: str
    name: str
    mark: StateMark
    roles: str
    problem: str
    is_selected: bool
    patched_at: datetime | None

    @property
    def problem_id(self) -> str:
        return f"problem-{self.id.encode().hex()}"


@dataclass(frozen=True, slots=True)
class TiedMachine:
    """A running machine that cannot leave its node, or may be unable to."""

    id: str
    name: str
    node: str
    why: str


@dataclass(frozen=True, slots=True)
class EarlierRun:
    href: str
    started_at: datetime
    started_by: str
    is_open: bool
    result: str


@dataclass(frozen=True, slots=True)
class Plan:
    """The content of `maintenance/patching/plan.html`. `command_refusal` says why the patch command cannot run, and
    `lacks_command` whether none is set. `uses_windows_update`: the command is a scheduled task of the nodes."""

    nodes: tuple[PlannedNode, ...]
    can_restart: bool
    why_no_command: str
    lacks_command: bool
    uses_windows_update: bool
    earlier: tuple[EarlierRun, ...]
    usual: str
    has_pool: bool
    drains_by_priority: bool
    tied: tuple[TiedMachine, ...]

    @property
    def is_any_ready(self) -> bool:
        return any(not node.problem for node in self.nodes)


def present_plan(
    cluster: Cluster, state: State, selected: Collection[str], may_shut_down: Collection[NamedMachine] = ()
) -> Plan:
    """Return the plan. `selected` may be empty."""
    names = names_of(state)
    nodes = usual_order(state)
    if selected:
        nodes.sort(key=lambda node: node.id not in selected)
    analysis = OutageAnalysis(state)
    why_no_command = command_refusal(state, [node.id for node in nodes])
    rows = PatchingRun.objects.filter(cluster=cluster)[:MAX_EARLIER]
    before = earlier_patching(cluster)
    planned = tuple(
        _planned(node, names, analysis, selected, may_shut_down, before.patched_at.get(node.id)) for node in nodes
    )
    return Plan(
        planned,
        can_restart=can_restart(state),
        why_no_command=sentence(why_no_command, names),
        lacks_command=why_no_command.code == "patch-command-not-set",
        uses_windows_update=Trait.WINDOWS in state.cluster.traits,
        earlier=tuple(
            EarlierRun(reverse("patching-run", args=[cluster.slug, row.pk]), row.requested_at, requester(row),
                       row.ended_at is None, run_title(run_of(row)))
            for row in rows
        ),
        has_pool=has_direct_storage(state),
        drains_by_priority="MoveTypeThreshold" in dict(state.cluster.properties),
        tied=tuple(
            TiedMachine(role, names.get(role, role), node.name, sentence(why, names))
            for node in nodes
            for role, why in tied_machines(state, node.id, analysis=analysis).items()
        ),
        usual=_("A node usually takes %(time)s.") % {"time": duration(before.usual)} if before.usual else "",
    )  # fmt: skip


def usual_order(state: State) -> list[Node]:
    """Return the nodes. Those with few roles come first, because their drain is quick."""
    return sorted(state.nodes(), key=lambda node: (len(state.roles_on(node.id)), node.name))


def usual_return_minutes(state: State) -> int:
    """Return how long a node may need to return. Windows installs a part of its updates while it restarts."""
    return 30 if Trait.WINDOWS in state.cluster.traits else 15


def can_restart(state: State) -> bool:
    """Return whether the console can restart a node."""
    context = ActionContext(state)
    check = ACTIONS["restart-node"].check
    return any(check(context, Key("node", node.id)) == NOTHING for node in state.nodes())


def _planned(
    node: Node,
    names: Names,
    analysis: OutageAnalysis,
    selected: Collection[str],
    may_shut_down: Collection[NamedMachine],
    patched_at: datetime | None,
) -> PlannedNode:
    state = analysis.state
    is_selected = node.id in selected if selected else node.state in IN_SERVICE and not run_refusal(state, [node.id])
    roles = state.roles_on(node.id)
    count = sum(role.is_workload for role in roles)
    text = ngettext("%(count)s role", "%(count)s roles", count) % {"count": count}
    if not node.is_memory_unknown and (used := sum(role.known_memory_mb for role in roles)):
        text = _("%(roles)s, %(memory)s") % {"roles": text, "memory": memory(used)}
    machines, problem = plan_for_node(state, node.id, may_shut_down, analysis=analysis)
    stopped = {machine.role for machine in machines}
    if not problem:
        missing = patching_verdict(state, node.id, analysis=analysis).missing
        problem = next((one.message for one in missing if not one.roles or set(one.roles) - stopped), NOTHING)
    return PlannedNode(node.id, node.name, node_mark(node), text, with_remedy(problem, names), is_selected, patched_at)
