"""Actions that differ on Pacemaker clusters: what Pacemaker does differently is refused in advance."""

from dataclasses import replace

import pytest

from clustermgr.backends.pacemaker.state.nodes import TRAITS
from clusters.domain.actions.definition import Tier
from clusters.domain.actions.registry import ACTIONS, consequences, menu
from clusters.domain.items import Node, Resource
from clusters.domain.keys import Key
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.states import NodeState
from clusters.domain.values.traits import Trait
from tests.support.small_cluster import VM, WEB, cluster, node, refusal


def offered(state: State, kind: str, identity: str) -> set[str]:
    return {entry.action.name for entry in menu(state, [Key(kind, identity)], Tier.OPERATOR)}


@pytest.mark.parametrize(("action", "given", "reason"), [
    ("pause", node(), "pause-always-drains"),
    ("pause-drain", node(), ""),
    ("force-quorum", node(NodeState.DOWN), "only-normal-start"),
    ("start-node-to-join", node(NodeState.DOWN), "only-normal-start"),
    ("start-node", node(NodeState.DOWN), ""),
    ("fence", node(NodeState.UNKNOWN), ""),
    ("fence", node(), ""),
])  # fmt: skip
def test_actions_that_pacemaker_does_not_have_are_refused(action: str, given: Node, reason: str) -> None:
    assert refusal(action, cluster(given, traits=TRAITS), "node", "N1").code == reason


@pytest.mark.parametrize(("hint", "action", "other_action"), [
    (Message(""), "cluster-maintenance-on", "cluster-maintenance-off"),
    (say("cluster-maintenance-mode"), "cluster-maintenance-off", "cluster-maintenance-on"),
])  # fmt: skip
def test_maintenance_mode_can_be_turned_on_or_off(hint: Message, action: str, other_action: str) -> None:
    actions = offered(cluster(traits=TRAITS, hint=hint), "cluster", "self")
    assert action in actions
    assert other_action not in actions


@pytest.mark.parametrize("locked", [True, False])
def test_management_of_a_role_can_be_disabled_or_enabled(locked: bool) -> None:
    actions = offered(cluster(Resource("r", "r", "web", locked=locked), traits=TRAITS), "role", "web")
    assert ("manage" in actions, "unmanage" in actions) == (locked, not locked)


@pytest.mark.parametrize(("state", "is_offered"), [
    (NodeState.UNKNOWN, True), (NodeState.UP, False), (NodeState.DOWN, False),
])  # fmt: skip
def test_only_a_lost_node_can_be_confirmed_as_off(state: NodeState, is_offered: bool) -> None:
    actions = offered(cluster(node(state), traits=TRAITS), "node", "N1")
    assert ("confirm-off" in actions) is is_offered


def test_a_simulated_cluster_does_not_have_these_actions() -> None:
    simulated = cluster(VM)
    assert not {"manage", "unmanage"} & offered(simulated, "role", "web")
    assert not {"cluster-maintenance-on"} & offered(simulated, "cluster", "self")


@pytest.mark.parametrize(
    ("action", "traits", "codes"), [
        ("set-anti-affinity", TRAITS, ["anti-affinity-preferred", "roles-separated-immediately"]),
        ("set-apart-always", TRAITS, ["anti-affinity-enforced", "roles-separated-immediately"]),
        ("set-anti-affinity", (), ["anti-affinity-at-next-start"]),
    ],
)  # fmt: skip
def test_anti_affinity_describes_its_effect(action: str, traits: tuple[Trait, ...], codes: list[str]) -> None:
    messages = consequences(ACTIONS[action], cluster(traits=traits), [Key("role", "web")])
    assert [message.code for message in messages] == codes


@pytest.mark.parametrize(("traits", "count"), [(TRAITS, 2), ((), 0)])
def test_failure_limits_use_the_terms_of_the_cluster(traits: tuple[Trait, ...], count: int) -> None:
    actions = offered(cluster(VM, traits=traits), "role", "web")
    assert len(actions & {"set-failures", "set-apart-always"}) == count
    assert ("set-failover" in actions) is (count == 0)


def test_the_dialog_shows_the_current_failure_policy() -> None:
    state = cluster(replace(WEB, failing=(say("fails-restarts-on-node"),)), traits=TRAITS)
    messages = consequences(ACTIONS["set-failures"], state, [Key("role", WEB.id)])
    assert [message.code for message in messages] == [
        "fails-restarts-on-node",
        "limits-on-one-node",
        "limits-use-defaults",
    ]


@pytest.mark.parametrize(("owner", "code"), [("N1", "machine-continues-unmanaged"), ("", "machine-stays-off")])
def test_removing_a_machine_describes_its_effect(owner: str, code: str) -> None:
    state = cluster(replace(WEB, owner=owner), traits=TRAITS)
    messages = consequences(ACTIONS["remove-machine"], state, [Key("role", "web")])
    assert [message.code for message in messages] == ["machine-leaves-cluster", code, "role-settings-deleted"]


@pytest.mark.parametrize(("traits", "refused"), [
    ((Trait.ALWAYS_DRAINS,), {"pause"}),
    ((Trait.NORMAL_START_ONLY,), {"start-node-to-join", "force-quorum"}),
    ((), set()),
])  # fmt: skip
def test_a_new_type_of_cluster_behaves_according_to_its_traits(traits: tuple[Trait, ...], refused: set[str]) -> None:
    up, down = (
        cluster(profile="Pacemaker-like 9", traits=traits),
        cluster(node(NodeState.DOWN), profile="Pacemaker-like 9", traits=traits, has_quorum=False),
    )
    states = {"pause": up, "start-node-to-join": down, "force-quorum": down}
    assert {action for action, state in states.items() if refusal(action, state, "node", "N1")} == refused


@pytest.mark.parametrize(("trait", "kind", "identity", "actions"), [
    (Trait.MAINTENANCE, "node", "N1", {"node-maintenance-on"}),
    (Trait.FENCING, "node", "N1", {"fence"}),
    (Trait.COUNTS_FAILURES_PER_NODE, "role", "web", {"clean-up", "set-failures"}),
    (Trait.PLACES_CONTINUOUSLY, "role", "web", {"set-apart-always"}),
])  # fmt: skip
def test_a_trait_adds_its_actions_for_any_product(trait: Trait, kind: str, identity: str, actions: set[str]) -> None:
    without_trait, with_trait = (
        offered(cluster(profile="Windows Server 2031", traits=traits), kind, identity) for traits in ((), (trait,))
    )
    assert with_trait - without_trait == actions
