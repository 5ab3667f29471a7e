"""`ccon login` and `ccon logout`."""

from __future__ import annotations

import getpass
import sys
from pathlib import Path

from ccon import schema, settings
from ccon.call import Call
from ccon.cluster_names import with_cluster_id
from ccon.connection import Connection, segment
from ccon.errors import DONE, WrongUse
from ccon.files import settings_file
from ccon.terminal import tell
from ccon.text_files import input_line


def login(call: Call) -> int:
    """Store the settings after the console has accepted them. The token is never an argument: others can see those."""
    url = settings.address(call.arguments[0] if call.arguments else settings.variable("CCON_URL") or _typed_address())
    token = settings.token(getpass.getpass("Token: ") if sys.stdin.isatty() else input_line())
    if not token:
        raise WrongUse("No token was entered.", "Create one on the console's Tokens page.")
    ca_file = call.values.get("ca-file") or settings.variable("CCON_CA_FILE")
    chosen = settings.Settings(url, token, call.values.get("cluster", ""), ca_file and str(Path(ca_file).resolve()))
    connection = Connection(chosen, verbose="verbose" in call.values)
    schema.fetch(connection)
    me = connection.get("me")
    chosen = with_cluster_id(connection)
    if chosen.cluster:
        connection.get(f"clusters/{segment(chosen.cluster)}")
    settings.save(chosen)
    tell(f"Signed in to {url} as {me['account']}. The token expires at {me['expires_at']}.")
    tell(f"The settings are in {settings_file()}.")
    if settings.variable("CCON_TOKEN"):
        tell("CCON_TOKEN is set, and is used instead of the stored token.")
    return DONE


def logout(call: Call) -> int:
    settings_file().unlink(missing_ok=True)
    tell("No token is stored on this computer now. A token stays valid until you revoke it on the Tokens page.")
    return DONE


def _typed_address() -> str:
    if not sys.stdin.isatty():
        raise WrongUse("The address is missing.", "Run: ccon login https://console.example")
    return input("Address of the console: ")
