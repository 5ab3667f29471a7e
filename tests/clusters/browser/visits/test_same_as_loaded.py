"""A page that is put into the frame equals one that the browser loads, and leaves nothing behind."""

import random
import time
from difflib import unified_diff

import pytest
from playwright.sync_api import expect

from clusters.presenters.pages.lasting_pages import lasting_paths
from tests.fixtures.browser import WIDE
from tests.support.console_process import Console, Visitor
from tests.support.free_ports import free_port

pytestmark = pytest.mark.browser

PASSWORD = "a password for this test"
SET_UP = f"""
from django.contrib.auth.models import User
from django.utils import timezone
from clustermgr.backends.simulator.machines import samples
from clusters.contract.backend import Observation
from clusters.models import Cluster, Grant
from tests.fixtures.ledger import LedgerWriter
silent = Cluster.objects.get(slug="silent")
LedgerWriter(silent).commit(Observation(timezone.now(), samples.amsterdam(timezone.now()).state()), now=timezone.now())
user = User.objects.create_user("mixed", password={PASSWORD!r})
for slug, tier in (("amsterdam", 2), ("utrecht", 1), ("silent", 2)):
    Grant.objects.create(user=user, cluster=Cluster.objects.get(slug=slug), tier=tier)
"""
OBJECTS = {
    "amsterdam": ("APP-PROD-01", "AMS-HV01"),
    "utrecht": ("SQL01", "UTR-HV01"),
    "silent": ("APP-PROD-01", "AMS-HV01"),
}
VARIANTS = ("nodes/?view=list", "roles/?sort=-name&sel={role}", "roles/{role}?tab=history", "roles/no-such-role")
SETTLES_WITHIN_SECONDS = 30
OUTLINE = """() => {
  const MEASURED = '[data-readings], [data-processors], [data-use], [data-up-since], [data-picture], time';
  const SKIPPED = '[data-face], #at, #announcements, .heartbeat, [name=csrfmiddlewaretoken]';
  const CHANGING = ['hx-headers', 'data-wall-time', 'data-cluster-time', 'data-changed'];
  const isCompared = (element, name) =>
    !CHANGING.includes(name) && !(element.matches('[data-seen-of]') && name !== 'data-show') &&
    !(element.matches('[data-picture]') && name === 'title') && !(element.id === 'main' && name === 'tabindex');
  const lines = (node) => {
    if (node.nodeType === Node.TEXT_NODE) return node.data.trim() ? [node.data.trim()] : [];
    if (node.nodeType !== Node.ELEMENT_NODE || node.matches(SKIPPED)) return [];
    const attributes = node.getAttributeNames().filter((name) => isCompared(node, name)).sort()
      .map((name) => `${name}=${node.getAttribute(name).replace(/[0-9a-f]{32}/g, '')}`);
    const inside = node.matches(MEASURED) ? [`filled: ${node.hasChildNodes()}`] : [...node.childNodes].flatMap(lines);
    return [`<${node.localName} ${attributes.join(' ')}>`, ...inside];
  };
  const sheets = [...document.styleSheets].filter((sheet) => !sheet.media.length).map((sheet) => sheet.href);
  const root = JSON.stringify({ ...document.documentElement.dataset });
  return [location.href, document.title, root, ...sheets, ...lines(document.body)];
}"""
COUNT = """window.running = { timers: new Set(), sockets: new Set() };
const { setInterval: repeat, clearInterval: stop, WebSocket: Socket } = window;
window.setInterval = (...values) => { const timer = repeat(...values); running.timers.add(timer); return timer; };
window.clearInterval = (timer) => { running.timers.delete(timer); stop(timer); };
window.WebSocket = class extends Socket {
  constructor(url) {
    super(url);
    running.sockets.add(this);
    this.addEventListener('close', () => running.sockets.delete(this));
  }
};"""


