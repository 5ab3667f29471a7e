"""The checks before a role, a resource or a file share is added or removed."""

from dataclasses import replace

import pytest

from clusters.domain.commands import (
    AddResource,
    AddShare,
    CreateRole,
    NewResource,
    RemoveResource,
    RemoveRole,
    RemoveShare,
)
from clusters.domain.editing.client_access import free_address
from clusters.domain.editing.new_roles import added_resources, problems, refusal, resources_of
from clusters.domain.editing.role_removal import refusal as removal_refusal
from clusters.domain.editing.share_changes import refusal as share_refusal
from clusters.domain.editing.share_changes import shares_after
from clusters.domain.items import ClusterInfo, Disk, Interface, Network, Resource
from clusters.domain.requests.undo import undo_command
from clusters.domain.states import DiskUse, NetworkUse, RoleType
from clusters.domain.values.file_shares import FileShare
from clusters.domain.values.traits import Trait
from tests.support.small_cluster import FILES, cluster

LAN = Network("lan", "LAN", subnet="10.1.0.0/24")
FREE, USED = Disk("d1", "Data 1"), Disk("d2", "Data 2", use=DiskUse.ROLE, role="fs")
RESOURCES = (
    Resource("d2", "Data 2", "fs", "physical-disk"),
    Resource("fs.ip", "IP Address", "fs", "ip-address", setting="10.1.0.60"),
    Resource("fs.name", "FS", "fs", "network-name", depends_on=("fs.ip",), setting="FS"),
    Resource("fs.service", "Server", "fs", "file-server", depends_on=("fs.name", "d2")),
)
SHARED = replace(FILES, shares=(FileShare("Plans", "d2", "\\Plans"),))
STATE = cluster(
    ClusterInfo("self", "C", "2025", traits=(Trait.SIMULATED,)), LAN, FREE, USED, *RESOURCES, SHARED,
    Interface("N1@lan", "", "N1", "lan", address="10.1.0.1"),
)  # fmt: skip
GOOD = {"new_role": "print", "role_type": RoleType.GENERIC_SERVICE, "runs": "Spooler"}


@pytest.mark.parametrize(
    ("different", "field", "code"),
    [
        ({"new_role": ""}, "new_role", "role-name-invalid"),
        ({"new_role": "a/b", "access_name": "P"}, "new_role", "role-name-invalid"),
        ({"new_role": "web-01"}, "new_role", "role-name-in-use"),
        ({"runs": " "}, "runs", "service-missing"),
        ({"runs": "a\nb"}, "runs", "text-too-long"),
        ({"role_type": RoleType.CORE}, "role_type", "not-a-value"),
        ({"role_type": RoleType.FILE_SERVER}, "disk", "file-server-needs-disk"),
        ({"disk": "d2"}, "disk", "disk-not-available"),
        ({"disk": "<i>"}, "disk", "no-disk-named"),
        ({"access_name": "hv01"}, "access_name", "access-name-in-use"),
        ({"access_name": "FS"}, "access_name", "access-name-in-use"),
        ({"access_name": "a name that is too long"}, "access_name", "access-name-invalid"),
        ({"access_name": "2026"}, "access_name", "access-name-invalid"),
        ({"address": "10.1.0.999"}, "address", "address-invalid"),
        ({"address": "192.168.1.1"}, "address", "address-outside-networks"),
        ({"address": "10.1.0.1"}, "address", "address-in-use"),
        ({"address": "10.1.0.60"}, "address", "address-in-use"),
        ({"node": "N9"}, "node", "no-such-node"),
        ({"priority": 5}, "priority", "not-a-value"),
    ],
)
def test_each_problem_belongs_to_its_field(different, field, code):
    command = CreateRole(**GOOD | different)
    assert (field, code) in [(problem.field, problem.message.code) for problem in problems(STATE, command)]
    assert refusal(STATE, command)


def test_a_role_without_problems_gets_resources_with_dependencies():
    command = CreateRole(**GOOD | {"disk": "d1", "address": "10.1.0.70"})
    assert problems(STATE, command) == ()
    found = {resource.id: resource.depends_on for resource in resources_of(STATE, command)}
    assert found == {"d1": (), "print.ip": (), "print.name": ("print.ip",), "print.service": ("print.name", "d1")}


def test_roles_need_a_network_for_clients():
    state = cluster(replace(LAN, use=NetworkUse.CLUSTER_ONLY))
    assert "no-network-for-clients" in [problem.message.code for problem in problems(state, CreateRole(**GOOD))]


def test_the_proposed_address_is_free():
    assert free_address(STATE) == "10.1.0.200"
    assert free_address(cluster(LAN, address="10.1.0.200")) == "10.1.0.199"  # the cluster itself has the first one
    assert free_address(cluster(replace(LAN, subnet="not a subnet"))) == ""


def test_added_resources_have_new_ids():
    added = added_resources(STATE, AddResource("fs", NewResource.ACCESS_POINT, "FS2"))
    assert [(resource.id, resource.depends_on) for resource in added] == [("fs.ip2", ()), ("fs.name2", ("fs.ip2",))]
    assert refusal(STATE, AddResource("web", NewResource.SERVICE, "Spooler")).code == "not-for-this-role"
    assert refusal(STATE, AddResource("fs", NewResource.DISK, "d2")).code == "disk-not-available"
    assert not refusal(STATE, AddResource("fs", NewResource.DISK, "d1"))


@pytest.mark.parametrize(
    ("command", "code"),
    [
        (RemoveResource("fs.ip"), "resource-is-needed"), (RemoveResource("d2"), "resource-is-needed"),
        (RemoveResource("fs.service"), ""), (RemoveRole("fs"), ""), (RemoveRole("web"), "not-for-this-role"),
        (RemoveRole("gone"), "no-such-object"), (RemoveResource("gone"), "no-such-object"),
    ],
)  # fmt: skip
def test_resources_that_others_need_are_not_removed(command, code):
    assert removal_refusal(STATE, command).code == code


def test_a_disk_with_file_shares_is_not_removed():
    free = STATE.with_changes([*((key, None) for key in STATE if key.id == "fs.service")])
    assert removal_refusal(free, RemoveResource("d2")).code == "disk-has-shares"


@pytest.mark.parametrize(
    ("command", "code"),
    [
        (AddShare("fs", "Projects", "d2"), ""), (AddShare("fs", "Projects", "d1"), "share-needs-disk-of-role"),
        (AddShare("fs", "plans", "d2"), "share-name-in-use"), (AddShare("fs", "a\\b", "d2"), "share-name-invalid"),
        (AddShare("fs", "P", "d2", "..\\x"), "folder-invalid"), (AddShare("fs", "P", "d2", "C:\\x"), "folder-invalid"),
        (AddShare("web", "P", "d2"), "not-for-this-role"), (RemoveShare("fs", "Projects"), "no-share-named"),
    ],
)  # fmt: skip
def test_impossible_file_shares_are_refused(command, code):
    assert share_refusal(STATE, command).code == code


def test_a_removed_file_share_can_be_restored():
    command = RemoveShare("fs", "plans")
    undo = undo_command(command, STATE)
    without = replace(SHARED, shares=shares_after(SHARED, command))
    assert without.shares == ()
    assert isinstance(undo, AddShare)
    assert shares_after(without, undo) == SHARED.shares
    assert shares_after(without, AddShare("fs", "P", "d2")) == (FileShare("P", "d2", "\\Shares\\P"),)
