"""The page that configures a role."""

from django.test import Client

from clusters.domain import codec
from clusters.domain.commands import CreateRole
from clusters.domain.items import Disk
from clusters.domain.states import RoleType
from clusters.models import Cluster, Operation
from tests.support import sample_cluster

PAGE = "/clusters/ams/new-role/"
ENTERED = {
    "role_type": "file-server", "new_role": " FS-02 ", "disk": "spare", "access_name": "", "address": "10.1.0.60",
    "node": "ams-hv02", "priority": "3000", "service": "not used",
}  # fmt: skip
SPARE = Disk("spare", "Spare <b>disk</b>", capacity_mb=2048)


def test_menus_and_the_list_of_roles_open_the_page(alice: Client, cluster: Cluster) -> None:
    assert f'"{PAGE}"' in alice.get("/clusters/ams/menu/cluster/self").content.decode()
    assert f'"{PAGE}"' in alice.get("/clusters/ams/roles/").content.decode()


def test_defaults_are_a_free_disk_and_a_free_address(alice: Client, cluster: Cluster) -> None:
    assert 'value="generic-service" checked' in alice.get(PAGE).content.decode()
    sample_cluster.store(cluster, instead=(SPARE,))
    page = alice.get(PAGE).content.decode()
    assert 'value="file-server" checked' in page
    assert 'value="10.1.0.200"' in page
    assert "Spare &lt;b&gt;disk&lt;/b&gt; (2 GB)" in page
    assert 'class="wrong"' not in page


def test_the_entered_role_is_requested_once(alice: Client, cluster: Cluster) -> None:
    sample_cluster.store(cluster, instead=(SPARE,))
    for _click in range(2):
        assert alice.post(PAGE, ENTERED | {"token": "t"})["Location"] == "/clusters/ams/roles/"
    wanted = CreateRole("FS-02", RoleType.FILE_SERVER, "", "", "10.1.0.60", "spare", "ams-hv02", 3000)
    assert [codec.decode(operation.command) for operation in Operation.objects.all()] == [wanted]
    printed = alice.get("/clusters/ams/audit/").content.decode()
    assert "Type: File Server" in printed
    assert "IP address (empty: from DHCP): 10.1.0.60" in printed
    assert "Owner Node: AMS-HV02" in printed


def test_each_reason_is_beside_its_field(alice: Client, bob: Client, cluster: Cluster) -> None:
    wrong = ENTERED | {"new_role": "dc-01", "disk": "", "address": "<script>", "access_name": "DC-01-and-more-text"}
    answer = alice.post(PAGE, wrong)
    page = answer.content.decode()
    assert answer.status_code == 409
    for name, text in (
        ("new_role", "already has a role or virtual machine named dc-01"),
        ("disk", "A file server needs a disk"),
        ("address", "Enter an IP address"),
        ("access_name", "Enter a client access name"),
    ):
        beside = page[page.index(f'id="wrong-{name}"') :]
        assert text in beside[: beside.index("</div>")]
    assert 'value="&lt;script&gt;"' in page
    assert not Operation.objects.exists()
    assert "You have read-only access to this cluster." in bob.get(PAGE).content.decode()


def test_the_summary_shows_the_resources_and_leaves_empty_fields_alone(alice: Client, cluster: Cluster) -> None:
    entered = {"role_type": "generic-service", "new_role": "Print", "service": "Spooler", "address": "10.9.9.9"}
    found = alice.post(f"{PAGE}summary/", entered).content.decode()
    assert "Generic Service" in found
    assert "Depends on all of these: Print" in found
    assert "do not contain this address" in found
    assert "Enter a" not in alice.post(f"{PAGE}summary/", {"role_type": "file-server"}).content.decode()
