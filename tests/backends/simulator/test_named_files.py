"""Wherever a scenario names a file, its name is enough."""

import pytest

from tests.winlab.script import Script, lines_of
from vms.domain.items import StoredFile, UnclusteredMachine, VirtualMachine
from vms.domain.volumes import needed_volumes

FILES = "csv vol1 on=N1\ncsv isos on=N1\nfile win type=iso csv=isos\nfile data type=disk csv=isos"
USUAL, OBSERVED = f"cluster nodes=1\n{FILES}", f"cluster observed\nnode N1 memory=64g\n{FILES}"
WEB = "vm web on=N1 csv=vol1"


def run(setup, lines=""):
    script = Script.of_scenario(f"{setup}\n----\nok")
    paths = {file.name: file.id for file in script.cluster.facts.all(StoredFile)}
    script.run(lines_of(f"{lines}\nsettle"))
    return script.cluster.facts, paths


@pytest.mark.parametrize(("setup", "lines"), [
    (f"{USUAL}\n{WEB}", "set vm web dvd=win"),
    (f"{USUAL}\n{WEB}", "set vm web DVD=WIN"),
    (f"{USUAL}\n{WEB}", "change-outside web dvd=win\nrefresh web"),
    (USUAL, "create web size=1g csv=vol1 dvd=win"),
    (f"{OBSERVED}\n{WEB} dvd=win", ""),
])  # fmt: skip
def test_a_dvd_is_on_the_volume_of_its_file(setup, lines):
    facts, paths = run(setup, f"{lines}\nsettle\nexpect vm/web dvd win")
    assert facts.find(VirtualMachine, "web").dvd == paths["win"]
    assert "isos" in needed_volumes(facts, "web")


@pytest.mark.parametrize(("setup", "lines"), [
    (f"{USUAL}\n{WEB}", "add-disk web disk=Data file=data"),
    (USUAL, "create web file=data"),
    (f"{OBSERVED}\n{WEB}\nvm-disk Data path=data", ""),
])  # fmt: skip
def test_a_disk_is_on_the_volume_of_its_file(setup, lines):
    facts, paths = run(setup, lines)
    disk = facts.find(VirtualMachine, "web").disks[-1]
    assert (disk.path, disk.volume) == (paths["data"], "isos")


def test_other_files_and_machines_that_are_no_roles_have_paths_too():
    facts, paths = run(f"{OBSERVED}\n{WEB} files=data\nunclustered-vm dc01 on=N1 dvd=win")
    assert facts.find(VirtualMachine, "web").files == (paths["data"],)
    assert facts.find(UnclusteredMachine, "dc01").machine.dvd == paths["win"]
