"""The dependency report, and the dialogs for resources and file shares."""

from dataclasses import replace

import pytest
from django.contrib.auth.models import User
from django.test import Client

from clustermgr.backends.pacemaker.acting.commands import unsupported_refusal
from clusters.domain import codec
from clusters.domain.commands import (
    AddShare,
    RemoveResource,
    RemoveShare,
    SetDependencies,
    commands_in,
    role_configuration,
)
from clusters.domain.items import Disk, Limits, Resource, Role
from clusters.domain.limits import ANY
from clusters.domain.states import DiskUse, ResourceState, RoleType
from clusters.domain.values.file_shares import FileShare
from clusters.models import Cluster, Operation
from clusters.operations import services
from clusters.presenters.pages.dependency_drawing import draw
from clusters.presenters.pages.dependency_report import present_picture
from tests.backends.pacemaker.recordings import state
from tests.support import sample_cluster
from tests.support.menus import whole_menu

HOSTILE = '<img src=x onerror="alert(1)">'
ONLINE = ResourceState.ONLINE
ROLE = Role("fs", "FS", RoleType.FILE_SERVER, owner="ams-hv01", shares=(FileShare("Plans", "data", "\\Plans"),))
RESOURCES = (
    Resource("data", HOSTILE, "fs", "physical-disk", ONLINE),
    Resource("ip1", "IP 1", "fs", "ip-address", ONLINE, setting="10.1.0.50"),
    Resource("ip2", "IP 2", "fs", "ip-address", ResourceState.OFFLINE),
    Resource("name", "FS01", "fs", "network-name", ONLINE, depends_on_any=("ip1", "ip2")),
    Resource("server", "Server", "fs", "file-server", ONLINE, depends_on=("name", "data")),
)
DATA = Disk("data", "Data", use=DiskUse.ROLE, role="fs")
DO = "/clusters/ams/do/{}?kind={}&key={}"


@pytest.fixture
def files(cluster: Cluster) -> Cluster:
    sample_cluster.store(cluster, instead=(ROLE, DATA, *RESOURCES))
    return cluster


def test_the_report_is_complete_as_text(bob: Client, files: Cluster) -> None:
    page = bob.get("/clusters/ams/dependencies/fs").content.decode()
    assert HOSTILE not in page
    assert "&lt;img src=x" in page
    assert "Depends on one of these: IP 1, IP 2" in page
    assert "IP Address: 10.1.0.50" in page
    assert page.count('class="any-dependency"') == 3
    assert bob.get("/clusters/ams/dependencies/nowhere").status_code == 404


def test_machines_have_a_report_and_menus_open_it(bob: Client, cluster: Cluster) -> None:
    menu = whole_menu(bob, "/clusters/ams/menu/role/dc-02")
    assert "Show Dependency Report" in menu
    page = bob.get("/clusters/ams/dependencies/dc-02").content.decode()
    assert "Depends on all of these: Virtual Machine Configuration DC-02" in page


def test_a_line_over_several_columns_passes_an_empty_place() -> None:
    chain = (
        Resource("a", "A", "r"),
        Resource("b", "B", "r", depends_on=("a",)),
        Resource("c", "C", "r", depends_on=("a", "b")),
    )
    columns = [[(place.resource, place.dependent) for place in column] for column in draw(chain).columns]
    assert columns == [[("a", "")], [("a", "c"), ("b", "")], [("c", "")]]
    assert not present_picture(chain, {}).is_list


def test_circles_and_long_chains_can_be_drawn() -> None:
    circle = (Resource("a", "A", "r", depends_on=("b", "a")), Resource("b", "B", "r", depends_on=("a", "gone")))
    assert {place.resource for column in draw(circle).columns for place in column} == {"a", "b"}
    chain = [Resource(str(n), str(n), "r", depends_on=(str(n - 1),) if n else ()) for n in range(60)]
    assert len(draw(chain).columns) == 60
    assert present_picture(chain, {}).is_list
    assert draw(()).columns == ()


def test_the_resources_of_a_pacemaker_group_can_be_drawn() -> None:
    picture = present_picture(state("groups-and-clones").resources_of("web"), {})
    names = [[card.name for card in column if card] for column in picture.columns]
    assert names == [["web-ip"], ["web-server"]]


