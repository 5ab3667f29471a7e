"""The fields of affinity rules and start sets."""

from typing import Annotated

from pydantic import Field

from clusters.api.reading.fields import Identity
from clusters.api.reading.kinds import ObjectKind
from clusters.api.reading.references import References
from clusters.domain.affinity import AffinityRule, RuleType, Strength
from clusters.domain.items import GroupSet, Role


class AffinityRuleData(Identity):
    """Roles that run on the same node or site, or on different ones."""

    rule_type: RuleType
    strength: Strength
    members: Annotated[list[str], Field(description="The ids of the roles.")]
    member_names: list[str | None]


def describe_rule(rule: AffinityRule, others: References) -> AffinityRuleData:
    return {
        "id": rule.id,
        "name": rule.name,
        "rule_type": rule.rule_type,
        "strength": rule.strength,
        "members": list(rule.members),
        "member_names": others.names(Role, rule.members),
    }


class StartSetData(Identity):
    """Roles that start after the roles of other sets."""

    members: Annotated[list[str], Field(description="The ids of the roles.")]
    member_names: list[str | None]
    providers: Annotated[list[str], Field(description="The ids of the sets that start first.")]
    provider_names: list[str | None]
    trigger: Annotated[str, Field(description="When the set counts as started: delay or online.")]
    startup_delay_s: int
    startup_count: Annotated[int | None, Field(description="How many of its roles must have started. Null: all.")]


def describe_set(start_set: GroupSet, others: References) -> StartSetData:
    return {
        "id": start_set.id,
        "name": start_set.name,
        "members": list(start_set.members),
        "member_names": others.names(Role, start_set.members),
        "providers": list(start_set.providers),
        "provider_names": others.names(GroupSet, start_set.providers),
        "trigger": start_set.trigger,
        "startup_delay_s": start_set.startup_delay_s,
        "startup_count": start_set.startup_count,
    }


AFFINITY_RULES = ObjectKind(AffinityRule, "affinity-rules", "affinity rule", AffinityRuleData, describe_rule, ("role",))
START_SETS = ObjectKind(GroupSet, "start-sets", "start set", StartSetData, describe_set, ("role",))
