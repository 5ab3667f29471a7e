"""Set-ups that people write or edit."""

import re
from random import Random

import pytest

from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.server.backend_table import ScenarioError
from clustermgr.server.backend_table.setups import engine_from_setup
from tests.backends.simulator.setups.comparing import different, text_of
from tests.backends.simulator.setups.test_same_state import ORIGINALS

RELEASED = """
node N1 N2 memory=32g site=A
node N3 cpus=8 vote=0 hardware=R750
network lan use=cluster-client speed=1000 migration=1
csv vol1 on=N2 size=500g
disk spare
unclustered-disk new size=1g
vm web db on=N1 memory=4g cpus=4 dirty=20 priority=high preferred=N1,N2 possible=N1,N2 apart=web offline=shut-down
vm own on=N2 disk=d1 state=off heartbeat=off services=IIS protected=lan failback=yes failback_from_h=2 failback_to_h=4
role files on=N3 type=file-server disk=data restart_threshold=3 retry_period_s=none locked=yes failover_threshold=2
role idle on=N3 online=no priority=none possible_owners=N3
set-of first members=db
set-of second members=web after=first trigger=online count=1
guest-cluster sql nodes=web,db
"""
INVENTED = {"cluster.address", "interface.adapter", "interface.address", "disk.number", "disk.path", "disk.used_mb"}
"""An observed state has only what its lines say."""


def test_released_words_mean_the_same_in_an_observed_state():
    built = engine_from_setup("cluster nodes=0" + RELEASED).state()
    observed = engine_from_setup("cluster observed" + RELEASED).state()
    assert {field for _, field in different(built, observed)} <= INVENTED


@pytest.mark.parametrize(
    ("line", "why"),
    [
        ("vm web on=N9", "on=N9: there is no node N9"),
        ("vm web", "vm needs on="),
        ("vm web on=N1 memroy=4g", "vm has no memroy=; it has"),
        ("vm web on=N1 memory=much", "write a size such as 4g"),
        ("vm web on=N1 state=asleep", "write one of running, off"),
        ("vm web on=N1 priority=top", "write high, medium, low, none, a number"),
        ("vm web on=N1 started_at=yesterday", "write a date and time"),
        ("vm web on=twin", "more than one node has that name; write its id"),
        ("node N1", "there is a node N1 already"),
        ("node N3 vote=2", "a number from 0 to 1"),
        ("node", "node needs more words"),
        ("resource lost", "resource belongs below a line role or vm"),
        ("fail power N1", "'fail' cannot be used in the first block"),
    ],
)
def test_a_mistake_is_named_with_its_line(line, why):
    with pytest.raises(ScenarioError, match=f"line 5: .*{re.escape(why)}"):
        engine_from_setup(f"cluster observed\nnode N1\nnode twin id=a\nnode twin id=b\n{line}")


@pytest.mark.parametrize(
    ("text", "why"),
    [
        ("cluster observed", "at least one line node"),
        ("cluster observed zone=Mars\nnode N1", "zone=Mars is not a time zone"),
        ("cluster observed nodes=3\nnode N1", "cluster has no nodes="),
        ("cluster observed ResiliencyLevel=7\nnode N1", "ResiliencyLevel"),
        ("cluster observed profile=2008R2\nnode " + " ".join("abcdefghijklmnopq"), "16 nodes at most"),
    ],
)
def test_a_mistake_in_the_cluster_is_named(text, why):
    with pytest.raises(ScenarioError, match=why):
        engine_from_setup(text)


def test_the_time_zone_is_that_of_the_original():
    engine = engine_from_setup("cluster observed at=2026-07-01T10:00 zone=Europe/Amsterdam\nnode N1")
    assert engine.local_time().hour == 12


@pytest.mark.parametrize("seed", [0, *(pytest.param(seed, marks=pytest.mark.thorough) for seed in range(1, 20))])
def test_a_damaged_file_is_refused_or_runs(seed):
    chance, text = Random(seed), text_of(ORIGINALS["utrecht"]())
    values = ("none", "?gone", "0", "unknown", "failed", "offline", "", "%00", "role", "99999999999")
    for _ in range(30):
        lines = text.splitlines()[:-2]
        for place in chance.sample(range(len(lines)), 2):
            words = lines[place].split(" ")
            at = chance.randrange(len(words))
            words[at] = f"{words[at].partition('=')[0]}={chance.choice(values)}"
            lines[place] = chance.choice((" ".join(words), "", chance.choice(lines)))
        try:
            engine = engine_from_setup("\n".join(lines))
        except ScenarioError:
            continue
        engine.run_until(600_000)
        assert checkpoint.restore(checkpoint.save(engine), engine.tables).state() == engine.state()