@pytest.fixture(scope="module")
def console(tmp_path_factory):
    """The demo and a cluster that has stopped responding. Nobody changes them."""
    folder = tmp_path_factory.mktemp("visits")
    console = Console(folder, DJANGO_SETTINGS_MODULE="tests.support.browser.settings").prepare()
    (folder / "password").write_text(PASSWORD)
    node = ("--node", f"AMS-HV01=127.0.0.1:{free_port()}", "--user", "console", "--password-file", folder / "password")
    console.manage("addcluster", "silent", "--backend", "windows", "--http", "--acts", "--unseen", *map(str, node))
    console.manage("shell", "--command", SET_UP)
    with console.serve() as serving:
        yield serving


@pytest.fixture
def page(sign_in, console):
    """A page in Dutch of a user who operates two clusters and reads a third."""
    page = sign_in(WIDE, "light", "nl")
    cookies = Visitor(console, "mixed", PASSWORD).cookies
    page.context.add_cookies([{"name": name, "value": cookies[name], "url": console.address} for name in cookies])
    page.add_init_script(COUNT)
    page.goto("/clusters/silent/roles/")
    page.locator("#strip.is-old").wait_for()
    page.evaluate("window.isSameDocument = true")
    return page


def all_addresses():
    found = {"/"}
    for slug, (role, node) in OBJECTS.items():
        paths = (path.replace("*", slug, 1) for path in lasting_paths())
        found |= {path.replace("roles/*", f"roles/{role}").replace("nodes/*", f"nodes/{node}") for path in paths}
        found |= {f"/clusters/{slug}/{variant.format(role=role)}" for variant in VARIANTS}
    return sorted(found)


def visit(page, address):
    page.evaluate(
        """(address) => new Promise((shown) => {
          document.addEventListener('page:shown', () => shown(), { once: true });
          window.clusterConsole.visit(address);
        })""",
        address,
    )
    expect(page.locator("[data-live-word]")).to_have_text("Live")


def differences(page, other):
    """Both pages are live and load their readings, so they may differ for a moment."""
    other.goto(page.url)
    until = time.monotonic() + SETTLES_WITHIN_SECONDS
    while found := list(unified_diff(other.evaluate(OUTLINE), page.evaluate(OUTLINE), "loaded", "visited", n=1)):
        if time.monotonic() > until:
            break
        page.wait_for_timeout(100)
    return "\n".join(found)


@pytest.mark.thorough
@pytest.mark.parametrize("seed", [1, *(pytest.param(seed, marks=pytest.mark.thorough) for seed in (2, 3))])
def test_each_page_equals_a_new_load_also_after_back(page, seed):
    chance = random.Random(seed)
    addresses = all_addresses()
    chance.shuffle(addresses)
    other = page.context.new_page()
    for place, address in enumerate(addresses):
        visit(page, address)
        assert not differences(page, other), address
        if place and chance.random() < 0.2:
            page.go_back()
            expect(page.locator("[data-live-word]")).to_have_text("Live")
            assert not differences(page, other), f"back from {address}"
    assert page.evaluate("window.isSameDocument")


def counts(page, addresses):
    """Count after the same pages each time, because the last ones are kept for Back."""
    for address in addresses:
        visit(page, address)
        page.wait_for_function("() => !document.querySelector('.htmx-request')")
    page.wait_for_function("() => running.sockets.size === 1")
    session = page.context.new_cdp_session(page)
    for _ in range(3):
        session.send("HeapProfiler.collectGarbage")
    found = session.send("Memory.getDOMCounters")
    timers, elements = page.evaluate("[running.timers.size, document.querySelectorAll('*').length]")
    return {"timers": timers, "elements": elements, "listeners": found["jsEventListeners"], "nodes": found["nodes"]}


@pytest.mark.thorough
@pytest.mark.parametrize("visits", [30, pytest.param(200, marks=pytest.mark.thorough)])
def test_visits_leave_nothing_behind(page, visits):
    addresses = all_addresses()
    last = [f"/clusters/silent/{path}/" for path in ("nodes", "disks", "networks", "events", "operations", "roles")]
    before = counts(page, [address for address in addresses if "silent" not in address] + last)
    after = counts(page, random.Random(visits).choices(addresses, k=visits) + last)
    assert {name: (before[name], count) for name, count in after.items() if count > before[name]} == {}
    assert page.evaluate("window.isSameDocument")
