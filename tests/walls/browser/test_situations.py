"""The situations that a wall must show well. In each, nothing scrolls or overlaps, and the page has few elements."""

import os
import random
import re
import subprocess
import sys

import pytest
from playwright.sync_api import expect

from tests.support.chromium import PATIENCE_MILLISECONDS
from tests.support.source_code import ROOT
from tests.walls.browser.screen import FULL_HD, PHONE, PORTRAIT, UHD, Screen

pytestmark = pytest.mark.browser

MAX_ELEMENTS = 1500
MAX_GROWTH = 300_000  # bytes, for a thousand updates
COLOURS = """() => [...document.querySelectorAll('#wall-drawing *, #band, #band *')].flatMap((one) => {
  const style = getComputedStyle(one);
  return (one.matches('svg *') ? [style.fill, style.stroke] : [style.color]).filter((colour) => {
    const parts = colour.startsWith('rgb') ? colour.match(/\\d+/g).slice(0, 3).map(Number) : [0];
    return Math.max(...parts) - Math.min(...parts) > 30;
  });
})"""
REPEAT = """async ([frames, count]) => {
  for (let round = 0; round < count; round++) {
    window.clusterConsole.applyFrame(frames[round % frames.length]);
    document.dispatchEvent(new CustomEvent('live:frame'));
  }
  return document.getElementsByTagName('*').length;
}"""
WRITE = """(element, text) => {
  element.textContent = text;
  document.dispatchEvent(new CustomEvent('live:frame'));
}"""
DRAW = """(sizes) => {
  const pieces = sizes.flatMap(([nodes, roles, letters], id) => {
    const has = letters > 0, name = has ? 'W'.repeat(letters >> 2) + 'x'.repeat(letters - (letters >> 2)) : '';
    const looks = Array(nodes).fill('calm');
    const cluster = { id, name: `CLUSTER-${id}${name}`, look: 'calm', tone: 'calm', caption: 'Can lose 1 node', roles,
      nodes: looks, longestName: name, interval: 1 };
    const column = (_look, node) => {
      const own = Array.from({ length: roles }, (_role, number) => number).filter((number) => number % nodes === node);
      return [`wall-node-${id}-${node}`, { label: `HV${node}`, look: 'calm', memory: 50, looks: 'r'.repeat(own.length),
        roles: own.join(' '), names: has && own.map(() => name) }];
    };
    return [[`wall-cluster-${id}`, cluster], ...(letters < 0 ? [] : looks.map(column))];
  });
  document.getElementById('wall-map').replaceChildren(...pieces.map(([id, data]) => {
    const piece = Object.assign(document.createElement('li'), { id });
    piece.dataset.drawn = JSON.stringify(data);
    return piece;
  }));
  document.dispatchEvent(new CustomEvent('live:frame'));
  return document.querySelectorAll('#wall-drawing [data-cluster]').length;
}"""


@pytest.fixture(scope="module")
def films(tmp_path_factory):
    folder = tmp_path_factory.mktemp("situations")
    kept = {name: value for name, value in os.environ.items() if name not in ("DATABASE_URL", "REDIS_URL")}
    environment = {**kept, "DJANGO_SETTINGS_MODULE": "tests.settings", "CLUSTERMGR_VAR_DIR": str(folder)}
    command = [sys.executable, "-m", "tests.walls.browser.record", str(folder)]
    subprocess.run(command, cwd=ROOT, env=environment, check=True, timeout=1200)
    return folder


@pytest.fixture
def screen(chromium, films):
    """Open a situation. At the end of the test, its last picture is checked."""
    screens = []

    def open_screen(name, size=FULL_HD):
        context = chromium.new_context(viewport={"width": size[0], "height": size[1]})
        context.set_default_timeout(PATIENCE_MILLISECONDS)
        screens.append(Screen(context, films / f"{name}.json"))
        return screens[-1]

    yield open_screen
    found = [(one.faults(), one.page.evaluate("document.getElementsByTagName('*').length")) for one in screens]
    for one in screens:
        one.page.context.close()
    assert not [(faults, elements) for faults, elements in found if faults or elements >= MAX_ELEMENTS]


