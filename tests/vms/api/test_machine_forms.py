"""Programs create virtual machines and change their settings, with the forms of the pages."""

from dataclasses import replace

import bcrypt
import pytest

from clusters.domain import codec
from clusters.models import Operation
from clusters.operations import services
from clusters.presenters.current_state import state_of
from tests.clusters.api.acting.conftest import data_stays_current  # noqa: F401 (fixture)
from tests.support import sample_cluster
from tests.vms.pages.test_windows_machine_settings import OFF, ROLE, store
from vms.domain.commands import CreateMachine, SetMachine
from vms.domain.hardware import NetworkAdapter, NewDisk, VirtualDisk
from vms.domain.items import FileType, StoredFile, VirtualMachine

MACHINES, SETTINGS = "clusters/ams/machines", "clusters/ams/machines/DC-02/settings"


def requested():
    return codec.decode(Operation.objects.get().command)


@pytest.fixture
def machine(cluster):
    """DC-02 with a disk, an adapter, and more processors for its next start; and a cloud image."""
    vm = replace(
        state_of(cluster).find(VirtualMachine, "dc-02"),
        disks=(VirtualDisk("d1", "System", "csv-02", 81920),),
        adapters=(NetworkAdapter("net1", "LAN"),),
        notes="ends with a space ",
        tags=("web", "prod"),
        pending=(("cpus", "12"),),
    )
    image = StoredFile("/images/debian.qcow2", "debian.qcow2", FileType.TEMPLATE, "csv-02", 2048, cloud_init=True)
    sample_cluster.store(cluster, instead=(vm, image))


def test_a_name_is_enough_and_a_check_creates_nothing(api, reader):
    checked = reader.post(MACHINES, {"name": "WEB-77"}, check="yes").json()
    assert (checked["changed"], checked["operations"], checked["changes"][0]["text"]) == (True, [], "WEB-77")
    assert api.post(MACHINES, {"name": "WEB-77"}).json()["operations"][0]["action"] == "create-machine"
    assert requested() == CreateMachine("WEB-77", memory_mb=4096, size_mb=81920)


@pytest.mark.slow
def test_the_password_is_hashed_and_a_repeated_request_creates_one_machine(api, machine):
    body = {
        "name": "WEB-77",
        "template": "Debian.qcow2",
        "password": "open sesame",
        "node": "AMS-HV01",
        "memory_max_mb": 8192,
    }
    key = {"Idempotency-Key": "one"}
    first, second = api.post(MACHINES, body, key), api.post(MACHINES, body, key)
    command = requested()
    assert first.json()["operations"] == second.json()["operations"]
    assert (command.image, command.node, command.memory_max_mb) == ("/images/debian.qcow2", "ams-hv01", 8192)
    assert bcrypt.checkpw(b"open sesame", command.password_hash.encode())
    assert not [secret for secret in ("sesame", command.password_hash) if secret in first.text]
    assert api.post(MACHINES, body | {"cpus": 3}, key).json()["code"] == "key-used"


@pytest.mark.slow
def test_a_wrong_new_machine_is_refused_at_its_field(api, machine):
    wrong = [
        ("name", {"name": "dc-02"}),
        ("memory_mb", {"memory_mb": 9_000_000}),
        ("memory_min_mb", {"memory_min_mb": 9000}),
        ("password", {"password": "for no cloud image"}),
        ("ssh_key", {"template": "debian.qcow2"}),
        ("template", {"template": "debian.qcow2", "file": "debian.qcow2"}),
    ]
    for field, body in wrong:
        assert api.post(MACHINES, {"name": "WEB-77", **body}).json()["field"] == field
    assert not Operation.objects.exists()


def test_settings_that_were_read_change_nothing(api, reader, machine):
    read = reader.get(SETTINGS).json()
    assert (read["cpus"], read["pending"], read["memory_max_mb"]) == (12, ["cpus"], None)
    same = {name: value for name, value in read.items() if name not in ("id", "firmware", "pending", "disks", "notes")}
    same |= {"tags": ["PROD", "web"], "disks": [{"id": "system", "size_mb": 81920}], "new_disk": {"name": "System"}}
    for body in ({}, same):
        assert api.send("PATCH", SETTINGS, body).json() == {"changed": False, "operations": [], "changes": []}


@pytest.mark.slow
def test_only_the_named_settings_become_one_command(api, reader, machine):
    body = {"memory_mb": 6144, "offline_action": "shut-down", "adapters": [{"id": "net1", "vlan": 7}],
            "disks": [{"id": "d1", "size_mb": 90000}], "new_disk": {"name": "Data", "size_mb": 100}}  # fmt: skip
    checked = reader.send("PATCH", SETTINGS, body, check="yes").json()
    assert (len(checked["changes"]), reader.send("PATCH", SETTINGS, body).status_code) == (5, 403)
    assert api.send("PATCH", SETTINGS, body).json()["changes"] == checked["changes"]
    values = (("memory_mb", "6144"), ("offline_action", "2"))
    assert requested() == SetMachine(
        "dc-02", values, (NewDisk("Data", 100),), (("d1", "90000"),), vlans=(("net1", "7"),)
    )


def test_another_disk_with_the_name_of_a_present_one_is_refused(api, machine):
    detached = {"disks": [{"id": "System", "detach": True}], "new_disk": {"name": "System", "size_mb": 81920}}
    for body in ({"new_disk": {"name": "system", "size_mb": 5120}}, detached):
        answer = api.send("PATCH", SETTINGS, body)
        assert (answer.status_code, answer.json()["field"]) == (422, "new_disk")


def test_a_setting_that_cannot_be_changed_is_not_ignored(api, machine):
    for body in (
        {"has_tpm": True},
        {"disks": [{"id": "d1", "size_mb": 1}]},
        {"adapters": [{"id": "x"}]},
        {"memory_mb": 0},
    ):
        assert api.send("PATCH", SETTINGS, body).json()["field"] in body


@pytest.mark.slow
def test_hyper_v_has_its_own_options(superuser):
    store(services.add_cluster("hv", "hv", "windows"), **OFF)
    path = f"clusters/hv/machines/{ROLE}/settings"
    assert superuser.get(path).json()["has_tpm"] is False
    assert not superuser.send("PATCH", path, {"has_tpm": False, "tags": []}).json()["changed"]
    assert superuser.send("PATCH", path, {"monitored_services": ["x"]}).json()["code"] == "setting-not-offered"
    assert superuser.send("PATCH", path, {"has_tpm": True}).json()["field"] == "tpm_confirmed"
    superuser.send("PATCH", path, {"has_tpm": True, "tpm_confirmed": True})
    assert requested() == SetMachine(ROLE, (("has_tpm", "on"),))
