"""Fills in the wizard for a Windows cluster as an administrator does."""

import html
import re

from cryptography.hazmat.primitives import hashes

from tests.connections.wizard_client import WizardClient
from tests.winlab.lab import USER


def thumbprint(node):
    """Return the thumbprint of a node's certificate as Windows shows it."""
    return node.certificate.public.fingerprint(hashes.SHA1()).hex().upper()  # noqa: S303


def text(response):
    """Return what a page says, without markup."""
    page = response.content.decode()
    return " ".join(html.unescape(re.sub(r"<[^>]*>", " ", page[max(0, page.find("<main")) :])).split())


def fields(response, prefix):
    """Return the values of the fields and check boxes whose names begin like this."""
    found = re.findall(rf'name="({prefix}[^"]*)"\s+value="([^"]*)"', response.content.decode())
    return {html.unescape(name): html.unescape(value) for name, value in found}


def next_step(response):
    assert response.status_code == 302, text(response)
    return response["Location"].strip("/").rpartition("/")[2]


class WindowsWizard(WizardClient):
    def __init__(self, browser, lab):
        super().__init__(browser)
        self.lab, self.first = lab, lab.nodes["N1"]

    def node(self, address="", **answers):
        self.answer("", backend="windows")
        return self.answer("node", **{"address": address or self.first.full_name, "transport": "https", **answers})

    def to_access(self, **answers):
        assert next_step(self.node(**answers)) == "certificate"
        assert next_step(self.answer("certificate", how="thumbprint", thumbprint=thumbprint(self.first))) == "access"

    def access(self, **answers):
        return self.answer("access", **{"session": "ordinary", "user": USER, "password": self.lab.password, **answers})

    def members(self, confirms=True, **addresses):
        """Send the page with its addresses, or with these by node."""
        page = self.get("members")
        changed = {f"address-{name}": address for name, address in addresses.items()}
        return self.answer(
            "members", **fields(page, "address-") | changed | (fields(page, "confirm-") if confirms else {})
        )

    def to_tests(self, **access):
        self.to_access()
        assert next_step(self.access(**access)) == "members"
        assert next_step(self.members()) == "tests"

    def change(self, step):
        """Begin on the Connection page."""
        return self.browser.post(f"/clusters/lab/connection/change/{step}/", follow=True)

    def run_tests(self):
        return text(self.answer("tests"))