def test_pacemaker_clusters_say_why_they_refuse_these_commands(alice: Client, files: Cluster) -> None:
    refuses = tuple((command.name, unsupported_refusal(command)) for command in commands_in(vars(role_configuration)))
    assert all(reason for _name, reason in refuses)
    sample_cluster.store(files, instead=(ROLE, DATA, *RESOURCES, Limits(ANY, refuses=refuses)))
    assert "with its own tools, for example with pcs" in alice.get("/clusters/ams/new-role/").content.decode()
    settings = alice.get("/clusters/ams/properties/?kind=resource&key=server").content.decode()
    assert "Groups and constraints of Pacemaker" in settings
    assert alice.get("/clusters/ams/dependencies/fs").status_code == 200


def test_dependencies_are_changed_in_a_dialog(alice: Client, files: Cluster) -> None:
    dialog = DO.format("set-dependencies", "resource", "server")
    shown = alice.get(dialog).content.decode()
    assert 'name="depends_on" value="name" checked' in shown
    assert HOSTILE not in shown
    answers = {"key": "server", "depends_on": ["name"], "depends_on_any": ["ip1", "ip2"], "token": "t"}
    assert alice.post(dialog, answers).status_code == 204
    wanted = SetDependencies("server", (("depends_on", "name"), ("depends_on_any", "ip1,ip2")))
    assert codec.decode(Operation.objects.get().command) == wanted
    printed = alice.get("/clusters/ams/audit/").content.decode()
    assert "Depends on all of these (AND): FS01, &lt;img" in printed
    assert "→ FS01" in printed
    assert "Depends on one of these (OR): – → IP 1, IP 2" in printed


def test_a_circle_is_refused_with_the_reason(alice: Client, files: Cluster) -> None:
    dialog = DO.format("set-dependencies", "resource", "ip1")
    answer = alice.post(dialog, {"key": "ip1", "depends_on": ["server"], "token": "t"})
    assert "Server already depends on IP 1" in answer.content.decode()
    assert not Operation.objects.exists()


def test_a_role_is_removed_only_with_its_name(alice: Client, files: Cluster) -> None:
    dialog = DO.format("remove-role", "role", "fs")
    assert "returns to Available Storage" in alice.get(dialog).content.decode()
    assert alice.post(dialog, {"key": "fs", "token": "t"}).status_code == 422
    assert not Operation.objects.exists()


@pytest.mark.slow
def test_file_shares_are_listed_added_and_removed(alice: Client, files: Cluster) -> None:
    tab = alice.get("/clusters/ams/roles/fs?tab=shares").content.decode()
    assert "\\\\FS01\\Plans" in tab
    assert "File shares" not in alice.get("/clusters/ams/roles/dc-02").content.decode()
    addition = {"key": "fs", "share_name": "Projects", "role_disk": "data", "folder": "", "token": "a"}
    assert alice.post(DO.format("add-share", "role", "fs"), addition).status_code == 204
    Operation.objects.get().delete()
    removal = {"key": "fs", "shared": "Plans", "token": "b", "reason": "moved"}
    assert alice.post(DO.format("remove-share", "role", "fs"), removal).status_code == 204
    operation = Operation.objects.get()
    assert codec.decode(operation.command) == RemoveShare("fs", "Plans")
    assert codec.decode(operation.undo) == AddShare("fs", "Plans", "data", "\\Plans")
    assert "File share: Plans: \\Plans" in alice.get("/clusters/ams/audit/").content.decode()


def test_the_menu_says_why_there_is_nothing_to_add_or_remove(alice: Client, files: Cluster) -> None:
    sample_cluster.store(files, instead=(replace(ROLE, shares=()), DATA, *RESOURCES))
    menu = whole_menu(alice, "/clusters/ams/menu/role/fs")
    assert "The role has no file shares." in menu
    assert "No disk is in Available Storage." in menu


def test_the_audit_names_what_was_removed(alice: Client, files: Cluster) -> None:
    services.request(files, RemoveResource("server"), User.objects.create_superuser("root"))
    assert "Type: File Server → –" in alice.get("/clusters/ams/audit/").content.decode()
