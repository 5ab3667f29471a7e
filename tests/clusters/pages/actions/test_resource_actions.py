import re

from django.test import Client

PAGE = "/clusters/ams/roles/sql-prod-02?tab=resources"


def test_each_resource_of_a_role_has_an_action_menu(alice: Client) -> None:
    page = alice.get(PAGE).content.decode()
    menus = re.findall(r'data-acts="(/clusters/ams/menu/resource/[^"]+)"', page)
    assert menus
    for menu in menus:
        content = alice.get(menu).content.decode()
        assert "/do/take-offline?" in content
        assert "/do/simulate-failure?" in content


def test_the_action_menu_shows_name_and_state_of_the_resource(alice: Client) -> None:
    head = alice.get("/clusters/ams/menu/resource/dc-01-vm").content.decode().partition("</div>")[0]
    assert "Virtual Machine DC-01" in head
    assert "Online" in head


def test_core_resources_have_an_action_menu(alice: Client) -> None:
    core = alice.get("/clusters/ams/").content.decode().partition("Cluster Core Resources")[2]
    assert 'data-acts="/clusters/ams/menu/resource/cluster-name"' in core


def test_a_selected_resource_has_no_details_of_its_own(alice: Client) -> None:
    answer = alice.get("/clusters/ams/selection/?kind=resource&sel=dc-01-vm")
    assert answer.status_code < 500
    assert 'class="details none"' in answer.content.decode()
