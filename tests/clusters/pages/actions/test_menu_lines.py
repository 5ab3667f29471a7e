"""Each menu has about nine lines, the same in the actions pane and in the context menu. The rest is in submenus."""

import re
from dataclasses import replace
from html import unescape

import pytest
from django.test import Client

from clusters.domain.actions import registry
from clusters.domain.actions.definition import Tier
from clusters.domain.actions.submenus import PROPERTIES
from clusters.domain.keys import Key
from clusters.domain.values.traits import Trait
from clusters.live.list_window import PageList
from clusters.live.updates import render_list
from clusters.models import Cluster
from clusters.presenters.actions.links import BEST
from clusters.presenters.current_state import state_of
from clusters.presenters.lists.specification import parse_spec
from tests.clusters.live.simulated_browser import read
from tests.support import sample_cluster
from tests.support.menus import whole_menu
from vms.domain.items import Power, VirtualMachine

MACHINE = "/clusters/ams/menu/role/dc-02"
POWER = "/clusters/ams/menu/?kind=role&key=dc-02&submenu=power"
LINES = [
    "Connect…", "Power", "Move", "Checkpoints and clones", "Settings…", "Why did it move?",
    "Events and reports", "Remove",
]  # fmt: skip


def lines_of(menu: str) -> list[str]:
    """Return the texts of the items, without reasons and hints."""
    texts = re.findall(r'class="(?:action|menu-item)\b[^>]*>.*?<span[^>]*>([^<]+)', menu, re.DOTALL)
    return [unescape(text.strip()) for text in texts]


def test_a_virtual_machine_has_eight_lines(alice: Client) -> None:
    assert lines_of(alice.get(MACHINE).content.decode()) == LINES


def test_the_pane_has_the_same_lines(alice: Client) -> None:
    pane = (
        alice.get("/clusters/ams/roles/dc-02")
        .content.decode()
        .partition('id="actions"')[2]
        .partition("<div hidden>")[0]
    )
    assert [line.rstrip("…") for line in lines_of(pane)] == [line.rstrip("…") for line in LINES]


@pytest.mark.slow_variants
@pytest.mark.parametrize("path", ["node/ams-hv01", "role/sofs-01", "disk/csv-02", "network/net-1"])
def test_other_objects_have_at_most_ten_lines(alice: Client, path: str) -> None:
    assert 1 < len(lines_of(alice.get(f"/clusters/ams/menu/{path}").content.decode())) <= 10


def test_the_menu_of_a_cluster_leaves_its_pages_to_the_tabs(alice: Client) -> None:
    lines = lines_of(alice.get("/clusters/ams/menu/cluster/self").content.decode())
    assert lines[:5] == ["New virtual machine…", "Configure role…", "Validate cluster…", "Add", "Power"]
    assert not {"More settings", "Events and reports"} & set(lines)
    assert len(lines) <= 10


def test_one_menu_has_all_moves_of_a_machine(alice: Client) -> None:
    moves = alice.get("/clusters/ams/menu/?kind=role&key=dc-02&submenu=moves&pane=1").content.decode()
    assert lines_of(moves)[1:] == [
        "Live migration…", "Quick migration…", "Move…", "Virtual machine storage…"
    ]  # fmt: skip


def test_every_action_is_in_the_menu_or_in_a_submenu(alice: Client, cluster: Cluster) -> None:
    entries = registry.menu(state_of(cluster), [Key("role", "dc-02")], Tier.OPERATOR)
    actions = [entry.action for entry in entries if entry.action.submenu is not PROPERTIES]
    names = {action.name for action in actions if not action.name.endswith(BEST)}
    missing = names - set(re.findall(r'id="menu-item-([a-z-]+)"', whole_menu(alice, MACHINE)))
    assert missing == {"start-role", "resume-machine", "delete-saved-state", "cancel-migration"}


def test_power_leaves_out_what_does_not_apply_to_a_running_machine(alice: Client, bob: Client) -> None:
    power, of_reader = (client.get(POWER).text for client in (alice, bob))
    assert lines_of(power)[1:] == [
        "Shut down…", "Restart…", "Save…", "Pause…", "Take offline…", "Shut down (forced)…", "Reset…", "Turn off…",
    ]  # fmt: skip
    assert lines_of(of_reader) == lines_of(power)
    assert re.findall(r'class="remark">([^<]+)', power) == ["Can lose data"] * 2


@pytest.mark.parametrize(("power", "line"), [(Power.PAUSED, "Resume…"), (Power.SAVED, "Delete saved state…")])
def test_power_has_what_applies_to_another_state(alice: Client, cluster: Cluster, power: Power, line: str) -> None:
    machine = state_of(cluster).find(VirtualMachine, "dc-02")
    sample_cluster.store(cluster, instead=(replace(machine, power=power),))
    assert line in lines_of(alice.get(POWER).text)


def test_a_refused_entry_has_a_short_reason_and_the_whole_one_as_description(alice: Client) -> None:
    menu = read(alice.get("/clusters/ams/menu/?kind=node&key=ams-hv01&submenu=power").text)
    entry = menu.find("menu-item-start-node")
    whole = "The Cluster service is already running."
    assert entry.attrs["title"] == menu.find(entry.attrs["aria-describedby"]).text() == whole
    assert entry.text() == f"Start Cluster service… Already started {whole}"


def test_actions_of_pacemaker_have_a_line_of_their_own(alice: Client, cluster: Cluster) -> None:
    info = replace(state_of(cluster).cluster, traits=(Trait.MAINTENANCE, Trait.COUNTS_FAILURES_PER_NODE))
    sample_cluster.store(cluster, instead=(info,))
    assert "Pacemaker" in lines_of(alice.get(MACHINE).content.decode())
    submenu = alice.get("/clusters/ams/menu/?kind=role&key=dc-02&submenu=pacemaker").content.decode()
    assert lines_of(submenu)[1:] == ["Unmanage…", "Clean up failures…"]


def test_a_list_has_a_menu_without_a_selection(alice: Client) -> None:
    assert lines_of(alice.get("/clusters/ams/menu/?kind=role").content.decode()) == [
        "New virtual machine…", "Configure role…"
    ]  # fmt: skip


def test_a_new_machine_can_begin_on_a_node(alice: Client) -> None:
    address = "/clusters/ams/machines/new/?node=ams-hv02"
    assert address in alice.get("/clusters/ams/menu/node/ams-hv02").content.decode()
    assert 'value="ams-hv02" selected' in alice.get(address).content.decode()


def test_the_menu_of_a_node_says_how_many_roles_it_has(alice: Client, cluster: Cluster) -> None:
    roles = len(state_of(cluster).roles_on("ams-hv02"))
    assert f"Up · {roles} roles" in alice.get("/clusters/ams/menu/node/ams-hv02").content.decode()


def test_the_list_of_roles_has_a_button_for_a_new_machine(alice: Client, cluster: Cluster) -> None:
    button = 'href="/clusters/ams/machines/new/"'
    assert (
        button in alice.get("/clusters/ams/roles/").content.decode().partition('id="list"')[2].partition("</main>")[0]
    )
    whole_list, _token = render_list(cluster, PageList(cluster.pk, parse_spec("role", {})))
    assert button in "".join(whole_list)
