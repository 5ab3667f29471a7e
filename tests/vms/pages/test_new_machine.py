"""The page "New virtual machine" and the command that does the same."""

import io
import shlex
from html import unescape

import bcrypt
import pytest
from django.contrib.auth.models import User
from django.core.management import CommandError, call_command
from django.test import Client
from django.urls import reverse

from clusters.domain import codec
from clusters.domain.items import Disk
from clusters.domain.operations import Status
from clusters.domain.state import State
from clusters.models import Cluster, Operation
from tests.support import sample_cluster
from vms.domain.commands import CreateMachine, DiskSource
from vms.domain.hardware import GuestSystem
from vms.domain.items import FileType, StoredFile
from vms.forms.new_machine import choices_of

PAGE = reverse("new-machine", args=["ams"])
SUMMARY = reverse("new-machine-summary", args=["ams"])
ENTERED = {
    "name": "WEB-77", "memory": "8", "cpus": "4", "source": "empty", "size": "40 GB", "priority": "2000",
    "offline_action": "1", "start": "on", "token": "click",
}  # fmt: skip
WRONG_ACCOUNT = {"user": "Root User", "ssh_key": "-----BEGIN OPENSSH PRIVATE KEY-----", "password": "x" * 100}


def requested() -> CreateMachine:
    command = codec.decode(Operation.objects.get().command)
    assert isinstance(command, CreateMachine)
    return command


def test_a_name_is_enough(alice: Client) -> None:
    page = alice.get(PAGE).content.decode()
    assert "Enter a name." in page
    assert "Yes, on 5 nodes." in page
    assert alice.post(PAGE, ENTERED).url == f"{PAGE}?operation={Operation.objects.get().key}"
    assert requested() == CreateMachine(
        "WEB-77", memory_mb=8192, cpus=4, source=DiskSource.EMPTY, size_mb=40960, start=True
    )


def test_a_second_click_creates_no_second_machine(alice: Client) -> None:
    assert [alice.post(PAGE, ENTERED).status_code for _ in range(2)] == [302, 302]
    assert Operation.objects.count() == 1


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"name": "dc-01"}, "The cluster already has a role named dc-01."),
        ({"name": ""}, "This field is required."),
        ({"memory": "a lot"}, "Enter an amount such as 8 GB."),
        ({"memory": "4,5,6"}, "Enter an amount such as 8 GB."),
        ({"memory": "9999 GB"}, "enough free memory"),
        ({"source": "template"}, "Select a file."),
        (
            {"dynamic": "on", "minimum": "9", "maximum": "10"},
            "The minimum cannot be more than the memory at the start.",
        ),
        ({"dynamic": "on", "minimum": "2", "maximum": "4"}, "The maximum cannot be less than the memory at the start."),
    ],
)
def test_wrong_input_is_explained_at_its_field(alice: Client, changes: dict[str, str], message: str) -> None:
    page = alice.post(PAGE, ENTERED | changes)
    assert page.status_code == 422
    assert message in unescape(page.content.decode())
    assert not Operation.objects.exists()


def test_the_summary_follows_the_form(alice: Client) -> None:
    shown = unescape(alice.post(SUMMARY, ENTERED | {"name": "DC-01", "memory": "512 MB"}).content.decode())
    assert "Use DC-0" in shown
    assert "512 MB" in shown
    assert "To correct:" in shown
    assert not Operation.objects.exists()


def test_the_shown_command_requests_the_same(alice: Client) -> None:
    User.objects.create_superuser("root")
    changes = {"name": "it's new", "dynamic": "on", "minimum": "4", "maximum": "16"}
    shown = unescape(alice.post(SUMMARY, ENTERED | changes).content.decode())
    line = shown.partition('<code tabindex="0">')[2].partition("</code>")[0]
    alice.post(PAGE, ENTERED | changes)
    expected = requested()
    Operation.objects.all().delete()
    program, *words = shlex.split(line)
    assert program == "clustermgr"
    call_command(*words, stdout=io.StringIO())
    assert requested() == expected


def test_the_command_names_what_is_wrong(cluster: Cluster) -> None:
    User.objects.create_superuser("root")
    with pytest.raises(CommandError, match="already has a role named DC-01"):
        call_command("createvm", "ams", "DC-01")
    with pytest.raises(CommandError, match="no cluster named utr"):
        call_command("createvm", "utr", "NEW")
    with pytest.raises(CommandError, match="no user named nobody"):
        call_command("createvm", "ams", "NEW", "--as", "nobody")


