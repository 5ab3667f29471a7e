"""Commands for affinity rules, for sets of roles that start together, and for the sites of nodes."""

from dataclasses import dataclass

from clusters.domain.affinity import AffinityRule
from clusters.domain.commands.definition import Command, OfNode, Replay, WithValues, as_command
from clusters.domain.commands.values import Values, present_values
from clusters.domain.items import GroupSet, Node
from clusters.domain.keys import Key
from clusters.domain.state import State

RULE_VALUES: Values = tuple((name, "") for name in ("rule_type", "strength", "members"))
SET_VALUES: Values = tuple((name, "") for name in ("members", "providers", "trigger", "startup_delay_s"))


@dataclass(frozen=True, slots=True)
class OfRule(Command):
    """A command for an affinity rule. `rule` is its name.

    Values are `rule_type`, `strength` and `members`, the names of roles with commas.
    """

    rule: str

    @property
    def subject(self) -> Key:
        return Key("rule", self.rule)


@as_command("add-affinity-rule", Replay.CONVERGE)
class AddAffinityRule(WithValues, OfRule):
    """Create a rule, as `New-ClusterAffinityRule` does."""

    def undo(self, before: State) -> Command:
        return RemoveAffinityRule(self.rule)


@as_command("set-affinity-rule", Replay.CONVERGE)
class SetAffinityRule(WithValues, OfRule):
    """Change a rule."""

    def undo(self, before: State) -> Command | None:
        rule = before.find(AffinityRule, self.rule)
        return SetAffinityRule(self.rule, present_values(rule, RULE_VALUES)) if rule else None


@as_command("remove-affinity-rule", Replay.CONVERGE, scenario="remove-rule <name>")
class RemoveAffinityRule(OfRule):
    """Remove a rule. Its roles stay where they are."""

    def undo(self, before: State) -> Command | None:
        rule = before.find(AffinityRule, self.rule)
        return AddAffinityRule(self.rule, present_values(rule, RULE_VALUES)) if rule else None


@dataclass(frozen=True, slots=True)
class OfStartSet(Command):
    """A command for a set of roles that start together. `start_set` is its name.

    Values are `members` and `providers`, the names of roles and of earlier sets with commas, `trigger` and
    `startup_delay_s`.
    """

    start_set: str

    @property
    def subject(self) -> Key:
        return Key("set", self.start_set)


@as_command("add-start-set", Replay.CONVERGE)
class AddStartSet(WithValues, OfStartSet):
    """Create a set, as `New-ClusterGroupSet` does."""

    def undo(self, before: State) -> Command:
        return RemoveStartSet(self.start_set)


@as_command("change-start-set", Replay.CONVERGE)
class ChangeStartSet(WithValues, OfStartSet):
    """Change a set."""

    def undo(self, before: State) -> Command | None:
        group = before.find(GroupSet, self.start_set)
        return ChangeStartSet(self.start_set, present_values(group, SET_VALUES)) if group else None


@as_command("remove-start-set", Replay.CONVERGE, scenario="remove-set <name>")
class RemoveStartSet(OfStartSet):
    """Remove a set. Its roles then start by priority only."""

    def undo(self, before: State) -> Command | None:
        group = before.find(GroupSet, self.start_set)
        return AddStartSet(self.start_set, present_values(group, SET_VALUES)) if group else None


@as_command("set-site", Replay.CONVERGE, scenario="set-site <object>... [site=<text>]")
class SetSite(OfNode):
    """Change the site of a node, as `Set-ClusterFaultDomain` does; "" for none."""

    site: str

    def undo(self, before: State) -> Command | None:
        node = before.find(Node, self.node)
        return SetSite(self.node, node.site) if node else None