@pytest.mark.thorough_variants
@pytest.mark.parametrize("size", [FULL_HD, PORTRAIT, UHD])
def test_a_calm_wall_shows_every_name_and_both_verdicts(screen, size):
    wall = screen("calm", size)
    assert wall.text("#wall-answer h1") == "Nothing is down"
    assert {"Can lose 4 nodes", "Can lose 2 nodes"} <= set(wall.drawn())
    names = wall.drawn(".role text")
    assert (len(set(names)), [name for name in names if "…" in name]) == (76, [])
    assert wall.page.locator("#wall-chart .edge").count() == 1
    assert re.match(r"\d+0 %\|0 %\|Processors", "|".join(wall.page.locator("#wall-chart text").all_text_contents()))
    assert wall.page.evaluate("document.getAnimations().length") == 0


def test_a_drain_shows_each_way_and_a_patched_node_its_step(screen):
    wall = screen("planned work").show("draining")
    assert wall.text("#wall-answer").startswith("No role is down Draining AMS-HV03.")
    assert "Moved 3 of 10" in wall.text("#wall-answer")
    assert set(wall.drawn(".coming text")) <= set(wall.drawn(".leaving text"))
    assert re.fullmatch(r"\d\d %", wall.drawn(".head text")[0])
    assert wall.drawn(".step.going text") == ["Restart"]
    assert "Patching UTR-CLUSTER01 UTR-HV01 is restarting." in wall.text("#wall-lines")
    assert not wall.page.locator(".critical, .down").count()


@pytest.mark.thorough_variants
@pytest.mark.parametrize("size", [FULL_HD, PORTRAIT, PHONE])
def test_a_shutdown_is_blue_until_another_cluster_is_shut_down_from_outside(screen, size):
    wall = screen("power work", size)
    assert wall.show("stopping").text("#wall-answer h1") == "1 cluster shutting down"
    assert wall.show("off").text("#wall-answer h1") == "1 cluster shut down"
    assert not wall.page.locator("#wall-answer.down, #wall-drawing :is(.critical, .down, .unknown, .old)").count()
    assert not wall.faults()
    assert wall.show("outside").text("#wall-answer.down h1") == "Shut down from outside"
    assert "until" in wall.text("#wall-lines")
    assert not wall.faults()
    assert "AMS-CLUSTER01 is starting" in wall.show("starting").text("#wall-lines")
    assert not wall.page.locator("#wall-drawing :is(.critical, .down, .warning, .unknown)").count()


def test_a_paused_node_says_so_until_it_resumes(screen):
    wall = screen("paused").show("paused")
    assert "AMS-HV02 is paused." in wall.text("#wall-answer .why")
    assert "Paused" in wall.drawn(".node.work text")
    assert not wall.faults()
    assert wall.show("resumed").text("#wall-answer h1") == "Nothing is down"


def test_roles_that_restart_are_down_and_no_node_moves(screen):
    wall = screen("failover")
    places = wall.places()
    answer = wall.show("failed").text("#wall-answer")
    assert answer.startswith("10 roles down AMS-HV03 is down. 9 are restarting.")
    assert "Nobody" in answer
    assert (len(wall.drawn(".role.restarting")), len(wall.drawn(".role.down")), wall.places()) == (9, 1, places)
    wall.page.wait_for_function("() => !document.getAnimations().length")


def test_the_route_of_the_last_role_begins_above_the_label_of_the_failed_node(screen):
    wall = screen("failover")
    wall.page.evaluate("wall.keepOnly([])")  # A wall that is opened now has no gaps for the roles that have left.
    wall.show("last role")
    assert "failed over" in wall.drawn()
    assert (wall.page.locator(".route.lost").count(), wall.faults()) == (1, [])


