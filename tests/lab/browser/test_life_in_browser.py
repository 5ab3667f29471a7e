"""A virtual machine from its creation to its deletion, by clicks: an administrator also signs in on its screen."""

import re
from collections.abc import Callable, Iterator

import pytest
from playwright.sync_api import expect

from tests.lab.administrator import MAX_WAIT_MS, Administrator
from tests.lab.cluster import medium
from tests.lab.lab_cluster import Lab
from tests.lab.machines.test_life_of_a_machine import files, screen
from tests.support.console_process import Console

pytestmark = pytest.mark.lab
NODES = ("node1", "node2", "node3")
Step = Callable[[], object]


@pytest.fixture
def places(lab: Lab, machines: dict[str, str]) -> Iterator[None]:
    """Two shared volumes, the first with a template image."""
    for name in ("first", "second"):
        lab.run("add-volume", name)
    yield
    lab.run("rm-vm", "web")
    for name in ("first", "second"):
        lab.run("rm-volume", name)


def chooses(admin: Administrator, field: str, text: str) -> None:
    """Choose the option that contains the text, once the console has read it from the hosts."""
    option = admin.page.locator(f"{field} option", has_text=text).first
    for _ in range(20):
        if option.count():
            break
        admin.page.wait_for_timeout(2000)
        admin.page.reload()
    admin.page.select_option(field, value=option.get_attribute("value") or "")


def types(admin: Administrator, *lines: str) -> None:
    """Paste the lines on the screen that is open, as an administrator does with the tool bar."""
    admin.page.click("[data-open-paste]")
    admin.page.fill("#paste-text", "\n".join((*lines, "")))
    admin.page.click("[data-paste]")


def creates(admin: Administrator) -> None:
    admin.opens("machines/new/")
    chooses(admin, "#id_template", "lab-cloud")
    chooses(admin, "#id_volume", "first")
    chooses(admin, "#id_node", "node2")
    entries = {"name": "web", "memory": "0.125", "cpus": "1", "size": "1", "user": "anna", "password": "for this test"}
    for field, text in entries.items():
        admin.page.fill(f"#id_{field}", text)
    admin.page.get_by_role("button", name="Create virtual machine").click()
    admin.page.wait_for_url(re.compile(r"\?operation=|/roles/web"))


def signs_in(admin: Administrator, lab: Lab) -> None:
    """Open the screen from the page of the machine, sign in, and run a command."""
    admin.opens_dialog("roles/", "web", "open-screen")
    expect(admin.page.locator("#main")).to_have_attribute("data-view", "on", timeout=MAX_WAIT_MS)
    lab.wait_until(lambda: "login:" in screen(lab, "web"))
    types(admin, "anna")
    types(admin, "echo I am $USER on $(hostname)")
    lab.wait_until(lambda: "I am anna on web" in screen(lab, "web"))


def adds_a_disk(admin: Administrator) -> None:
    admin.opens("settings/web")
    admin.page.get_by_text("Add disk", exact=True).click()
    admin.page.fill("#setting-new_disk", "data")
    admin.page.fill("#setting-new_size", "1")
    admin.page.get_by_role("button", name="Apply 1 change").click()
    admin.page.wait_for_url("**/roles/web")


def on_checkpoint(admin: Administrator, button: str, **answers: str) -> None:
    """Press a button of the tab Checkpoints, and answer its dialog."""
    admin.opens("roles/web?tab=checkpoints")
    admin.page.locator("#checkpoints").get_by_role("button", name=re.compile(button)).first.click(timeout=MAX_WAIT_MS)
    for name, text in answers.items():
        admin.page.fill(f"#dialog [name={name}]", text)
    if button == "^Delete" or answers.get("keep_as") == "":
        admin.confirms_with_name("web")
    else:
        admin.page.locator("#dialog .btn.primary").click()
    admin.page.locator("#dialog[open]").wait_for(state="hidden")


@pytest.mark.timeout(1500)
@pytest.mark.parametrize("killed", [False, True], ids=["undisturbed", "console killed in each step"])
def test_an_administrator_creates_uses_and_deletes_a_machine(
    lab: Lab, places: None, admin: Administrator, managing: Console, killed: bool
) -> None:
    def begins(step: Step) -> None:
        """Take the step, and kill the console while it is carried out."""
        step()
        if killed:
            port = managing.port
            managing.kill()
            managing.serve(port)

    def completes(step: Step, action: str) -> None:
        """Take the step, and wait until the operation has ended."""
        begins(step)
        admin.sees_result("web", action, "Done")

    completes(lambda: creates(admin), "Create")
    assert lab.runs("web", *NODES) == ["node2"]
    signs_in(admin, lab)
    completes(lambda: adds_a_disk(admin), "Change settings")
    assert "vdb" in lab.run("exec", "node2", "virsh", "domblklist", "web")
    completes(lambda: on_checkpoint(admin, "Create checkpoint", label="before"), "Create a checkpoint")
    viewer = Administrator(admin.page.context.new_page())
    viewer.opens("roles/web/screen/")
    expect(viewer.page.locator("#main")).to_have_attribute("data-view", "on", timeout=MAX_WAIT_MS)
    completes(lambda: admin.runs_action("roles/", "web", "live-migrate", "node3"), "Live migration")
    expect(viewer.page.locator("#node")).to_have_text("node3", timeout=MAX_WAIT_MS)
    expect(viewer.page.locator("#main")).to_have_attribute("data-view", "on", timeout=MAX_WAIT_MS)
    viewer.page.close()
    assert lab.runs("web", *NODES) == ["node3"]
    assert "I am anna on web" in screen(lab, "web")
    completes(lambda: on_checkpoint(admin, "^Apply", keep_as=""), "Apply a checkpoint")
    completes(lambda: on_checkpoint(admin, "^Delete"), "Delete a checkpoint")
    completes(lambda: admin.runs_action("roles/", "web", "move-storage", volume="second"), "Move the storage")
    assert {file.partition("/")[0] for file in files(lab) if file.endswith(".qcow2")} == {"second"}
    begins(lambda: admin.runs_dangerous_action("roles/", "web", "turn-off"))
    # This command is never sent twice, so its result is unknown if the console was killed before the answer.
    admin.opens("operations/")
    newest = admin.page.locator("#rows > .row", has_text="Turn off").first
    expect(newest).to_have_text(re.compile("Done|Result unknown" if killed else "Done"), timeout=MAX_WAIT_MS)
    if lab.runs("web", *NODES):
        admin.runs_dangerous_action("roles/", "web", "turn-off")
        admin.sees_result("web", "Turn off", "Done")
    completes(lambda: admin.runs_dangerous_action("roles/", "web", "delete-machine"), "Delete with disks")
    admin.opens("roles/")
    admin.sees_no_row("web")
    assert files(lab) == []


@pytest.mark.timeout(500)
def test_a_new_medium_is_offered_and_create_leads_to_the_machine(lab: Lab, places: None, admin: Administrator) -> None:
    admin.opens("machines/new/")
    chooses(admin, "#id_template", "lab-cloud")
    lab.run("add-file", "first", medium.build())
    admin.opens("machines/new/")
    expect(admin.page.locator("#id_medium")).to_contain_text("medium.iso", timeout=60_000)
    creates(admin)
    admin.page.wait_for_url("**/roles/web", timeout=MAX_WAIT_MS)
