"""The lab carries out the examples in pipelines.json, or says that it cannot."""

import pytest

from clusters.domain.pools.maintenance_mode import drives_in_maintenance
from tests.backends.windows.acting.cases import replication
from tests.backends.windows.lab.example_calls import EXAMPLES, PIPELINES, example_lab, send_example
from tests.backends.windows.lab.example_effects import EFFECTS
from tests.winlab import binding
from tests.winlab.lab import Lab
from tests.winlab.server.output import Error

NOT_IN_LAB = {
    "set-resource: name and own monitor": "SeparateMonitor",
}
WITH_FILES = {"read-cluster-log", "validate"}  # they change nothing, and are tested with their files
WITH_POOL = {"set-storage-maintenance: start": True, "set-storage-maintenance: end": False}
WITH_REPLICAS = {name for name in EXAMPLES if name.partition(":")[0] in {case.name for case in replication.CASES}}
"""These cases send them, and check their effects."""
NOT_IN_2012_R2 = {
    "set-vm: static memory": "the machine is running",
    "set-vm: new adapter": "the machine is running",
    "set-vm: new adapter with a fixed MAC address": "the machine is running",
    "set-vm: removed adapter": "the machine is running",
    "set-vm: no secure boot": "its preparation names a template",
    "resume-node": "there is no NodeFailbackStatus",
}


def works_in_2012_r2(name):
    return EXAMPLES[name]["since"] <= "2012R2" and name not in NOT_IN_2012_R2


def test_powershell_binds_every_example():
    pipelines = [steps for line in PIPELINES["commands"] + PIPELINES["reads"] for steps in line["steps"]]
    assert len(pipelines) > 150
    assert [problem for steps in pipelines for problem in binding.check(steps)] == []


def test_every_example_is_tested():
    assert sorted([*EFFECTS, *NOT_IN_LAB, *WITH_FILES, *WITH_POOL, *WITH_REPLICAS]) == sorted(EXAMPLES)
    assert len(EXAMPLES) == len(PIPELINES["commands"])


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("name", "version"),
    [(name, "2025") for name in EFFECTS]
    + [pytest.param(name, "2012R2", marks=pytest.mark.slow) for name in EFFECTS if works_in_2012_r2(name)],
)
def test_an_example_has_its_effect(name, version):
    lab, effect = example_lab(version), EFFECTS[name]
    prepare(lab, effect)
    assert not effect.is_there(lab)
    carry_out(lab, name)
    assert effect.is_there(lab)


@pytest.mark.parametrize("name", NOT_IN_LAB)
def test_the_lab_says_what_it_cannot_carry_out(name):
    with pytest.raises(Error) as raised:
        send_example(example_lab(), name)
    assert raised.value.error_id == "NotInLab"
    assert NOT_IN_LAB[name] in raised.value.text


def test_the_examples_for_a_pool_have_their_effects():
    lab = Lab.sized("2019", machines=1, pool="three-way-mirror")
    lab.run("pause N2 drain\nsettle")
    for name, is_on in WITH_POOL.items():
        send_example(lab, name)
        assert bool(drives_in_maintenance(lab.engine.facts, "N2")) is is_on


def prepare(lab, effect):
    for step in effect.before:
        if step in EFFECTS:
            carry_out(lab, step)
        elif callable(step):
            step(lab)
        elif isinstance(step, int):
            lab.advance(step)
        else:
            lab.run(step)


def carry_out(lab, name):
    send_example(lab, name, **EFFECTS[name].names)
    lab.advance(EFFECTS[name].seconds)
