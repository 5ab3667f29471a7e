"""Connecting a real OpenLDAP server, signing in with it, and being removed there."""

import pytest

from tests.accounts.directories import in_browser
from tests.accounts.directories.openldap import OpenLdap

pytestmark = pytest.mark.browser


@pytest.mark.thorough
def test_a_person_signs_in_and_loses_the_open_page_when_removed(chromium, tmp_path):
    with OpenLdap(tmp_path) as server:
        anna = server.add_person("anna")
        group = server.add_group("operators", anna)
        in_browser.connect_sign_in_and_remove(chromium, tmp_path, server, group, "ANNA", lambda: server.delete(anna))
