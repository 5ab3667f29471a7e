"""Actions that change networks, and which of them carry live migrations."""

from clusters.domain.actions import conditions as when
from clusters.domain.actions.definition import Action, Answer, Group, Question, Risk, kinds
from clusters.domain.actions.submenus import MORE_SETTINGS, PROPERTIES
from clusters.domain.commands import SetMigrationNetworks, SetNetwork
from clusters.domain.editing import networks
from clusters.domain.messages import say
from clusters.domain.states import NetworkUse

USES = tuple(use.value for use in (NetworkUse.CLUSTER_AND_CLIENT, NetworkUse.CLUSTER_ONLY, NetworkUse.NONE))

ACTIONS = (
    # For a single network, a page also changes the name and the metric.
    Action(
        "set-network", kinds("network"), Group.CHANGE, 10, Risk.REVERSIBLE, "settings", SetNetwork,
        lambda key, answers: SetNetwork(key.id, (("use", answers["use"]),)), when.has_quorum,
        lambda state, key: (say("unused-networks-without-traffic"),),
        questions=(Question("use", Answer.CHOICE, USES),), refuses=networks.refusal, submenu=PROPERTIES,
    ),
    Action(
        "set-migration-networks", kinds("cluster"), Group.CHANGE, 30, Risk.REVERSIBLE, "arrows-right-left",
        SetMigrationNetworks,
        lambda key, answers: SetMigrationNetworks(tuple(filter(None, answers["networks"].split(",")))),
        when.has_quorum, questions=(Question("networks", Answer.TEXT),), refuses=networks.refusal,
        submenu=MORE_SETTINGS,
    ),
)  # fmt: skip
