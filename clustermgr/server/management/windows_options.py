"""The options of `addcluster` for a Windows cluster. A password is never one of them: other users could see it."""

import getpass
import sys
from argparse import SUPPRESS, ArgumentParser
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from django.core.management.base import CommandError
from django.utils.translation import gettext as _
from django.views.decorators.debug import sensitive_variables

from clustermgr.connections.forms.windows import PasswordField
from clustermgr.connections.services.windows import authorities, entries
from clusters.contract.member_checks import ENDPOINT, HTTP, HTTPS, KERBEROS, NTLM
from clusters.contract.text_files import NotText, text_of
from clusters.credentials.of_clusters import Password

DEFAULTS: Mapping[str, Any] = {
    "password_file": "", "thumbprint": [], "authority": "", "http": False, "endpoint": "", "authentication": NTLM,
    "retry_password": False,
}  # fmt: skip


def add_arguments(parser: ArgumentParser) -> None:
    group = parser.add_argument_group(
        "Windows clusters",
        r"addcluster rtm --backend windows --node hv01.corp.example --user 'CORP\console'. The other members are "
        "found. Repeat --node NAME=HOST[:PORT] for those that need another address.",
    )
    group.add_argument(
        "--password-file", metavar="FILE", help="file with the password; - reads standard input; default: a prompt"
    )
    # Otherwise this would be short for --password-file, and the error would repeat the password.
    group.add_argument("--password", help=SUPPRESS)
    group.add_argument("--thumbprint", action="append", metavar="HEX", help="certificate that you compared on a node")
    group.add_argument(
        "--authority", metavar="FILE", help="certificate of the authority that signed those of the nodes"
    )
    group.add_argument("--http", action="store_true", help="use HTTP with encrypted messages instead of HTTPS")
    group.add_argument(
        "--endpoint", nargs="?", const=ENDPOINT, metavar="NAME", help=f"use the constrained endpoint ({ENDPOINT})"
    )
    group.add_argument("--authentication", type=str.lower, choices=(NTLM, KERBEROS), help="default: ntlm")
    group.add_argument("--retry-password", action="store_true", help="try a password that was refused once more")
    parser.set_defaults(**DEFAULTS)


def given(typed: Mapping[str, Any], defaults: Mapping[str, Any]) -> list[str]:
    """Return the names of these options that are on the command line."""
    return [f"--{name.replace('_', '-')}" for name, default in defaults.items() if typed[name] != default]


def places(typed: Mapping[str, Any]) -> list[tuple[str, entries.Place]]:
    """Return the nodes with their names; "" if only the address is given. Raises ValidationError."""
    pairs = (("", "", text) if "=" not in text.partition("?")[0] else text.partition("=") for text in typed["node"])
    return [(name.strip(), entries.parse_place(address)) for name, _equals, address in pairs]


def transport(typed: Mapping[str, Any]) -> str:
    return HTTP if typed["http"] else HTTPS


def access(typed: Mapping[str, Any]) -> dict[str, Any]:
    """Return the options of the cluster that say how to log on. Raises ValidationError, CommandError."""
    return {
        "user": entries.parse_account(typed["user"]),
        "acts": typed["acts"],
        "authentication": typed["authentication"],
        "endpoint": entries.parse_endpoint(typed["endpoint"]) if typed["endpoint"] else "",
        "authority": authorities.read_authority(_bytes(typed["authority"])) if typed["authority"] else None,
    }


@sensitive_variables()
def password(file: str, account: str) -> Password:
    """Read the password from a file, from standard input or from a prompt. Raises CommandError, ValidationError."""
    try:
        if file not in ("", "-"):
            text = text_of(_bytes(file))
        elif sys.stdin.isatty():
            text = getpass.getpass(_("Password of %(user)s: ") % {"user": account})
        else:
            text = text_of(sys.stdin.buffer.read())
        text.encode()
    except NotText, UnicodeError, EOFError:
        raise CommandError(_("The password cannot be read. Save it as text in UTF-8.")) from None
    line = text.rstrip("\r\n")
    if "\n" in line or not (entered := PasswordField().to_python(line)):
        raise CommandError(
            _("Enter the password as one line: with --password-file, on standard input or at the prompt.")
        )
    return entered


def _bytes(file: str) -> bytes:
    try:
        with Path(file).expanduser().open("rb") as opened:
            return opened.read(authorities.MAX_BYTES)
    except OSError as error:
        raise CommandError(_("%(file)s cannot be read.") % {"file": file}) from error
