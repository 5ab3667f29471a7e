"""Goes through the wizard for each kind of real cluster, without adding one."""

import json

from playwright.sync_api import expect

from tests.pictures.camera import photograph
from tests.winlab.lab import USER, Lab

LAB_NAMES = {"DJANGO_SETTINGS_MODULE": "tests.connections.windows.lab_settings"}
NEXT = "button.primary"


def begin_wizards(page, console):
    _pacemaker(page)
    with Lab.sized("2022", nodes=3) as lab:
        lab.follow_real_time()
        addresses = {node.full_name.lower(): node.address for node in lab.nodes.values()}
        (console.folder / "hosts.json").write_text(json.dumps(addresses))
        lab.set(denied={"logs"})
        _windows(page, lab)
    page.close()


def _pacemaker(page):
    page.goto("/clusters/add/")
    page.check("[value=pacemaker]")
    page.click(NEXT)
    page.fill("[name=name]", "Eindhoven")
    page.click(NEXT)
    page.fill("[name=nodes]", "node1 10.0.0.11\nnode2 10.0.0.12\nnode3 10.0.0.13")
    page.fill("[name=user]", "console")
    page.click(NEXT)
    page.check("[value=generate]")
    page.click(NEXT)
    expect(page.locator("#node-script")).to_be_visible()
    photograph(page, "add-pacemaker")


def _windows(page, lab):
    page.goto("/clusters/add/")
    page.check("[value=windows]")
    page.click(NEXT)
    page.fill("[name=address]", lab.nodes["N1"].full_name)
    page.click(NEXT)
    page.fill("[name=thumbprint]", lab.nodes["N1"].certificate.thumbprint)
    page.click(NEXT)
    page.fill("[name=user]", USER)
    page.fill("[name=password]", lab.password)
    page.click(NEXT)
    for node in ("N2", "N3"):
        page.check(f"[name=confirm-{node}]")
    page.click(NEXT)
    expect(page.locator(".test-summary")).to_be_visible()
    photograph(page, "add-windows")