def test_the_count_of_roles_down_fits_beside_the_name_of_a_node_on_a_phone(screen):
    wall = screen("failover", PHONE).show("failed")
    assert sum(map(int, wall.drawn(".column .is-critical"))) == 9
    assert not wall.faults()


def test_a_masked_wall_says_that_all_run_again_without_a_real_name(screen):
    wall = screen("masked").show("failed").show("recovered")
    assert wall.text("#wall-answer").startswith("1 node down Node A3 is down. Its 10 roles run again.")
    assert "10 of 10 Who is on it Somebody" in wall.text("#wall-answer")
    assert not wall.page.locator(".answer.down").count()
    assert len(wall.drawn(".role.arrived")) == 10
    assert not re.findall(r"AMS|UTR|PROD|VM-0|CSV|operator", str(wall.film))


@pytest.mark.parametrize("size", [FULL_HD, PORTRAIT, PHONE])
def test_the_volume_that_stops_roles_leads_although_it_is_older_and_acknowledged(screen, size):
    wall = screen("crisis", size).show("crisis")
    assert wall.text("#wall-answer").startswith("17 roles down The volume CSV-TEST-01 has failed.")
    assert "Who is on it operator" in wall.text("#wall-answer")
    titles = wall.page.locator("#wall-lines .sign + b").all_inner_texts()
    assert titles == ["UTR-HV02 is down", "RTD-HV02 is down", "AMS-HV04 is down", "AMS-HV03 is down", "AMS-HV05"]


def test_three_of_a_hundred_clusters_keep_their_places_and_are_listed_by_harm(screen):
    wall = screen("many clusters")
    places = wall.places()
    wall.show("trouble")
    assert (len(places), wall.places()) == (100, places)
    assert wall.drawn(".card:not(.calm) text:first-of-type") == ["FRA-CL03", "OSL-CL02", "PAR-CL04"]
    assert re.search("1 down, 2 unknown.*OSL-CL02 does not respond.*PAR-CL04", wall.text("#wall-answer, #wall-lines"))


def test_two_of_8000_machines_are_found(screen):
    wall = screen("large").show("two down")
    assert "123 of 125" in wall.text("#wall-answer")
    assert re.match(r"VM-\d+ and VM-\d+ are down\.", wall.drawn(".caption text")[1])
    assert sum(map(int, wall.drawn(".column .calm .is-critical"))) == 2
    assert wall.drawn(".node:not(.calm) text") == ["HV027"]  # the nodes that restart them do not look failed


def test_a_lost_connection_leaves_no_colour(screen):
    wall = screen("failover").show("failed")
    assert wall.page.evaluate(COLOURS)
    wall.disconnect()
    expect(wall.page.locator("#wall-age")).to_have_text("Not live")
    assert re.match(r"UNKNOWN No connection to the console\. .* since 14:\d\d Last known \[10\]", wall.text("#band"))
    assert re.search(r"\[AMS-HV0\d is down\]", wall.text("#band"))
    assert "[Can lose 2 nodes]" in wall.drawn()
    assert (wall.page.locator("#wall-answer").is_visible(), wall.page.evaluate(COLOURS)) == (False, [])


def test_a_cluster_that_stops_responding_at_night_brightens_the_wall(screen):
    wall = screen("night")
    assert wall.page.locator("body.night").count()
    assert wall.show("silent").text("#wall-answer").startswith("15 roles unknown UTR-CLUSTER01 does not respond.")
    assert (wall.page.locator("body.night").count(), len(wall.drawn(".column.old")), wall.text("#wall-lines")) == (
        0,
        3,
        "",
    )


def test_clusters_that_nothing_observes_are_unknown_although_no_failure_is_stored(screen):
    wall = screen("calm")
    heartbeat = re.search(r'<i id="at".*?</i>', wall.film["opening"])[0]
    heartbeat = re.sub(r"\d=[\dT:+-]+", r"\g<0>=unread", heartbeat)
    wall.film["steps"]["later"] = heartbeat.replace('data-now="2026-03-01T13:30', 'data-now="2026-03-01T13:32')
    wall.show("later")
    expect(wall.page.locator("#wall-silent")).to_contain_text("No news from 2 clusters.")
    assert (wall.page.locator("#wall-answer").is_visible(), len(wall.drawn(".column.old"))) == (False, 9)


