"""Possible nodes of roles, clones on their pages, and what the page of a node lists."""

import re

import pytest
from django.test import Client

from clusters.domain.items import Resource, Role
from clusters.domain.states import ResourceState, RoleState
from clusters.models import Cluster
from clusters.models import Role as StoredRole
from tests.support import sample_cluster


@pytest.fixture
def dlm(cluster: Cluster) -> None:
    """A clone that runs on two nodes."""
    instances = (
        Resource(f"dlm@ams-hv0{number}", "dlm", "dlm-clone", state=ResourceState.ONLINE, owner=f"ams-hv0{number}")
        for number in (1, 2)
    )
    sample_cluster.store(cluster, instead=(Role("dlm-clone", "dlm-clone", state=RoleState.ONLINE), *instances))


@pytest.mark.usefixtures("dlm")
def test_the_page_of_a_clone_names_the_node_of_each_instance(alice: Client) -> None:
    page = alice.get("/clusters/ams/roles/dlm-clone?tab=resources").content.decode()
    assert "AMS-HV01" in page.partition("<table")[2]
    assert "AMS-HV02" in page.partition("<table")[2]


@pytest.mark.usefixtures("dlm")
@pytest.mark.parametrize(("node", "runs"), [("ams-hv02", True), ("ams-hv04", False)])
def test_the_page_of_a_node_lists_the_clones_that_it_runs(node: str, runs: bool, alice: Client) -> None:
    page = alice.get(f"/clusters/ams/nodes/{node}?tab=roles").content.decode()
    assert ("dlm-clone" in page.partition("<table")[2]) is runs


def _cells(page: str, first: str) -> list[str]:
    """The texts of the table row whose first cell is this."""
    rows = re.findall(r"<tr.*?</tr>", page.partition("<tbody")[2], re.DOTALL)
    found = [
        [re.sub(r"<[^>]+>", "", cell).strip() for cell in re.findall(r"<td.*?</td>", row, re.DOTALL)] for row in rows
    ]
    return next(cells for cells in found if cells[0] == first)


def test_possible_nodes_count_stopped_roles_as_the_tree_does(alice: Client) -> None:
    roles = StoredRole.objects.filter(owner="ams-hv02")
    assert roles.filter(state=RoleState.OFFLINE)
    page = alice.get("/clusters/ams/roles/ca-01?tab=where").content.decode()
    assert _cells(page, "AMS-HV02")[-1] == str(roles.count())


def test_the_page_of_a_node_shows_volumes_of_other_coordinators(alice: Client) -> None:
    page = alice.get("/clusters/ams/nodes/ams-hv01?tab=disks").content.decode()
    assert _cells(page, "CSV-02")[3] == "Cluster Shared Volume"


def test_headings_of_numeric_columns_are_right_aligned(alice: Client) -> None:
    page = alice.get("/clusters/ams/nodes/ams-hv01?tab=roles").content.decode()
    assert re.search(r'<th[^>]* class="num">Memory</th>', page)
