"""The state of replications and the age of their copies, as they are read from the lab."""

from datetime import timedelta

import pytest

from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.recorder.replay import recorded_state
from clustermgr.backends.windows.selftest.run import report
from clusters.domain.items import Role
from tests.backends.windows.acting.cases.replication import NAME, TEST, primary, replica
from tests.backends.windows.lab_reader import LabReader
from tests.backends.windows.selftest.running import measure
from tests.winlab.disagreeing.switches import disagree
from tests.winlab.ids import group_id
from tests.winlab.lab import Lab

ROLE = group_id(NAME)


def read(reader):
    reader.read_everything()
    return reader.state.find(Role, ROLE).replication, reader.mirror.snapshot().last_copies.get(ROLE)


def test_a_cluster_without_replicas_is_not_asked_for_them():
    reader = LabReader(Lab.sized(machines=2))
    assert read(reader) == (None, None)
    assert Part.REPLICATION not in {reply.read.part for reply in reader.replies}


def test_new_copies_change_no_item_and_are_read_again():
    reader = LabReader(replica())
    _, first = read(reader)
    before = reader.state
    reader.lab.advance(90)
    asked = Read(Part.REPLICATION, "R1")
    assert [(plan.read, plan.after_s) for plan in reader.mirror.take(reader.reply_to(asked))] == [(asked, 60)]
    assert reader.state is before
    assert reader.mirror.snapshot().last_copies[ROLE].at - first.at == timedelta(seconds=90)


@pytest.mark.slow_variants
@pytest.mark.parametrize("has_summaries", [True, False])
def test_a_cut_link_shows_in_both_clusters(has_summaries):
    labs = Lab.pair(machines=2)
    labs[0].run("fail replication-link")
    for lab, state in zip(labs, ("error", "replicating"), strict=True):
        lab.set(has_summaries=has_summaries)
        lab.advance(600)
        replication, copy = read(LabReader(lab))
        assert replication == lab.engine.facts.role(NAME).replication
        assert (replication.state, replication.stuck_at) == (state, copy.at)


@pytest.mark.slow_variants
@pytest.mark.parametrize("fault", [{"failing": ["Get-WsfcReplication"]}, {"empty": ["replication"]}, "replica-times"])
def test_a_replica_stays_too_old_while_its_age_is_unread(fault):
    reader = LabReader(lab := primary())
    lab.run("fail replication-link\nrun 10m")
    before, copy = read(reader)
    disagree(lab, fault) if isinstance(fault, str) else lab.set(**fault)
    lab.advance(600)
    assert read(reader) == (before, copy)
    assert read(LabReader(lab, reader.state)) == (before, None)  # after a restart of the console


def test_after_a_restart_a_replica_that_its_node_no_longer_has_is_unknown():
    read(before := LabReader(lab := replica()))
    lab.view.unregistered.add(NAME)
    restarted = LabReader(lab, before.state)
    restarted.read(Read(Part.CLUSTER), Read(Part.HOST, "R1"))
    assert restarted.state.find(Role, ROLE).replication.state == "unknown"


@pytest.mark.slow_variants
@pytest.mark.parametrize("table", ["replication", "machines"])
def test_an_empty_table_keeps_the_test_and_causes_no_endless_reads(table):
    reader = LabReader(lab := replica())
    lab.run(f"test-failover {NAME}\nrun 1m")
    before, _ = read(reader)
    assert before.test.role == group_id(TEST)
    lab.set(empty=[table])
    assert read(reader)[0] == before


@pytest.mark.slow
@pytest.mark.parametrize("switches", [(), pytest.param(("replica-times",), marks=pytest.mark.thorough)])
async def test_the_self_test_records_replications_without_their_names(winlab, switches):
    lab = winlab(Lab.pair(nodes=2, machines=1)[1])
    lab.run(f"test-failover {NAME}\nrun 1m")
    disagree(lab, *switches)
    result = report(await measure(lab))
    assert f"self-test-replication-{'incomplete' if switches else 'complete'}" in str(result.sections)
    assert [name for name in (NAME, TEST, "LAB-BRK", "DR-BRK") if name in result.recording] == []
    state, _ = recorded_state(result.recording)
    (replication,) = (role.replication for role in state.all(Role) if role.replication)
    assert (replication.state, replication.interval_s) == ("replicating", 30)
    assert state.find(Role, replication.test.role).replication_mode == "test-replica"
