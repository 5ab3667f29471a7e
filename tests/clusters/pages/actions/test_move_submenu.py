"""The released address with the target nodes of a role: the best first, each with its free memory or a refusal."""

import re
from dataclasses import replace

from django.test import Client

from clusters.domain.items import ClusterInfo, Node
from clusters.ledger import snapshots
from clusters.models import Cluster
from tests.support import sample_cluster
from tests.support.menus import whole_menu

MENU = "/clusters/ams/menu/role/dc-02"
NODES = "/clusters/ams/targets/live-migrate?kind=role&key=dc-02"
MUST_WAIT = "must wait"
OF_ANOTHER = "/clusters/ams/targets/live-migrate?kind=role&key=app-prod-01"
"""Of a role whose node takes part in no migration."""


def test_moving_one_role_opens_the_dialog_as_the_pane_does(alice: Client) -> None:
    menu = whole_menu(alice, MENU)
    assert "/clusters/ams/do/live-migrate?" in menu
    assert "/targets/" not in menu
    assert "menu-item-live-migrate-best" not in menu


def test_moving_several_roles_has_no_submenu(alice: Client) -> None:
    menu = whole_menu(alice, f"{MENU}?also=dc-01")
    assert "/targets/" not in menu
    assert "menu-item-live-migrate-best" in menu


def test_the_best_possible_node_comes_first(alice: Client) -> None:
    first = _items(alice.get(NODES).content.decode())[1]
    assert "Best possible node" in first
    assert "/do/live-migrate-best?" in first


def test_each_node_shows_its_free_memory(alice: Client) -> None:
    node = _of(alice.get(NODES).content.decode(), "AMS-HV02")
    assert "GB free" in node
    assert "target=ams-hv02" in node


def test_an_impossible_node_is_shown_with_the_reason(alice: Client, cluster: Cluster) -> None:
    node = snapshots.current(cluster.pk).state.find(Node, "ams-hv02")
    assert node is not None
    sample_cluster.store(cluster, instead=(replace(node, paused=True),))
    shown = _of(alice.get(NODES).content.decode(), "AMS-HV02")
    assert 'aria-disabled="true"' in shown
    assert "The node is paused and accepts no roles." in shown


def test_a_node_at_its_migration_limit_says_that_the_move_will_wait(alice: Client, cluster: Cluster) -> None:
    _limit_to(cluster, "1")
    shown = _of(alice.get(OF_ANOTHER).content.decode(), "AMS-HV06")
    assert f"Fits, but {MUST_WAIT}: AMS-HV06 already runs 1 of 1 allowed migrations" in shown
    assert "target=ams-hv06" in shown


def test_a_node_below_its_migration_limit_does_not_mention_waiting(alice: Client) -> None:
    assert MUST_WAIT not in _of(alice.get(OF_ANOTHER).content.decode(), "AMS-HV06")


def test_a_move_waits_if_its_source_node_is_at_the_migration_limit(alice: Client) -> None:
    assert f"but {MUST_WAIT}: AMS-HV03 already runs 2 of 2 allowed migrations" in _of(
        alice.get(NODES).content.decode(), "AMS-HV02"
    )


def test_a_quick_migration_ignores_the_migration_limit(alice: Client, cluster: Cluster) -> None:
    _limit_to(cluster, "1")
    assert MUST_WAIT not in alice.get(OF_ANOTHER.replace("live-", "quick-")).content.decode()


def test_windows_server_2008_r2_refuses_a_migration_at_the_limit(alice: Client, cluster: Cluster) -> None:
    _limit_to(cluster, "1", profile="2008R2")
    shown = _of(alice.get(OF_ANOTHER).content.decode(), "AMS-HV06")
    assert 'aria-disabled="true"' in shown
    assert "AMS-HV06 allows 1 at a time. In progress: exch-02." in shown


def test_the_dialog_names_the_current_node_and_does_not_offer_it(alice: Client) -> None:
    dialog = alice.get("/clusters/ams/do/live-migrate?kind=role&key=dc-02").content.decode()
    assert "From AMS-HV03 to" in dialog
    assert 'value="ams-hv03"' not in dialog


def test_the_node_chosen_in_the_menu_is_selected_in_the_dialog(alice: Client) -> None:
    dialog = alice.get("/clusters/ams/do/live-migrate?kind=role&key=dc-02&target=ams-hv05").content.decode()
    assert re.search(r'value="ams-hv05" checked', dialog)
    assert dialog.partition("node-choices")[2].count(" checked") == 1


def test_a_reader_cannot_choose_a_node(bob: Client) -> None:
    menu = bob.get(NODES).content.decode()
    assert "read-only access" in menu
    assert "hx-get" not in menu


def test_an_action_without_a_target_node_has_no_submenu(alice: Client) -> None:
    assert alice.get("/clusters/ams/targets/save?kind=role&key=dc-02").status_code == 404


def _limit_to(cluster: Cluster, most: str, profile: str = "2025") -> None:
    info = snapshots.current(cluster.pk).state.find(ClusterInfo, "self")
    assert info is not None
    properties = (("MaximumParallelMigrations", most),)
    sample_cluster.store(cluster, instead=(replace(info, profile=profile, properties=properties),))


def _items(menu: str) -> list[str]:
    return re.findall(r"<button.*?</button>", menu, re.DOTALL)


def _of(menu: str, node: str) -> str:
    return next(item for item in _items(menu) if f"<span>{node}<" in item)
