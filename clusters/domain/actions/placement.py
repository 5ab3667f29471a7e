"""Actions for affinity rules and the sites of nodes."""

from collections.abc import Callable, Mapping

from clusters.domain.actions import conditions as when
from clusters.domain.actions.cluster import CLUSTER
from clusters.domain.actions.definition import Action, Answer, Group, Make, Question, Risk, kinds
from clusters.domain.actions.nodes import NODE
from clusters.domain.actions.roles import given
from clusters.domain.actions.submenus import ADD, PROPERTIES
from clusters.domain.affinity import RuleType, Strength
from clusters.domain.commands import AddAffinityRule, Command, RemoveAffinityRule, SetAffinityRule, SetSite, Values
from clusters.domain.editing import affinity_changes
from clusters.domain.keys import Key
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.values.traits import Trait

RULE = kinds("rule")
SETTINGS = (
    Question("rule_type", Answer.CHOICE, tuple(RuleType)),
    Question("members", Answer.TEXT),
    Question("strength", Answer.CHOICE, tuple(Strength)),
)


def create(command: Callable[[str, Values], Command], *questions: str) -> Make:
    """Return the function that creates an object with the name and settings that the user entered."""

    def make(key: Key, answers: Mapping[str, str]) -> Command:
        return command(answers["new_name"].strip(), given(answers, *questions))

    return make


def site_effects(state: State, key: Key) -> tuple[Message, ...]:
    """Return when the site takes effect: at the next start or move of roles, or immediately."""
    continuous = Trait.PLACES_CONTINUOUSLY in state.cluster.traits
    return (say("affinity-rule-immediate" if continuous else "sites-decide-at-next-move"),)


def rule_effects(state: State, key: Key) -> tuple[Message, ...]:
    """Return when the rule takes effect: at the next start or move of its roles, or immediately."""
    continuous = Trait.PLACES_CONTINUOUSLY in state.cluster.traits
    return (say("affinity-rule-immediate" if continuous else "anti-affinity-at-next-start"),)


ACTIONS = (
    Action(
        "set-site", NODE, Group.MORE, 31, Risk.REVERSIBLE, "world", SetSite,
        lambda key, answers: SetSite(key.id, answers["site"].strip()),
        when.has_quorum,
        site_effects, questions=(Question("site", Answer.TEXT, clears=True),), submenu=PROPERTIES,
    ),
    Action(
        "add-affinity-rule", CLUSTER, Group.CHANGE, 30, Risk.REVERSIBLE, "affiliate", AddAffinityRule,
        create(AddAffinityRule, "rule_type", "members", "strength"), when.has_quorum, rule_effects,
        questions=(Question("new_name", Answer.TEXT), *SETTINGS), refuses=affinity_changes.refusal, may_move_roles=True,
        submenu=ADD,
    ),
    Action(
        "set-affinity-rule", RULE, Group.CHANGE, 10, Risk.REVERSIBLE, "affiliate", SetAffinityRule,
        lambda key, answers: SetAffinityRule(key.id, given(answers, "rule_type", "members", "strength")),
        when.has_quorum, rule_effects, questions=SETTINGS, refuses=affinity_changes.refusal, may_move_roles=True,
    ),
    Action(
        "remove-affinity-rule", RULE, Group.CHANGE, 20, Risk.REVERSIBLE, "trash", RemoveAffinityRule,
        lambda key, answers: RemoveAffinityRule(key.id), when.has_quorum,
        lambda state, key: (say("roles-stay-without-rule"),),
    ),
)  # fmt: skip
