"""Five things to try on the demo. A step only opens a page, with an object for which its action is possible now."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from datetime import timedelta
from urllib.parse import urlencode

from django.contrib.auth.models import User
from django.urls import reverse
from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as lazy

from clusters.access.first_steps import stored_steps
from clusters.access.permissions import Audience
from clusters.domain.actions.definition import Tier
from clusters.domain.actions.permits import Rights
from clusters.domain.actions.registry import ACTIONS, check_action
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import Item, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.states import NodeState, RoleState
from clusters.domain.times.moments import with_moment
from clusters.domain.values.registries import ListRegistry
from clusters.ledger.past import states as past
from clusters.models import Cluster, Incident
from clusters.presenters.actions.links import action_url
from clusters.presenters.board.looks import VIEW
from clusters.presenters.current_state import state_of

SAMPLE = "amsterdam"
# Preferred while they are available. Neither node fails in the demo's past, so a power cut is a new incident.
MACHINE = "APP-PROD-07"  # no rule keeps it apart from another machine, so it may go to any node
DRAINED_NODE = "AMS-HV02"
FAILING_NODE = "AMS-HV03"
AFTER_FAILURE = timedelta(minutes=1)  # by then, the roles of the node have restarted
BEFORE_FAILURE = timedelta(seconds=5)
WITHOUT_FAILURE = timedelta(minutes=10)


@dataclass(frozen=True, slots=True)
class FirstStep:
    name: str
    icon: str
    title: Promise
    text: Promise


MOVE = FirstStep(
    "move", "arrows-right-left", lazy("Move a machine"), lazy("Drag it to another node while it keeps running.")
)
DRAIN = FirstStep("drain", "door-exit", lazy("Drain a node"), lazy("See the plan before anything moves."))
POWER = FirstStep("power", "bolt", lazy("Cut the power"), lazy("Watch the failover, also in a second window."))
BACK = FirstStep("back", "history", lazy("Look back"), lazy("See the cluster as it was earlier."))
BULK = FirstStep("bulk", "pencil", lazy("Edit in bulk"), lazy("Change all VDI machines together."))

FURTHER_STEPS: ListRegistry[Callable[[Audience], tuple[FirstStep, str] | None]] = ListRegistry()
"""Functions that return a step of another app with its URL, if users with these permissions can take it."""


@dataclass(frozen=True, slots=True)
class OfferedSteps:
    """The content of `clusters/start/first_steps.html`."""

    steps: tuple[FirstStep, ...]
    tried: frozenset[str]


def present_first_steps(user: User, audience: Audience, readable: Sequence[Cluster]) -> OfferedSteps | None:
    """Return None if there are none, or if the user has dismissed them."""
    if demo_of(readable) is None or (stored := stored_steps(user)).dismissed:
        return None
    steps = tuple(step for step, _url in possible_steps(user, audience, readable))
    return (
        OfferedSteps(steps, frozenset(step.name for step in steps if step.name in stored.tried_steps))
        if steps
        else None
    )


def demo_of(readable: Sequence[Cluster]) -> Cluster | None:
    """Return the large cluster of the demo, unless the user also has a real cluster."""
    if any(not cluster.is_simulated for cluster in readable):
        return None
    demos = (one for one in readable if isinstance(one.options, dict) and one.options.get("sample") == SAMPLE)
    return min(demos, key=lambda cluster: cluster.pk, default=None)


def possible_steps(user: User, audience: Audience, readable: Sequence[Cluster]) -> list[tuple[FirstStep, str]]:
    """Return the steps that the user may take now, each with the URL that it opens."""
    demo = demo_of(readable)
    if demo is None:
        return []
    state = state_of(demo)
    rights = audience.rights(demo.pk)
    running = [role for role in state.all(Role) if role.state is RoleState.ONLINE]
    nodes = [node for node in state.nodes() if node.state is NodeState.UP and state.roles_on(node.id)]
    board = f"{reverse('nodes', args=[demo.slug])}?view={VIEW}"
    steps = []
    if key := _suitable("live-migrate", running, MACHINE, state, rights):
        steps.append((MOVE, f"{board}&{urlencode({'sel': key.id, 'hint': 'drag'})}"))
    if key := _suitable("pause-drain", nodes, DRAINED_NODE, state, rights):
        steps.append((DRAIN, action_url(ACTIONS["pause-drain"], demo.slug, [key])))
    if key := _suitable("break-power", nodes, FAILING_NODE, state, rights):
        steps.append((POWER, f"{reverse('break', args=[demo.slug])}?{urlencode({'sel': key.id})}"))
    if earlier := _earlier(demo, board):
        steps.append((BACK, earlier))
    if user.is_staff and rights is Tier.OPERATOR:
        query = urlencode({"q": "VDI", "cluster__id__exact": demo.pk})
        steps.append((BULK, f"{reverse('admin:vms_virtualmachine_changelist')}?{query}"))
    return [*steps, *filter(None, (find(audience) for find in FURTHER_STEPS))]


def _suitable(name: str, items: Iterable[Item], preferred: str, state: State, rights: Rights) -> Key | None:
    action = ACTIONS[name]
    for key in sorted(map(key_of, items), key=lambda key: (key.id != preferred, key.id)):
        if action.applies(state, key) and not check_action(action, state, [key], rights).refusal:
            return key
    return None


def _earlier(demo: Cluster, board: str) -> str:
    """Return the board just before the last failure of a node, or else of ten minutes ago; "" without a history."""
    first = past.first_moment(demo.pk)
    now = past.present_moment(demo.pk)
    if first is None or now is None:
        return ""
    failures = Incident.objects.filter(
        cluster=demo, rule=RuleCode.NODE_DOWN, began_at__range=(first, now - AFTER_FAILURE)
    )
    began = failures.order_by("-began_at").values_list("began_at", flat=True).first()
    return with_moment(board, max(first, began - BEFORE_FAILURE if began else now - WITHOUT_FAILURE))
