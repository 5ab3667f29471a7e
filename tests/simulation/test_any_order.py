"""A yes holds whatever the roles are named, with their providers and partners, and while machines are on their way."""

from collections import Counter
from dataclasses import replace
from random import Random

import pytest

from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.simulator.forecast import forecast
from clusters.domain.commands import PauseNode, ShutDownNode, StartRole
from clusters.domain.items import Role
from clusters.domain.observing.move_methods import methods_of
from clusters.domain.requests.out_of_service import refusal
from clusters.domain.verdicts.loses import loses
from clusters.domain.verdicts.margin import margin
from clusters.domain.verdicts.of_commands import verdict_on
from clusters.domain.verdicts.outage import Manner, Outage, drain, failure, restart
from tests.backends.pacemaker.needs.two_nodes import said
from tests.simulation.test_promises_in_incidents import cluster_after, headline
from tests.simulation.weak_clusters import nodes_in_service, settle, suffer, weak_cluster

OTHERS = "vm x on=N2 memory=24g\nvm y on=N3 memory=40g\n"
SETS = "\nset-of first members=db\nset-of second members=web after=first"
SEEDS = [
    *range(2),
    *(pytest.param(seed, marks=pytest.mark.slow if seed < 10 else pytest.mark.thorough) for seed in range(2, 300)),
]


@pytest.mark.parametrize(("small", "answer"), [("web", "unknown"), ("app", "no")])
def test_a_machine_that_fits_only_early_is_named_with_the_remedy(small, answer):
    machines = f"{OTHERS}vm {small} on=N1 memory=16g\nvm sql on=N1 memory=32g"
    text = said(margin(cluster_after("nodes=3", machines).state()).for_one_node)
    assert (text.split()[0], "sql" in text, small in text, "higher priority" in text) == (answer, True, False, True)
    assert margin(cluster_after("nodes=3", f"{machines} priority=high").state()).for_one_node.is_yes


def test_a_doubt_about_the_order_does_not_stop_a_patching_run():
    state = cluster_after("nodes=3", f"{OTHERS}vm web on=N1 memory=16g\nvm sql on=N1 memory=32g").state()
    assert (loses(state, drain("N1")).answer, bool(refusal(state, "N1"))) == ("unknown", False)


@pytest.mark.parametrize(("nodes", "machines"), [
    (3, f"{OTHERS}vm web on=N1 memory=32g\nvm db on=N1 memory=16g"),
    (2, "vm db on=N2 memory=60g state=off\nvm web on=N1 memory=8g"),
])  # fmt: skip
def test_a_provider_takes_its_room_first(nodes, machines):
    engine = cluster_after(f"nodes={nodes}", machines + SETS)
    assert (margin(engine.state()).nodes, loses(engine.state(), failure("N1")).lost_roles) == (0, ("web",))
    assert said(loses(engine.state(), failure("N1"))).endswith("even if they are stopped: db.")
    assert suffer(engine, failure("N1"))[1]


def test_a_start_needs_room_for_its_providers():
    engine = cluster_after("nodes=1", f"vm db on=N1 memory=60g state=off\nvm web on=N1 memory=8g state=off{SETS}")
    assert verdict_on(engine.state(), [StartRole("web")]).answer == "no"


@pytest.mark.parametrize(("used", "answer", "owner"), [("30g", "no", "N1"), ("20g", "yes", "N2")])
def test_roles_that_must_stay_together_need_one_node_for_all(used, answer, owner):
    machines = f"vm t1 t2 on=N1 memory=20g\nvm x on=N2 memory={used}\nvm y on=N3 memory=32g"
    engine = cluster_after("nodes=3", machines, "add-rule r type=same-node strength=enforced roles=t1,t2", "settle")
    assert loses(engine.state(), drain("N1")).answer == answer
    assert {suffer(engine, drain("N1"))[0].facts.role(role).owner for role in ("t1", "t2")} == {owner}


def test_a_partner_with_more_possible_owners_is_named_as_the_cause():
    machines = "vm a on=N1 memory=4g possible=N1,N3\nvm b on=N1 memory=4g"
    engine = cluster_after("nodes=3", machines, "add-rule r type=same-node strength=enforced roles=a,b", "settle")
    assert said(loses(engine.state(), failure("N1"))).endswith("Give both the same possible owners.")


def during_drain():
    machines = "vm big on=N3 memory=48g\nvm x on=N2 memory=40g\nvm y on=N4 memory=40g"
    return cluster_after("nodes=4", machines, "pause N3 drain", "run 5s")


def test_a_machine_on_its_way_counts_on_its_target():
    engine = during_drain()
    assert verdict_on(engine.state(), [ShutDownNode("N1")]).lost_roles == ("big",)
    assert refusal(engine.state(), "N1")
    assert headline(engine, PauseNode("N1")).startswith("No: ")


