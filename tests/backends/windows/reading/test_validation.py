"""The console's validation tests on clusters that were read through the lab."""

import pytest

from clustermgr.backends.windows.reads import Part, Read
from clustermgr.maintenance.domain.validation.definition import ValidationVerdict
from clustermgr.maintenance.domain.validation.registry import TESTS, run_test
from clustermgr.maintenance.domain.validation.run import run_all
from tests.backends.windows.lab_reader import LabReader
from tests.winlab.lab import Lab
from tests.winlab.tables import host

pytestmark = pytest.mark.slow


def read(lab):
    reader = LabReader(lab)
    reader.read_everything()
    return reader.state


def problems(state, at):
    findings = (finding for tested in run_all(state, at).tested for finding in tested.findings)
    return {finding.message.code for finding in findings if finding.result is not ValidationVerdict.NOT_RUN}


@pytest.mark.parametrize("version", ["2012R2", "2025"])
def test_windows_has_the_same_problems_as_the_simulated_cluster(version):
    lab = Lab.sized(version, machines=2)
    assert problems(read(lab), lab.engine.moment()) == problems(lab.engine.state(), lab.engine.moment())


@pytest.mark.parametrize(
    ("table", "name"),
    [("quorum", "quorum-witness"), ("migration", "migration-networks"), ("switches", "machine-switch-types")],
)
def test_a_table_that_cannot_be_read_gives_no_result(table, name):
    lab = Lab.sized(machines=1)
    lab.set(failing={table})
    assert {finding.result for finding in run_test(TESTS[name], read(lab), lab.engine.moment())} == {
        ValidationVerdict.NOT_RUN
    }


def test_an_internal_switch_on_one_node_is_found(monkeypatch):
    reader = LabReader(lab := Lab.sized(machines=1))
    reader.read_everything()
    monkeypatch.setattr(host, "EXTERNAL", 1)
    reader.read(Read(Part.HOST, "N2"))
    findings = run_test(TESTS["machine-switch-types"], reader.state, lab.engine.moment())
    assert {(found.result, dict(found.message.params)["nodes"]) for found in findings} == {
        (ValidationVerdict.WARNING, "N2")
    }
