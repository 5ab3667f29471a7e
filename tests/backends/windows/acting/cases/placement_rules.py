from functools import partial

from clusters.domain.affinity import AffinityRule
from clusters.domain.commands import (
    AddAffinityRule,
    AddStartSet,
    ChangeStartSet,
    RemoveAffinityRule,
    RemoveStartSet,
    SetAffinityRule,
)
from clusters.domain.items import GroupSet
from tests.backends.windows.acting.configured_lab import case, has, lacks
from tests.backends.windows.lab.example_calls import example_lab

WITH_RULE = "add-rule apart type=different-nodes roles=web1,web2 strength=enforced"
WITH_SETS = "add-set data members=db1\nadd-set app members=web1 after=domain"


def with_values(command, name, **values):
    return lambda console: command(name, tuple(values.items()))


CASES = [
    case(
        "add rule: preferred", with_values(AddAffinityRule, "it's *", members="WEB*", strength="preferred"),
        lambda state: len(getattr(state.find(AffinityRule, "it's *"), "members", ())) == 2,
        has(AffinityRule, "it's *", rule_type="different-nodes", strength="preferred"), is_typical=True,
    ),
    case(
        "add rule: enforced, in 2022",
        with_values(AddAffinityRule, "pair", rule_type="same-node", members="web1, db1", strength="enforced"),
        has(AffinityRule, "pair", rule_type="same-node", strength="enforced", members=("web1", "db1")),
        lab=partial(example_lab, "2022"),
    ),
    case(
        "set rule",
        with_values(SetAffinityRule, "apart", rule_type="different-sites", members="web2,db1", strength="preferred"),
        has(AffinityRule, "apart", rule_type="different-sites", strength="preferred", members=("web2", "db1")),
        before=WITH_RULE,
    ),
    case("remove rule", lambda console: RemoveAffinityRule("apart"), lacks(AffinityRule, "apart"), before=WITH_RULE),
    case(
        "add start set",
        with_values(AddStartSet, "app", members="web1,db1", providers="DOMAIN", trigger="online", startup_delay_s="5"),
        has(GroupSet, "app", members=("web1", "db1"), providers=("domain",), trigger="online", startup_delay_s=5),
    ),
    case(
        "change start set",
        with_values(ChangeStartSet, "app", members="FS", providers="data", trigger="online", startup_delay_s="0"),
        has(GroupSet, "app", members=("FS",), providers=("data",), trigger="online", startup_delay_s=0),
        before=WITH_SETS,
    ),
    case(
        "change start set: delay", with_values(ChangeStartSet, "domain", members="web2", startup_delay_s="7"),
        has(GroupSet, "domain", members=("web2",), startup_delay_s=7),
    ),
    case("remove start set", lambda console: RemoveStartSet("domain"), lacks(GroupSet, "domain")),
]  # fmt: skip
