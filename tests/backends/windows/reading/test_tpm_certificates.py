"""Whether another node can open the TPM of a machine, from the replies of the nodes to the verdict."""

from dataclasses import replace
from datetime import UTC

import pytest

from clustermgr.backends.windows.hyperv.mirror import HyperVMirror
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.selftest.anonymising.anonymiser import Anonymiser
from clustermgr.server.backend_table.setups import engine_from_setup, write_setup
from clusters.domain.items import Role
from clusters.domain.state import State
from clusters.domain.verdicts.can_run import can_run
from tests.backends.windows.lab_reader import LabReader
from tests.winlab.disagreeing.distortions import blank
from tests.winlab.disagreeing.switches import disagree
from tests.winlab.lab import Lab
from vms.domain.items import VirtualMachine

CLUSTER = """\
cluster observed name=DEPOT profile={version}
network lan
node N1 memory=64g cpus=16
node N2 memory=64g cpus=16
host-offer N1 switches=Production tpm_certificates=AAA1,BBB2
host-offer N2 switches=Production tpm_certificates={there}
csv vol1 on=N1
vm web on=N1 csv=vol1 firmware=uefi has_tpm={tpm} tpm_certificates={needed}
----
ok"""


def read(fault=lambda lab: None, there="AAA1,BBB2", needed="AAA1,BBB2", tpm="yes", version="2022"):
    """Read as the observer does while nobody opens the machine."""
    reader = LabReader(Lab.scenario(CLUSTER.format(there=there, needed=needed, tpm=tpm, version=version)))
    fault(reader.lab)
    reader.read(*map(Read, (Part.CLUSTER, Part.STORAGE, Part.ROLES)), Read(Part.HOST, "N1"), Read(Part.HOST, "N2"))
    return reader


def verdict(state):
    (machine,) = state.all(VirtualMachine)
    other = next(node.id for node in state.nodes() if node.id != machine.owner)
    found = can_run(state, state.find(Role, machine.id), other)
    return " ".join((found.answer, *(reason.message.code for reason in (*found.reasons, *found.missing))))


def of_second(fault, value):
    return lambda lab: setattr(lab.nodes["N2"], fault, (value,))


@pytest.mark.parametrize(
    ("case", "expected"),
    [
        ({}, "yes"),
        ({"there": "AAA1,CCC3"}, "no tpm-certificates-missing-there"),
        ({"there": "CCC3", "tpm": "no"}, "yes"),
        ({"fault": of_second("failing", "certificates")}, "unknown tpm-certificates-unread"),
        ({"fault": lambda lab: disagree(lab, "tpm")}, "unknown tpm-unread"),
        ({"needed": "AAA1,BBB2,CCC3,DDD4"}, "unknown tpm-guardian-unknown"),
        ({"needed": "CCC3,DDD4"}, "unknown tpm-guardian-unknown"),
    ],
)
def test_the_cluster_and_its_copies_get_the_same_verdict(case, expected):
    reader = read(**case)
    assert verdict(reader.state) == expected
    for replaces_names in (False, True):
        setup = write_setup(reader.state, reader.lab.engine.moment(), UTC, "copy", replaces_names)
        assert ("AAA1" not in setup, verdict(engine_from_setup(setup).state())) == (replaces_names, expected)


def state_after(replies, changed):
    mirror = HyperVMirror(State())
    for reply in replies:
        mirror.take(changed(reply))
    return mirror.snapshot().state


def test_a_certificate_without_its_private_key_does_not_count():
    state = read(of_second("distortions", blank("certificates", "HasPrivateKey"))).state
    assert verdict(state) == "no tpm-certificates-missing-there"


def test_a_tpm_that_was_turned_off_elsewhere_needs_nothing():
    reader = read(there="CCC3")
    reader.read_everything()
    reader.lab.run("set vm web has_tpm=off")
    reader.read(Read(Part.HOST, "N1"))
    assert verdict(reader.state) == "yes"


@pytest.mark.parametrize(("version", "expected"), [("2022", "unknown tpm-unread"), ("2012R2", "yes")])
def test_missing_tables_leave_it_open_where_machines_can_have_a_tpm(version, expected):
    def without_tables(reply):
        kept = reply.tables.keys() - {"protectors", "certificates"}
        return replace(reply, tables={name: reply.tables[name] for name in kept})

    assert verdict(state_after(read(tpm="no", version=version).replies, without_tables)) == expected


def test_a_recording_hides_the_thumbprints_and_keeps_the_verdict():
    names = Anonymiser([])

    def hidden(reply):
        tables = {name: names.table(table) for name, table in reply.tables.items()}
        assert "AAA1" not in repr(tables)
        return replace(reply, read=names.read(reply.read), tables=tables)

    assert verdict(state_after(read(there="AAA1").replies, hidden)) == "no tpm-certificates-missing-there"
