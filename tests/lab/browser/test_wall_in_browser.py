"""What a status wall says about a power cut and a drain on the real cluster."""

import re

import pytest
from playwright.sync_api import expect

from tests.lab.administrator import MAX_WAIT_MS
from tests.walls.browser.screen import FAULTS

pytestmark = pytest.mark.lab

CREATE = "from clusters.models import Wall; Wall.objects.get_or_create(name='Room', slug='room', shows_accounts=True)"
RECORD_ANSWERS = """() => {
  window.answers = [];
  const look = () => {
    const text = document.querySelector('#wall-answer .says').innerText.trim().replace(/\\s*\\n\\s*/g, ' | ');
    if (answers.at(-1) !== text) answers.push(text);
  };
  new MutationObserver(look).observe(document.body, {subtree: true, childList: true, characterData: true});
}"""
CALM = re.compile(r"Nothing is down|No role is down")


@pytest.fixture
def wall(reset_machines, managing, sign_in):
    managing.manage("shell", "-c", CREATE)
    page = sign_in().page
    page.set_viewport_size({"width": 1920, "height": 1080})
    page.goto("/wall/room/")
    says(page, CALM)
    page.evaluate(RECORD_ANSWERS)
    yield page
    print("\n".join(page.evaluate("answers")))
    assert not page.evaluate(FAULTS)


def says(wall, words):
    expect(wall.locator("#wall-answer")).to_contain_text(words, timeout=3 * MAX_WAIT_MS)


def test_a_power_cut_is_the_answer_until_the_node_is_back(lab, repaired, wall):
    lab.run("power-off", "node1")
    says(wall, "1 node down")
    says(wall, re.compile(r"node1.* runs? again"))
    says(wall, "Nobody")
    answers = wall.evaluate("answers")
    since_failure = answers[next(place for place, answer in enumerate(answers) if "node1" in answer) :]
    assert not [answer for answer in since_failure if CALM.search(answer)], answers
    assert lab.runs("vm1", "node2", "node3")
    lab.run("power-on", "node1")
    says(wall, CALM)


def test_a_drain_is_planned_work(wall, admin):
    admin.drains("node1")
    expect(wall.locator("body")).to_contain_text("node1 is paused", timeout=MAX_WAIT_MS)
    expect(wall.locator("body")).to_contain_text("No role is on it.", timeout=MAX_WAIT_MS)
    admin.runs_action("nodes/?view=list", "node1", "resume-fail-back")
    admin.opens("roles/")
    admin.sees("vm1", "node1", "Running")
    admin.sees_result("node1", "Resume", "Done")
    expect(wall.locator("body")).not_to_contain_text("node1 is paused", timeout=MAX_WAIT_MS)
    assert all(map(CALM.search, wall.evaluate("answers"))), wall.evaluate("answers")


def test_a_lost_quorum_leads_on_all_pages_and_its_roles_are_counted(lab, repaired, wall, admin):
    admin.opens("")
    expect(admin.page.locator("#meters")).to_contain_text("mean of 3 nodes", timeout=MAX_WAIT_MS)
    try:
        for node in ("node2", "node3"):
            lab.run("power-off", node)
        says(wall, re.compile(r"\d+ (roles )?unknown.*has lost its quorum", re.DOTALL))
        headline = wall.locator("#wall-answer h1").inner_text()
        expect(admin.page.locator("#headline")).to_have_text(headline)
        expect(admin.page.locator("#causes li").first).to_contain_text("has lost its quorum")
        expect(admin.page.locator("#strip")).to_contain_text("Critical")
        admin.page.goto("/")
        expect(admin.page.locator("#line-lab")).to_contain_text(headline)
    finally:
        for node in ("node2", "node3"):
            lab.run("power-on", node)
    says(wall, CALM)
