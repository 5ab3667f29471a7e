"""The quorum settings of a cluster whose settings the console only shows, with their meaning."""

from dataclasses import dataclass

from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.commands import CLUSTER, SetWitness
from clusters.domain.commands.quorum import present_settings
from clusters.domain.items import ClusterInfo, Witness
from clusters.domain.limits import Refusals
from clusters.domain.state import State
from clusters.domain.states import WitnessKind
from clusters.domain.versions.windows_versions import is_windows
from clusters.presenters.editing.quorum_changes import witness_text
from clusters.presenters.words.fields import value_word
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.values import QUORUM_MODELS, word

SWITCHES: dict[str, Promise] = {
    "quorum.two_node": lazy("With two nodes, one node is enough for quorum. Fencing decides which node continues."),
    "quorum.wait_for_all": lazy("After a complete stop, the cluster starts only when all nodes have been seen."),
    "quorum.last_man_standing": lazy(
        "The cluster counts the votes again after a failure, so that it can continue with fewer nodes."
    ),
    "quorum.auto_tie_breaker": lazy("If the cluster splits into two halves, one of them continues."),
    "quorum.allow_downscale": lazy("Nodes that are shut down in order no longer count."),
}
"""Options that are on or off. The names are those in corosync.conf."""

VALUES: dict[str, Promise] = {
    "quorum.expected_votes": lazy("The number of votes if all nodes are present."),
    "quorum.last_man_standing_window": lazy("Milliseconds from a failure until the votes are counted again."),
    "quorum.auto_tie_breaker_node": lazy("The half with this node continues: the lowest or highest id, or a list."),
    "quorum.device.model": lazy("Type of the quorum device, a computer outside the cluster that also votes."),
    "quorum.device.host": lazy("Address of the quorum device."),
    "quorum.device.votes": lazy("Votes of the quorum device."),
    "quorum.device.algorithm": lazy(
        "ffsplit: one of two halves continues. lms: the cluster can continue with the last node."
    ),
    "quorum.device.tie_breaker": lazy("The node whose half the quorum device prefers."),
    "no-quorum-policy": lazy("What nodes without quorum do with their roles."),
}
"""Options with a value."""


@dataclass(frozen=True, slots=True)
class Option:
    name: str
    value: str
    meaning: str


@dataclass(frozen=True, slots=True)
class ShownQuorum:
    """The content of `clusters/quorum/shown.html`. `reason` says why the console cannot change the options."""

    info: ClusterInfo | None
    options: tuple[Option, ...]
    reason: str


def present_options(state: State) -> ShownQuorum:
    """Return the present settings, and the votes if they are known."""
    info = state.cluster
    options = _windows_options(state) if is_windows(info) else _corosync_options(info)
    reason = sentence(Refusals(state).reason(SetWitness, CLUSTER), names_of(state))
    return ShownQuorum(None if info.has_quorum is None else info, tuple(options), reason)


def _windows_options(state: State) -> list[Option]:
    now = present_settings(state)
    witness = state.find(Witness, "witness")
    voters = [node.name for node in state.nodes() if node.assigned_vote and not now.disk_only]
    model = word(QUORUM_MODELS, state.cluster.quorum_model)
    options = [
        Option(_("Quorum model"), model, ""),
        Option(_("Witness"), witness_text(state, now), _("The witness decides if the nodes split into two halves.")),
        Option(_("Voting nodes"), ", ".join(voters) or _("None"), ""),
        Option(
            _("Dynamic quorum"),
            _("On") if now.dynamic else _("Off"),
            _("The cluster counts the votes again after a failure, so that it can continue with fewer nodes."),
        ),
    ]
    if witness and witness.type is not WitnessKind.NONE:
        options.insert(2, Option(_("Witness status"), value_word(witness.kind, "state", witness.state), ""))
    return options


def _corosync_options(info: ClusterInfo) -> list[Option]:
    """Return the known options, those that are on first."""
    values = dict(info.properties)
    switches = sorted((name for name in SWITCHES if name in values), key=lambda name: values[name] not in ("1", "yes"))
    options = [
        Option(_label(name), _("On") if values[name] in ("1", "yes") else _("Off"), str(SWITCHES[name]))
        for name in switches
    ]
    options += [Option(_label(name), values[name], str(text)) for name, text in VALUES.items() if name in values]
    return options


def _label(name: str) -> str:
    return name.removeprefix("quorum.")
