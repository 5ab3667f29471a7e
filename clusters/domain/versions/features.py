"""What a version of Windows Server cannot do.

The console asks here before it accepts a command, and the simulated cluster before it carries one out. Menus, dialogs,
forms, imported files, plans and scenarios therefore get the same answer. `vms` adds the rules of its commands.
"""

from collections.abc import Callable, Mapping

from clusters.domain import commands
from clusters.domain.affinity import AffinityRule, Strength
from clusters.domain.commands import Command
from clusters.domain.items import Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.states import Priority
from clusters.domain.values.priorities import PRIORITIES, priority
from clusters.domain.values.registries import Registry
from clusters.domain.values.traits import Trait
from clusters.domain.versions.profiles import Profile
from clusters.domain.versions.windows_versions import windows_version

Rule = Callable[[State, Command, Profile], Message]
"""Return why the version cannot carry out the command with these values, or NOTHING."""

Feature = tuple[Callable[[Profile], bool], str]
"""Whether a version has the feature, and the message for versions without it."""

AFFINITY: Feature = (lambda profile: profile.affinity_rules), "affinity-rules-not-in-version"
START_SETS: Feature = (lambda profile: profile.start_sets), "start-sets-not-in-version"
FEATURES: Mapping[type, Feature] = {
    commands.AddAffinityRule: AFFINITY, commands.SetAffinityRule: AFFINITY, commands.RemoveAffinityRule: AFFINITY,
    commands.AddStartSet: START_SETS, commands.ChangeStartSet: START_SETS, commands.RemoveStartSet: START_SETS,
    commands.SetSite: (lambda profile: profile.start_sets, "sites-not-in-version"),
}  # fmt: skip
"""Commands that need a feature."""


def missing_feature(state: State, command: type) -> Message:
    """Return why the version never accepts this kind of command, or NOTHING. Menus show it."""
    profile = windows_version(state.cluster)
    feature = FEATURES.get(command)
    if profile is None or feature is None or feature[0](profile):
        return NOTHING
    return say(feature[1], version=profile.label)


def not_in_version(state: State, command: Command) -> Message:
    """Return why the cluster's version of Windows refuses the command, or NOTHING."""
    profile = windows_version(state.cluster)
    rule = COMMAND_RULES.get(type(command))
    refused = missing_feature(state, type(command))
    return refused or (rule(state, command, profile) if profile and rule else NOTHING)


def known_priorities(state: State, present: int | None = None) -> tuple[int, ...]:
    """Return the startup priorities that the cluster offers, with the present one of a role."""
    if Trait.PLACES_CONTINUOUSLY in state.cluster.traits:  # it starts every role that is not taken offline
        return tuple(priority for priority in PRIORITIES if priority != Priority.NO_AUTO_START or priority == present)
    profile = windows_version(state.cluster)
    if profile is None:
        return PRIORITIES
    return tuple(priority for priority in PRIORITIES if not priority_refusal(profile, priority, present))


def priority_refusal(profile: Profile, priority: int, present: int | None = None) -> Message:
    """Return that the version has no such priority, or NOTHING. Before 2012, roles only start automatically or not."""
    is_known = profile.priorities or priority in (Priority.MEDIUM, Priority.NO_AUTO_START, present)
    return NOTHING if is_known else say("priority-not-in-version", version=profile.label)


def role_priority_refusal(state: State, profile: Profile, role_id: str, values: Mapping[str, str]) -> Message:
    """Return why a role cannot get the priority in these values, or NOTHING. Its present priority stays possible."""
    role = state.find(Role, role_id)
    try:
        wanted = priority(values.get("priority", "medium"))
    except ValueError:
        return NOTHING  # reported with the other invalid values
    return priority_refusal(profile, wanted, role.priority if role else None)


def _role_rule(state: State, command: Command, profile: Profile) -> Message:
    assert isinstance(command, commands.SetRole)
    return role_priority_refusal(state, profile, command.role, dict(command.values))


def _new_role_rule(state: State, command: Command, profile: Profile) -> Message:
    assert isinstance(command, commands.CreateRole)
    return priority_refusal(profile, command.priority)


def has_preferred_rules(state: State) -> bool:
    """Return whether an affinity rule can be preferred. Real clusters have `SoftAntiAffinity` since 2025."""
    profile = windows_version(state.cluster)
    return Trait.WINDOWS not in state.cluster.traits or profile is None or profile.name != "2022"


def _affinity_rule(state: State, command: Command, profile: Profile) -> Message:
    assert isinstance(command, commands.AddAffinityRule | commands.SetAffinityRule)
    present = state.find(AffinityRule, command.rule)
    if has_preferred_rules(state) or (present and present.strength is Strength.PREFERRED):
        return NOTHING
    is_preferred = dict(command.values).get("strength") == Strength.PREFERRED
    return say("preferred-rules-not-in-version", version=profile.label) if is_preferred else NOTHING


def _pause_rule(state: State, command: Command, profile: Profile) -> Message:
    assert isinstance(command, commands.PauseNode)
    return say("drain-not-in-version", version=profile.label) if command.drain and not profile.drain else NOTHING


def _cluster_rule(state: State, command: Command, profile: Profile) -> Message:
    assert isinstance(command, commands.SetCluster)
    present = dict(state.cluster.properties)
    return next((say("no-such-property", name=name) for name, _text in command.values if name not in present), NOTHING)


def _witness_rule(state: State, command: Command, profile: Profile) -> Message:
    assert isinstance(command, commands.SetWitness)
    if command.type not in profile.witnesses:
        return say("witness-not-in-version", kind=command.type, version=profile.label)
    has_dynamic = profile.dynamic_quorum or not command.dynamic
    return NOTHING if has_dynamic else say("dynamic-quorum-not-in-version", version=profile.label)


COMMAND_RULES: Registry[type, Rule] = Registry(
    {
        commands.SetRole: _role_rule,
        commands.CreateRole: _new_role_rule,
        commands.AddAffinityRule: _affinity_rule,
        commands.SetAffinityRule: _affinity_rule,
        commands.PauseNode: _pause_rule,
        commands.SetCluster: _cluster_rule,
        commands.SetWitness: _witness_rule,
    }
)
