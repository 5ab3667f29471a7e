"""Fills in the wizard as an administrator does, step by step."""

import re
from pathlib import Path

from django.http import HttpResponse
from django.test import Client

from clustermgr.connections.services.drafts import WizardDraft
from tests.backends.pacemaker.ssh_node import HOST, USER, Node

NAME = "Lab <b>&\"'"


class WizardClient:
    """An administrator who uses the wizard."""

    def __init__(self, browser: Client) -> None:
        self.browser = browser

    def get(self, step: str) -> HttpResponse:
        return self.browser.get(f"/clusters/add/{step}/" if step else "/clusters/add/")

    def answer(self, step: str, **answers: object) -> HttpResponse:
        """Post one step's form."""
        address = f"/clusters/add/{step}/" if step else "/clusters/add/"
        return self.browser.post(address, answers)

    @property
    def draft(self) -> WizardDraft:
        return WizardDraft(**self.browser.session["cluster-draft"])

    def to_key(self, node: Node, name: str = NAME) -> None:
        """Enter type, name and nodes; the next step is the key."""
        self.answer("", backend="pacemaker")
        self.answer("name", name=name, slug="lab")
        self.answer("nodes", nodes=f"node1 {HOST}:{node.port}", user=USER)

    def to_host_keys(self, node: Node, name: str = NAME) -> None:
        """Also paste a key, and use no jump host."""
        self.to_key(node, name)
        self.answer("key", how="paste", private_key=(node.folder / "id").read_text())
        self.answer("way", way="direct")

    def to_tests(self, node: Node, name: str = NAME) -> None:
        """Also confirm all host keys."""
        self.to_host_keys(node, name)
        shown = self.answer("host-keys", look="1").content.decode()
        self.answer("host-keys", confirm="1", key=re.findall(r'name="key" value="([^"]+)"', shown))

    def to_finish(self, node: Node, name: str = NAME) -> None:
        """Also run the connection tests."""
        self.to_tests(node, name)
        self.answer("tests")


def secret_lines(folder: Path) -> list[str]:
    """Return the lines of the private key, which must not appear anywhere."""
    return (folder / "id").read_text().splitlines()[1:-1]
