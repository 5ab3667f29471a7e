"""What a patching run asks a person, and the decisions that users can take."""

from dataclasses import dataclass
from urllib.parse import urlencode

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clustermgr.maintenance.domain.patching.choices import for_node
from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clusters.domain.items import Node
from clusters.domain.messages import say
from clusters.domain.pools.maintenance_mode import needs_maintenance_step, nodes_in_maintenance
from clusters.domain.requests.out_of_service import immediate_restart_refusal
from clusters.domain.values.impact import MORE_THAN_CONFIRMED
from clusters.domain.values.node_states import IN_SERVICE
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.forecasts.present_verdicts import verdict_on_restart
from clusters.presenters.words.names import Names
from clusters.presenters.words.sentences import sentence, with_remedy
from clusters.presenters.words.states import StateMark, node_mark

DECISIONS = {
    "confirm": lazy("%(node)s is patched"),
    "skip": lazy("Skip %(node)s"),
    "retry": lazy("Try %(node)s again"),
    "go-on": lazy("Continue without %(node)s"),
    "pause": lazy("Pause the run"),
    "resume": lazy("Resume the run"),
    "stop": lazy("Stop the run"),
    "end": lazy("End the run now"),
}


@dataclass(frozen=True, slots=True)
class Button:
    """A decision that the user can take now."""

    label: str
    href: str
    is_primary: bool = False


@dataclass(frozen=True, slots=True)
class Question:
    """What waits for a person."""

    title: str
    text: str
    mark: StateMark
    buttons: tuple[Button, ...]


@dataclass(frozen=True, slots=True)
class Buttons:
    """Creates the buttons of one run. `href` is the URL of its decisions."""

    href: str
    names: Names

    def button(self, decision: str, node: str = "", is_primary: bool = False) -> Button:
        """Return the button for a decision about a node, or about the whole run."""
        label = str(DECISIONS[decision]) % {"node": self.names.get(node, node)}
        return Button(label, self._url(decision, node), is_primary)

    def return_now(self, node: str, is_primary: bool = False) -> Button:
        """Return the button that puts a drained node back into service without patching it."""
        return Button(_("Return this node now"), self._url("skip", node), is_primary)

    def _url(self, decision: str, node: str) -> str:
        return f"{self.href}?{urlencode({'decision': decision, 'node': node})}"


def present_question(cluster: Cluster, run: Run, work: NodeWork, buttons: Buttons) -> Question:
    """Return what the run needs to know about a node that waits for a person."""
    node = state_of(cluster).find(Node, work.node)
    if work.stage is PatchingStage.DRAINED:
        return _return_or_confirm(work, node, buttons) if run.stopping else _install(cluster, work, node, buttons)
    text = sentence(work.message, buttons.names)
    if work.message.code == MORE_THAN_CONFIRMED:
        advice = _("Remove the cause, or carry out this step from the menu of the node. Then try again.")
        text = f"{text} {advice}"
    return Question(
        _("%(node)s needs a decision") % {"node": buttons.names.get(work.node, work.node)},
        text,
        _mark(node),
        tuple(buttons.button(choice, work.node) for choice in for_node(run, work)),
    )


def _install(cluster: Cluster, work: NodeWork, node: Node | None, buttons: Buttons) -> Question:
    text = _(
        "No role runs on this node. Confirm when the updates are installed. The run continues when the node is up "
        "again."
    )
    mark = _mark(node)  # of a node that is restarting already
    if node and node.state in IN_SERVICE:
        verdict = verdict_on_restart(cluster, node.id)
        if reason := immediate_restart_refusal(state_of(cluster), node, verdict):
            text = sentence(reason, buttons.names)
            mark = StateMark("warn", "warn", _("Do not restart yet"))
        elif needs_maintenance_step(state_of(cluster)) and node.id not in nodes_in_maintenance(state_of(cluster)):
            text = sentence(say("verdict-pool-needs-maintenance-mode"), buttons.names)
            mark = StateMark("warn", "warn", _("Do not restart yet"))
        elif verdict.missing:
            text = f"{with_remedy(verdict.missing[0].message, buttons.names)} {text}"
            mark = StateMark("unknown", "unk", _("Unknown"))
        else:
            mark = StateMark("good", "calm", _("Safe to restart"))
    title = _("Install the updates on %(node)s and restart it") % {"node": buttons.names.get(work.node, work.node)}
    choices = buttons.button("confirm", work.node, is_primary=True), buttons.button("skip", work.node)
    return Question(title, text, mark, choices)


def _return_or_confirm(work: NodeWork, node: Node | None, buttons: Buttons) -> Question:
    """Return the question about a drained node of a run that is stopping: it need not be patched any more."""
    return Question(
        _("%(node)s is still drained") % {"node": buttons.names.get(work.node, work.node)},
        _("The run ends when the node is back in service. If you have already installed its updates, confirm that."),
        _mark(node),
        (buttons.return_now(work.node, is_primary=True), buttons.button("confirm", work.node)),
    )


def _mark(node: Node | None) -> StateMark:
    return node_mark(node) if node else StateMark("unknown", "unk", _("Unknown"))
