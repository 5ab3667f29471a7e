"""The lab refuses what Hyper-V refuses, and the console knows that from what it reads."""

import pytest

from clustermgr.backends.windows.reads import Part, Read
from clusters.domain.items import Node, Role
from clusters.domain.unread import has_unread_owners
from clusters.domain.verdicts.can_run import can_run
from clusters.domain.verdicts.loses import loses
from clusters.domain.verdicts.outage import failure
from tests.backends.windows.forecasts.test_results import Follower
from tests.backends.windows.lab.example_calls import find, send
from tests.backends.windows.lab_reader import LabReader
from tests.winlab.lab import Lab
from tests.winlab.server.output import Error

CLUSTER = """\
cluster observed name=DEPOT profile=2022
network lan
node N1 memory=64g cpus=16
node N2 memory=64g cpus={cpus}
host-offer N1 switches=DMZ,LAN
host-offer N2 switches={switches}
csv vol1 on=N1
witness share
{other}
vm web on=N1 memory=32g cpus=8 csv=vol1
  vm-adapter nic switch=DMZ
{disk}
----
ok"""
USUAL = {"cpus": 16, "switches": "DMZ,LAN", "other": "", "disk": ""}
CASES = {
    "switch-missing-there": {"switches": "LAN"},
    "too-few-processors-there": {"cpus": 4},
    "not-enough-memory": {"other": "unclustered-vm dc01 on=N2 vm_memory=48g"},
    "disk-is-local": {"disk": "  vm-disk System size=80g\n  vm-disk Data size=200g csv=none 'path=D:\\VMs\\Data.vhdx'"},
}


def id_of(state, name):
    return next(item.id for item in (*state.all(Node), *state.all(Role)) if item.name == name)


def followed(lines="", **weaknesses):
    lab = Lab.scenario(CLUSTER.format(**USUAL | weaknesses))
    follower = Follower(lab)
    lab.run(lines)
    follower.catch_up()
    return lab, follower.state


@pytest.mark.parametrize("code", CASES)
def test_a_node_that_lacks_something_is_no_target(code):
    lab, state = followed(**CASES[code])
    verdict = can_run(state, state.find(Role, id_of(state, "web")), id_of(state, "N2"))
    assert [reason.message.code for reason in verdict.reasons] == [code]
    with pytest.raises(Error):
        send(lab, find(lab, "Group", "web"), ("Move-ClusterVirtualMachineRole", {"Node": "N2", "Wait": 0}))


def test_the_possible_owners_of_a_machine_are_read():
    _lab, state = followed()
    assert not has_unread_owners(state, id_of(state, "web"))
    assert loses(state, failure(id_of(state, "N1"))).is_yes
    _lab, state = followed("set resource web.vm possible_owners=N1\nsettle")
    assert loses(state, failure(id_of(state, "N1"))).reasons[0].cause.code == "no-possible-owner"


def test_possible_owners_that_a_read_had_no_time_for_are_read_soon_or_when_the_machine_is_opened():
    reader = LabReader(Lab.sized(nodes=2, machines=2))
    reader.read(Read(Part.CLUSTER))
    late = id_of(reader.state, "VM-0002")
    reply = reader.reply_to(Read(Part.ROLES))
    rows = reply.tables["owners"].values
    rows[:] = [row for row in rows if late not in row[1].lower()]
    assert Read(Part.ROLES) in [plan.read for plan in reader.mirror.take(reply)]
    assert has_unread_owners(reader.state, late)
    reader.read(*reader.mirror.details(late))
    assert not has_unread_owners(reader.state, late)
    assert Read(Part.ROLES) not in [plan.read for plan in reader.mirror.take(reply)]
