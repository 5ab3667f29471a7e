"""Clones of groups, and clones with different instances."""

import re

import pytest

from clusters.domain.items import Disk, Role, VolumeAccess
from clusters.domain.messages import say
from tests.backends.pacemaker.recordings import state

CLONES = "clones-in-part"  # 3 clones of a group (lock manager, file system), 3 of an address with 4 instances


def role_status(name: str, cib: tuple[str, str] = ("", "")) -> tuple[str, int, str]:
    role = state(CLONES, cib=lambda recording: recording.replace(*cib) if cib[0] else recording).find(Role, name)
    assert role
    return role.status, role.severity, role.information.code


@pytest.mark.parametrize(("name", "status", "severity", "information"), [
    ("whole", "running", 0, ""),
    ("partly", "partial", 2, "clone-lacks"),
    ("nowhere", "partial", 2, "clone-lacks"),  # only the lock manager runs
    ("full", "running", 0, ""),
    ("lacking", "partial", 2, "clone-lacks"),
    ("spare", "running", 0, ""),  # three of four instances: one for each node
])  # fmt: skip
def test_a_clone_is_running_when_all_its_instances_are(name: str, status: str, severity: int, information: str) -> None:
    assert role_status(name) == (status, severity, information)


def test_a_partial_clone_names_the_missing_resource() -> None:
    role = state(CLONES).find(Role, "partly")
    assert role
    assert role.information == say("clone-lacks", resources="partly-fs")


def test_an_anonymous_clone_has_one_instance_on_each_node() -> None:
    """Pacemaker ignores clone-node-max for anonymous clones."""
    option = '<meta_attributes id="m"><nvpair id="n" name="clone-node-max" value="2"/></meta_attributes>'
    changed = ('<clone id="whole">', f'<clone id="whole">{option}')
    assert role_status("whole", changed) == ("running", 0, "")


@pytest.mark.parametrize("banned", ["partly", "partly-fs"])
def test_a_clone_is_complete_without_nodes_that_are_excluded(banned: str) -> None:
    """Pacemaker applies a constraint on a resource in a clone to the whole clone."""
    bans = "".join(
        f'<rsc_location id="ban{node}" rsc="{banned}" node="node{node}" score="-INFINITY"/>' for node in (2, 3)
    )
    assert role_status("partly", ("<constraints />", f"<constraints>{bans}</constraints>")) == ("running", 0, "")


@pytest.mark.parametrize(("name", "as_file_system"), [("whole", "123"), ("partly", "1"), ("nowhere", "")])
def test_nodes_reach_a_cloned_volume_where_it_is_mounted(name: str, as_file_system: str) -> None:
    recorded = state(CLONES)
    disk = recorded.find(Disk, f"{name}-fs")
    assert disk
    assert (disk.use, disk.state, disk.path) == ("csv", "online" if as_file_system else "offline", f"/srv/{name}")
    reached = {access.node: str(access.state) for access in recorded.all(VolumeAccess) if access.disk == f"{name}-fs"}
    assert reached == {node: "direct" if node in as_file_system else "unavailable" for node in "123"}


def test_numbered_instances_of_a_file_system_are_one_volume() -> None:
    def as_file_system(recording: str) -> str:
        return recording.replace("IPaddr2", "Filesystem")

    recorded = state(CLONES, as_file_system, as_file_system)
    assert [disk.id for disk in recorded.all(Disk) if disk.id.startswith("full")] == ["full-ip"]
    reached = {access.node: str(access.state) for access in recorded.all(VolumeAccess) if access.disk == "full-ip"}
    assert reached == dict.fromkeys("123", "direct")


def test_each_resource_shows_its_own_node() -> None:
    """The role may have another owner, or several."""
    recorded = state("groups-and-clones")
    assert [resource.owner for resource in recorded.resources_of("storage-clone")] == ["1", "2", "3"]
    assert {resource.owner for resource in recorded.resources_of("web")} == {""}
    web = '<resource id="web-server"'

    def on_node3(recording: str) -> str:
        head, tail = recording.split(web)
        return head + web + re.sub(r'<node name="node\d" id="\d"', '<node name="node3" id="3"', tail, count=1)

    assert [resource.owner for resource in state("groups-and-clones", on_node3).resources_of("web")] == ["", "3"]
