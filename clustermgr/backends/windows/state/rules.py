"""Sets for the start order, and affinity rules. Their ids are their names."""

from collections.abc import Iterator

from clustermgr.backends.windows.state.facts import Facts
from clustermgr.backends.windows.state.records import UNLIMITED
from clusters.domain.affinity import AffinityRule, RuleType, Strength
from clusters.domain.items import GroupSet
from clusters.domain.values.item_copies import updated

RULE_TYPES = {1: RuleType.SAME_SITE, 2: RuleType.SAME_NODE, 3: RuleType.DIFFERENT_SITES, 4: RuleType.DIFFERENT_NODES}
WHEN_ONLINE = 2
DEFAULT_DELAY_SECONDS = 20


def update_rules(facts: Facts) -> None:
    """Update sets and rules from their tables."""
    if facts.is_read_since("sets", facts.groups.complete_order):
        facts.draft.replace_all(GroupSet, _sets(facts))
    if facts.is_read_since("rules", facts.groups.complete_order):
        facts.draft.replace_all(AffinityRule, _rules(facts))
    remove_deleted_members(facts)


def remove_deleted_members(facts: Facts) -> None:
    items: tuple[GroupSet | AffinityRule, ...] = (*facts.draft.all(GroupSet), *facts.draft.all(AffinityRule))
    for item in items:
        if not all(member in facts.groups.by_id for member in item.members):
            members = tuple(member for member in item.members if member in facts.groups.by_id)
            facts.draft.put(updated(item, members=members))


def _sets(facts: Facts) -> Iterator[GroupSet]:
    names = {row.lookup("Name"): name for row in facts.rows("sets") if (name := row.text("Name"))}
    for row in facts.rows("sets"):
        if name := row.text("Name"):
            providers = (names.get(provider.casefold()) for provider in row.texts("ProviderNames"))
            yield GroupSet(
                name, name, facts.role_ids(row.texts("GroupNames")), tuple(dict.fromkeys(filter(None, providers))),
                "online" if row.code("StartupDelayTrigger") == WHEN_ONLINE else "delay",
                row.number_or("StartupDelay", DEFAULT_DELAY_SECONDS), row.number("StartupCount", UNLIMITED - 1),
            )  # fmt: skip


def _rules(facts: Facts) -> Iterator[AffinityRule]:
    for row in facts.rows("rules"):
        name = row.text("Name")
        rule_type = RULE_TYPES.get(row.code("RuleType"))
        if name and rule_type and row.is_on("Enabled"):
            strength = Strength.PREFERRED if row.is_on("SoftAntiAffinity") else Strength.ENFORCED
            yield AffinityRule(name, name, rule_type, strength, facts.role_ids(row.texts("Groups")))