@pytest.mark.thorough_variants
@pytest.mark.parametrize("size", [FULL_HD, PORTRAIT])
def test_long_names_fit_in_dutch_and_stay_text(screen, size):
    wall = screen("long names", size).show("failed")
    assert wall.text("#wall-answer h1") == "8 rollen uitgevallen"
    assert len(set(wall.drawn(".column .node text:first-of-type"))) == 10
    assert not wall.page.locator("main b").count()


@pytest.mark.thorough_variants
@pytest.mark.parametrize("size", [PORTRAIT, FULL_HD, PHONE])
def test_a_long_headline_fits_and_a_long_title_cuts_no_other_line(screen, size):
    wall = screen("crisis", size).show("crisis")
    for headline in ("3 down, 55 unknown", "3 uitgevallen, 55 onbekend", "1.250 uitgevallen, 6.750 onbekend"):
        wall.page.locator("h1 span").evaluate(WRITE, headline)
        assert wall.page.locator("h1").evaluate("one => one.scrollWidth <= one.clientWidth"), headline
    # In one call, because the ages beside the details change their width while time passes.
    measure = """hasDetails => {
      const titles = [...document.querySelectorAll('#wall-lines .sign + b')];
      const width = () => {
        document.dispatchEvent(new CustomEvent('live:frame'));
        return (hasDetails ? titles[0].nextElementSibling : titles[0]).clientWidth;
      };
      const before = width();
      titles.at(-1).textContent = 'A very long title '.repeat(4);
      return [before, width()];
    }"""
    before, after = wall.page.evaluate(measure, size != PHONE)
    assert after == before > 0


@pytest.mark.thorough
def test_updates_increase_neither_the_elements_nor_the_memory(screen):
    wall = screen("failover")
    frames, devtools = list(wall.film["steps"].values()), wall.page.context.new_cdp_session(wall.page)
    wall.page.evaluate("{ const began = Date.now(); Date.now = () => began; }")  # or it would miss its heartbeats

    def memory():
        devtools.send("HeapProfiler.collectGarbage")
        return devtools.send("Runtime.getHeapUsage")["usedSize"]

    elements, before = wall.page.evaluate(REPEAT, [frames, 70 * len(frames)]), memory()
    assert wall.page.evaluate(REPEAT, [frames, 200 * len(frames)]) == elements
    assert memory() - before < MAX_GROWTH


@pytest.mark.thorough
@pytest.mark.parametrize("size", [FULL_HD, PORTRAIT])
def test_no_size_of_an_installation_makes_anything_overlap(screen, size):
    wall, chance = screen("calm", size), random.Random(size[0])
    wall.page.evaluate("{ const began = Date.now(); Date.now = () => began; }")
    for count in (*range(1, 9), *range(1, 9), *chance.sample(range(9, 100), 12), 100):
        sizes, with_columns = [], 0
        for _ in range(count):
            nodes = chance.choice((1, 2, 2, 3, 4, 6, 8, 16, chance.randint(1, 64), 64))
            roles = min(nodes * chance.choice((0, 1, 4, 12, 125)), 8000)
            with_columns += nodes
            letters = -1 if with_columns > 130 else chance.choice((6, 12, 32)) if roles <= 320 else 0
            sizes.append((nodes, roles, letters))
        wall.page.evaluate(
            "scale => { document.getElementById('wall-counts').dataset.scale = scale; }",
            chance.choice((0.7, 1, 1, 1.6)),
        )
        assert (wall.page.evaluate(DRAW, sizes), wall.faults()) == (count, []), sizes
    wall.page.evaluate(DRAW, [(2, 4, 6)])
