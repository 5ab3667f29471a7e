"""One spec for each setting that roles of every type have. `vms.domain.setting_specs` has those of virtual machines."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from clusters.domain.commands.setting_values import Choice, Flag, Names, Nodes, Number, ValueKind
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.values.priorities import PRIORITIES, priority

MAX_INT = 2**31 - 1
"""The largest integer in a PostgreSQL column. In seconds it is 68 years, so that dates stay valid."""
MAX_FAILOVER_PERIOD_H = 1193
"""Windows stores the period in milliseconds, in 32 bits."""
HOUR = Number(0, 23, may_be_empty=True)
CLASS_NAMES = Names(max_characters=10_000, longest=10_000)


@dataclass(frozen=True, slots=True)
class SettingSpec:
    """`name` is that of the field, and of the value in commands."""

    name: str
    kind: ValueKind


@dataclass(frozen=True, slots=True)
class RoleSettingSpec(SettingSpec):
    """`actions` ask for it. A cluster has the setting if one of them applies."""

    actions: tuple[str, ...]
    is_history: bool = False  # the comparison of two moments has all settings


PRIORITY = Choice(priority, tuple(map(str, PRIORITIES)))
POSSIBLE_OWNERS = "possible_owners"
"""It is stored in the role's main resource."""

ROLE_SETTINGS = {
    spec.name: spec
    for spec in (
        RoleSettingSpec("priority", PRIORITY, ("set-priority",), is_history=True),
        RoleSettingSpec("preferred_owners", Nodes(is_ordered=True), ("set-preferred-owners",)),
        RoleSettingSpec(POSSIBLE_OWNERS, Nodes(), ("set-possible-owners",)),
        RoleSettingSpec("anti_affinity", CLASS_NAMES, ("set-anti-affinity",)),
        RoleSettingSpec("apart_always", CLASS_NAMES, ("set-apart-always",)),
        RoleSettingSpec("failover_threshold", Number(0, MAX_INT, may_be_empty=True), ("set-failover", "set-failures")),
        RoleSettingSpec("failover_period_h", Number(0, MAX_FAILOVER_PERIOD_H, "h"), ("set-failover",)),
        RoleSettingSpec("retry_period_s", Number(0, MAX_INT, "s", may_be_empty=True), ("set-failures",)),
        RoleSettingSpec("failback", Flag(), ("set-failover",)),
        RoleSettingSpec("failback_from_h", HOUR, ("set-failover",)),
        RoleSettingSpec("failback_to_h", HOUR, ("set-failover",)),
    )
}

OF_THE_ROLE = tuple(name for name in ROLE_SETTINGS if name != POSSIBLE_OWNERS)
RECORDED = tuple(name for name, spec in ROLE_SETTINGS.items() if spec.is_history)


def values_refusal(specs: Mapping[str, SettingSpec], values: Iterable[tuple[str, str]]) -> Message:
    """Return why the first wrong one of these values is wrong, or NOTHING. Names without a spec are not checked."""
    for name, text in values:
        if name in specs and (why := specs[name].kind.refusal(text)):
            return why if why.code == "not-a-value" else wrong_setting(name, why)
    return NOTHING


def wrong_setting(name: str, why: Message) -> Message:
    """Return the reason with the name of its setting."""
    return say("wrong-setting", setting=name, why=to_parameter([why]))
