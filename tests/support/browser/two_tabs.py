"""The cluster changes in one tab while a confirmation is open in another. Every kind of cluster runs these steps."""

from playwright.sync_api import expect

from tests.lab.administrator import MAX_WAIT_MS, Administrator

CONFIRM = "form#ask button.primary"
DIFFERENCE = "more than was confirmed"


def change_offline_action_under_move(first: Administrator, second: Administrator, machine: str, owner: str) -> None:
    """The machine runs on `owner`, and has the offline action Save."""
    first.opens_dialog("roles/", machine, "move-machine")
    expect(first.page.locator(CONFIRM)).to_be_enabled(timeout=MAX_WAIT_MS)

    second.runs_action("roles/", machine, "set-offline-action", "Shut down (forced)")
    _sees_last_operation(second, "Offline action")

    objection = first.submits(CONFIRM)
    assert DIFFERENCE in objection, objection
    assert f"{machine}: “Forced shutdown, restart” instead of “Pause, resume”" in objection, objection
    _sees_last_operation(second, "Offline action")
    _sees_running(second, machine, owner)

    _confirms_again(first)
    _sees_last_operation(second, "Move")
    _sees_elsewhere(second, machine, owner)


def move_machine_under_drain(first: Administrator, second: Administrator, machine: str, node: str) -> None:
    """The machine runs on another node. A drain saves it, and does not live migrate it."""
    first.opens_dialog("nodes/?view=list", node, "pause-drain")
    expect(first.page.locator("#plan-impact .confirm-source")).to_contain_text("Forecast of", timeout=MAX_WAIT_MS)

    second.runs_action("roles/", machine, "quick-migrate", node)
    _sees_last_operation(second, "Quick migration")
    _sees_running(second, machine, node)

    objection = first.submits(".action-bar button.primary")
    assert DIFFERENCE in objection, objection
    assert f"{machine}: “Pause, resume” instead of “No interruption”" in objection, objection
    _sees_last_operation(second, "Quick migration")
    _sees_running(second, machine, node)

    _confirms_again(first)
    expect(first.page.locator("#plan-form")).to_have_count(0, timeout=MAX_WAIT_MS)
    _sees_last_operation(second, "drain")
    _sees_elsewhere(second, machine, node)


def _confirms_again(tab: Administrator) -> None:
    # Pages ignore a click on a form that has just appeared under a resting pointer.
    tab.page.locator("#dialog-title").hover()
    objection = tab.submits(CONFIRM)
    assert not objection, objection


def _sees_last_operation(tab: Administrator, action: str) -> None:
    tab.opens("operations/")
    newest = tab.page.locator("#rows > .row").first
    expect(newest).to_contain_text(action, ignore_case=True, timeout=MAX_WAIT_MS)
    expect(newest).to_contain_text("Done", timeout=2 * MAX_WAIT_MS)


def _sees_running(tab: Administrator, machine: str, node: str) -> None:
    tab.opens("roles/")
    tab.sees(machine, "Running", node)


def _sees_elsewhere(tab: Administrator, machine: str, node: str) -> None:
    tab.opens("roles/")
    tab.sees(machine, "Running")
    expect(tab.row(machine)).not_to_contain_text(node, timeout=MAX_WAIT_MS)