def test_processors_of_the_next_start_count_for_a_failure_but_not_for_a_live_migration():
    engine = cluster_after("nodes=2", "node N1 cpus=32\nvm a on=N1", "set vm a cpus=24", "settle")
    for outage, is_lost in ((failure("N1"), True), (drain("N1"), False)):
        assert bool(loses(engine.state(), outage).reasons) is suffer(engine, outage)[1] is is_lost


def shuffled(engine, chance):
    other = checkpoint.fork(engine)
    roles = sorted(other.facts.all(Role), key=lambda role: role.id)
    for role, named in zip(roles, chance.sample(roles, len(roles)), strict=True):
        other.put(replace(role, name=named.name))
    return other


def filled_cluster(chance, percent):
    """Return 3 to 6 nodes of 256 GB, whose survivors would have at most this share of their memory in use."""
    count = chance.randint(3, 6)
    used = Counter(dict.fromkeys(range(1, count + 1), 0))
    lines = []
    while used.total() + (size := chance.choice([4, 8, 16, 24, 32, 48, 64])) < 256 * (count - 1) * percent / 100:
        node = min(used, key=used.get)
        if used[node] + size > 256:
            break
        used[node] += size
        lines.append(f"vm m{len(lines)} on=N{node} memory={size}g")
    return cluster_after(f"nodes={count} memory=256g", "\n".join(lines))


@pytest.fixture(scope="module")
def tally():
    counted = Counter()
    yield counted
    print("\nanswers:", sorted(counted.items()))


@pytest.mark.parametrize("kind", ["weak", 80, 90, 100])
@pytest.mark.parametrize("seed", SEEDS)
def test_a_yes_holds_with_other_names(seed, kind, tally):
    chance = Random(seed)
    engine = weak_cluster(seed) if kind == "weak" else filled_cluster(chance, kind)
    others = [shuffled(engine, chance) for _ in range(8)]
    states = [other.state() for other in others]
    found = margin(engine.state())
    tally[f"{kind} headline", found.for_one_node.answer.value] += 1
    assert all(other.nodes >= found.certain or not other.is_exact for other in map(margin, states[:3]))
    for outage in (Outage((node,), how) for node in nodes_in_service(engine) for how in (Manner.FAIL, Manner.DRAIN)):
        answer = said(loses(engine.state(), outage)).split()[0]
        tally[str(kind), answer] += 1
        assert kind != 80 or answer != "unknown"
        assert answer != "yes" or not any(loses(state, outage).reasons for state in states), outage
        if answer == "yes" and outage == failure("N1"):
            assert not suffer(others[0], outage)[1]


@pytest.mark.slow_variants
@pytest.mark.parametrize("kind", ["weak", 70])
@pytest.mark.parametrize("seed", SEEDS)
def test_a_yes_holds_during_a_drain(seed, kind, tally):
    chance = Random(seed)
    engine = weak_cluster(seed) if kind == "weak" else filled_cluster(chance, kind)
    first, *nodes = nodes_in_service(engine)
    engine.submit("drain", PauseNode(first))
    engine.run_until(engine.now + chance.choice([1_000, 5_000, 30_000]))
    drained = checkpoint.fork(engine)
    settle(drained)
    for outage in (make(node) for node in nodes[:2] for make in (failure, restart)):
        answer = said(loses(engine.state(), outage)).split()[0]
        tally[f"{kind} during a drain", answer] += 1
        assert answer != "yes" or not (suffer(engine, outage)[1] or suffer(drained, outage)[1]), outage


@pytest.mark.parametrize("owner", ["N1", "N2"])
def test_a_medium_on_an_offline_volume_keeps_its_machine_down_whoever_owned_the_volume(owner):
    setup = f"csv iso on={owner}\nfile win type=iso csv=iso\nvm a on=N1 csv=vol1"
    engine = cluster_after("nodes=2", setup, "set vm a dvd=win", "run 1m", "take-offline iso", "run 2m")
    assert loses(engine.state(), failure("N1")).lost_roles == ("a",)
    assert suffer(engine, failure("N1"))[1]


@pytest.mark.parametrize(("faults", "method"), [((), "live"), (("fail link N1@fast",), "move")])
def test_the_forecast_of_a_restart_names_the_way_in_which_a_machine_arrives(faults, method):
    setup = "network lan use=cluster-client\nnetwork fast use=cluster migration=1\nvm a on=N1"
    engine = cluster_after("nodes=3", setup, *faults, "run 1m")
    assert methods_of(forecast(engine, [ShutDownNode("N1", restart=True)]).transitions) == {"a": method}