def test_templates_with_the_same_name_show_where_they_are() -> None:
    volumes = (Disk("v1", "Fast"), Disk("v2", "Large"))
    places = {"/v1/templates/debian.img": "v1", "/v2/templates/debian.img": "v2", "/v2/images/debian.img": "v2"}
    files = [StoredFile(path, "debian.img", FileType.TEMPLATE, volume, 2048) for path, volume in places.items()]
    alone = StoredFile("/v1/templates/suse.img", "suse.img", FileType.TEMPLATE, "v1")
    assert dict(choices_of(State.of([*volumes, *files, alone]))["template"]) == {
        "/v1/templates/debian.img": "debian.img, 2 GB on Fast",
        "/v2/templates/debian.img": "debian.img, 2 GB on /v2/templates",
        "/v2/images/debian.img": "debian.img, 2 GB on /v2/images",
        "/v1/templates/suse.img": "suse.img",
    }


def test_a_name_that_is_not_entered_yet_is_no_mistake(alice: Client) -> None:
    summary = alice.post(SUMMARY, ENTERED | {"name": ""}).content.decode()
    assert "Enter a name." in summary
    assert "This field is required." not in summary


def cloud_image(cluster: Cluster) -> dict[str, str]:
    """Add a cloud image. Return what a user enters to create a machine from it."""
    image = StoredFile("/srv/one/templates/cloud.qcow2", "cloud.qcow2", FileType.TEMPLATE, size_mb=10, cloud_init=True)
    sample_cluster.store(cluster, instead=(image,))
    return {**ENTERED, "source": "template", "template": image.id, "user": "anna", "password": ""}


def test_a_wrong_account_is_explained_for_a_cloud_image(cluster: Cluster, alice: Client) -> None:
    page = alice.post(PAGE, cloud_image(cluster) | WRONG_ACCOUNT)
    for message in ("This is not a public SSH key.", "Use lower-case letters", "Enter at most 72 characters."):
        assert message in unescape(page.content.decode())
    assert (page.status_code, Operation.objects.exists()) == (422, False)


def test_wrong_fields_that_the_page_hides_do_not_block_it(alice: Client) -> None:
    hidden = WRONG_ACCOUNT | {"minimum": "little", "template": "deleted", "file": "deleted"}
    assert alice.post(PAGE, ENTERED | hidden).status_code == 302
    assert (requested().user, requested().ssh_key, requested().password_hash) == ("", "", "")


@pytest.mark.slow
def test_a_cloud_image_needs_a_key_or_a_password(cluster: Cluster, alice: Client) -> None:
    entered = cloud_image(cluster)
    assert "so that you can sign in." in unescape(alice.post(PAGE, entered).content.decode())
    assert not Operation.objects.exists()
    assert alice.post(PAGE, entered | {"password": "secret word"}).status_code == 302
    found = requested()
    assert (found.user, bcrypt.checkpw(b"secret word", found.password_hash.encode())) == ("anna", True)
    assert "secret word" not in str(Operation.objects.get().command)


def test_a_script_needs_a_way_to_sign_in_too(cluster: Cluster, alice: Client) -> None:
    entered = cloud_image(cluster)
    del entered["password"]
    assert "so that you can sign in." in unescape(alice.post(PAGE, entered).content.decode())
    User.objects.create_superuser("root")
    words = ("createvm", "ams", "NEW", "--template", entered["template"])
    with pytest.raises(CommandError, match="so that you can sign in"):
        call_command(*words)
    call_command(*words, "--user", "", stdout=io.StringIO())
    assert requested().user == ""


def test_the_shown_command_creates_no_account_if_the_page_has_none(cluster: Cluster, alice: Client) -> None:
    assert "--user ''" in unescape(alice.post(SUMMARY, cloud_image(cluster) | {"user": ""}).text)


def test_windows_is_chosen_on_the_page_and_in_the_command(alice: Client) -> None:
    shown = unescape(alice.post(SUMMARY, ENTERED | {"system": "windows"}).content.decode())
    assert "--system windows" in shown
    alice.post(PAGE, ENTERED | {"system": "windows"})
    assert requested().system is GuestSystem.WINDOWS


def test_create_leads_to_the_machine_or_to_the_failure(alice: Client) -> None:
    url = alice.post(PAGE, ENTERED).url
    assert "WEB-77 is being created" in alice.get(url).content.decode()
    Operation.objects.update(status=Status.FAILED)
    assert alice.get(url).url == f"/clusters/ams/operations/?sel={Operation.objects.get().key}"
    Operation.objects.update(status=Status.SUCCEEDED, command=codec.encode(CreateMachine("DC-01")))
    assert alice.get(url).url == reverse("role", args=["ams", "dc-01"])
    assert alice.get(f"{PAGE}?operation=%00").status_code == 404
