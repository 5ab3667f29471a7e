"""Hyper-V reports a machine's share of its host, and the console shows that of the machine's own processors."""

from dataclasses import replace

import pytest

from clustermgr.backends.simulator.machines import readings as simulated
from clustermgr.backends.windows.hyperv.processor_use import ProcessorUse, processor_use
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.tables import Table
from clusters.domain.items import Node, Role, key_of
from tests.backends.windows.lab_reader import LabReader
from tests.backends.windows.lab_reads import read
from tests.winlab.disagreeing.switches import disagree
from tests.winlab.lab import Lab
from vms.domain.items import UnclusteredMachine, VirtualMachine


@pytest.fixture
def busy_lab(monkeypatch):
    """Returns a lab whose machines keep this share of their processors busy."""

    def make(share, *, machines, cpus, host_cpus):
        monkeypatch.setattr(simulated, "_cpu", lambda own, now: share)
        lines = "".join(f"vm vm{number} on=N1 memory=1g cpus={cpus}\n" for number in range(machines))
        return Lab.scenario(f"cluster nodes=2 AutoBalancerMode=0\nnode N1 cpus={host_cpus}\ncsv v\n{lines}----\nok\n")

    return make


def reader_of(lab):
    reader = LabReader(lab)
    reader.read_everything()
    return reader


def shown(reader):
    """Return the use of the first machine, whether it is coarse, and the use of its node."""
    readings = reader.mirror.snapshot().readings
    machine = readings[key_of(next(role for role in reader.state.all(Role) if role.name == "vm0"))]
    node = readings[key_of(next(node for node in reader.state.all(Node) if node.name == "N1"))]
    return machine.cpu, machine.is_cpu_coarse, node.cpu


def test_the_lab_reports_a_share_of_the_host_and_the_use_of_each_processor(busy_lab):
    tables = read(busy_lab(0.6, machines=1, cpus=4, host_cpus=32), Part=["LocalMachines", "Load"])
    (machine,) = tables["machines"]
    own = [row["LoadPercentage"] for row in tables["processorload"] if row["SystemName"] == machine["Name"]]
    assert (machine["ProcessorLoad"], own) == (7, [100, 100, 40, 0])


@pytest.mark.parametrize(("share", "machines", "cpus", "host_cpus", "exact", "coarse"), [
    (1.0, 8, 4, 32, (100, False, 100), (96, True, 96)),
    (1.0, 1, 1, 64, (100, False, 2), (64, True, 1)),
    (0.6, 4, 1, 128, (60, False, 2), (0, True, 0)),
    (0.01, 1, 2, 64, (1, False, 0), (0, True, 0)),
])  # fmt: skip
def test_the_share_of_the_host_gives_only_a_coarse_figure(busy_lab, share, machines, cpus, host_cpus, exact, coarse):
    lab = busy_lab(share, machines=machines, cpus=cpus, host_cpus=host_cpus)
    assert shown(reader_of(lab)) == exact
    lab.set(failing=["processorload"])
    assert shown(reader_of(lab)) == coarse


@pytest.mark.parametrize("fault", [
    {"failing": ["processorload"]}, {"empty": ["processorload"]}, {"failing": ["Get-WsfcSnapshot"]},
])  # fmt: skip
def test_the_exact_figure_does_not_outlast_a_failed_read(busy_lab, fault):
    lab = busy_lab(0.01, machines=1, cpus=1, host_cpus=64)
    reader = reader_of(lab)
    lab.set(**fault)
    reader.read(Read(Part.LOAD, "N1"))
    assert shown(reader) == (0, True, 0)


def test_a_table_that_fails_halfway_gives_no_exact_figure(busy_lab):
    reader = reader_of(busy_lab(0.01, machines=1, cpus=1, host_cpus=64))
    assert shown(reader) == (1, False, 0)
    reply = reader.reply_to(Read(Part.LOAD, "N1"))
    assert reply.tables["processorload"].values
    problems = Table("problems", ("Table", "Message"), [["processorload", "Quota violation"]])
    reader.mirror.take(replace(reply, tables={**reply.tables, "problems": problems}))
    assert shown(reader) == (0, True, 0)


def test_a_late_reply_does_not_replace_a_newer_one(busy_lab, monkeypatch):
    reader = reader_of(busy_lab(0.01, machines=1, cpus=1, host_cpus=128))
    late = reader.reply_to(Read(Part.LOAD, "N1"))
    monkeypatch.setattr(simulated, "_cpu", lambda own, now: 0.5)
    reader.read(Read(Part.LOAD, "N1"))
    reader.mirror.take(late)
    assert shown(reader) == (50, False, 0)


def test_machines_outside_the_cluster_count_for_their_node(busy_lab):
    lab = busy_lab(0.5, machines=1, cpus=4, host_cpus=16)
    inside = lab.engine.facts.find(VirtualMachine, "vm0")
    outside = replace(inside, id="out", role="out", name="out", uuid="5c0ffee1-1234-4abc-8def-0123456789ab")
    lab.engine.put(UnclusteredMachine("out", "out", "out", outside, inside.owner))
    lab.publish()
    assert shown(reader_of(lab)) == (50, False, 25)


def test_a_share_of_the_host_shows_a_busy_machine_whatever_the_other_figure_means(busy_lab):
    lab = busy_lab(1.0, machines=1, cpus=1, host_cpus=64)
    disagree(lab, "processor-load")
    assert shown(reader_of(lab))[0] == 32


@pytest.mark.parametrize(("percentages", "of_host", "cpus", "host_cpus", "use"), [
    ([100, 0], 3, 2, 32, ProcessorUse(50)),
    ([100, 0], None, 2, 32, ProcessorUse(50)),
    ([100, 0], 3, 2, 0, ProcessorUse(50)),
    ([0, 0], 6, 2, 32, ProcessorUse(88)),  # the load has risen since
    ([100, 100], 0, 2, 32, ProcessorUse(17)),  # or fallen
    ([100, 100], 0, 2, 2, ProcessorUse(2)),
    ([100], 2, 1, 128, ProcessorUse(100)),
    ([0], 3, 2, 32, ProcessorUse(48, is_coarse=True)),  # the missing processor may be the busy one
    ([0, None], 3, 2, 32, ProcessorUse(48, is_coarse=True)),
    ([], 2, 1, 64, ProcessorUse(100, is_coarse=True)),
    ([], None, 2, 32, None),
    ([], 3, 2, 0, None),
    ([], 3, None, 32, None),
])  # fmt: skip
def test_both_figures_make_one_use(percentages, of_host, cpus, host_cpus, use):
    assert processor_use(percentages, of_host=of_host, cpus=cpus, host_cpus=host_cpus) == use
