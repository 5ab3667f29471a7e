"""Replaces the words, GUIDs and addresses in names and paths. The same word always gets the same pseudonym.

Punctuation stays. So a path still begins with that of its volume, and a counter still contains the id of its machine.
"""

import re
import secrets
from collections.abc import Iterable
from ipaddress import ip_address

from clustermgr.backends.windows.selftest.anonymising.ip_addresses import IpAddresses, Network

LETTER = r"[^\t\n\r -/:-@\[-`{-~]"  # everything except blanks and the punctuation of ASCII
STRUCTURE = "|".join((
    r"^(?:Site|Rack|Chassis|Node|Microsoft):",
    r"(?:^|(?<=\?[\\-]))[A-Z]:(?=[\\-]|$)(?:[\\-]ClusterStorage(?=[\\-]|$))?",  # the beginning of a path
    r"\.(?:a?vhdx?|vhds|iso)$",
    r"(?<=[\])] )(?:and|or)(?= [\[(])",  # between the names in a dependency
    r"(?<=\\)(?:\d{1,2}\\)+D$",  # the place of a drive on its controller
    r"^MSCluster_[A-Z]+\.Name=",
    r"^_Total$",
))  # fmt: skip
TOKEN = re.compile(
    rf"(?P<structure>{STRUCTURE})"
    r"|(?P<guid>[0-9A-F]{8}(?:-[0-9A-F]{4}){3}-[0-9A-F]{12})"
    rf"|(?P<address>\d{{1,3}}(?:\.\d{{1,3}}){{3}}|(?:[0-9A-F]{{0,4}}:){{2,7}}[0-9A-F]{{0,4}})(?!{LETTER})"
    rf"|(?P<word>{LETTER}+)",
    re.IGNORECASE | re.ASCII,
)
WORD = re.compile(f"{LETTER}+")
PUBLIC_GUIDS = frozenset({
    "00000000-0000-0000-0000-000000000000",
    "83f8638b-8dca-4152-9eda-2ca8b33039b4",  # the IDE controller
    "9f8233ac-be49-4c79-8ee3-e7e1985b2077",  # the integration services: shutdown,
    "84eaae65-2f2e-45f5-9bb5-0e857dc8eb47",  # heartbeat,
    "2a34b1c2-fd73-4043-8a5b-dd2159bc743f",  # data exchange,
    "2497f4de-e9fa-4204-80e4-4b75c46419c0",  # time,
    "5ced1297-4598-4915-a5fc-ad21bb4d02a4",  # backup,
    "6c09bb55-d683-4da0-8931-c9bf705f6480",  # guest services
})  # fmt: skip
"""Ids that are the same in every Hyper-V."""


class Pseudonyms:
    """Numbers the originals in the order of their appearance. `originals` has them by pseudonym, in small letters."""

    def __init__(self, networks: Iterable[Network] = ()) -> None:
        self.originals: dict[str, str] = {}
        self._pseudonyms: dict[tuple[str, str], str] = {}
        self._names: dict[str, str] = {}
        self._addresses = IpAddresses(secrets.token_bytes(32), networks)

    def name(self, text: str) -> str:
        """Return a name, a path, an id or an address with each of its parts replaced."""
        if text not in self._names:
            self._names[text] = TOKEN.sub(self._token, text)
        return self._names[text]

    def is_name(self, text: str) -> bool:
        """Return whether `name` has replaced this text before."""
        return text in self._names

    def free_text(self, text: str) -> str:
        """Return one word for the whole text. The known sentences of Windows would reveal the pseudonyms of words."""
        return self._numbered("text{}", text) if text else ""

    def mac_address(self, text: str) -> str:
        return self._numbered("02{:010x}", text.lower()).upper() if text.strip("0") else text

    def _token(self, found: re.Match[str]) -> str:
        text = found[0]
        if found.lastgroup == "structure" or text.lower() in PUBLIC_GUIDS:
            return text
        if found.lastgroup == "guid":
            return _in_case_of(text, self._numbered("{0:08x}-aaaa-4aaa-8aaa-{0:012x}", text.lower()))
        return self._address(text) if found.lastgroup == "address" else self._word(found)

    def _word(self, found: re.Match[str]) -> str:
        word = found[0]
        pseudonym = self._numbered("x{}", word.casefold())
        return pseudonym if word == word.lower() else pseudonym.upper()

    def _address(self, text: str) -> str:
        if ("address", text) not in self._pseudonyms:
            try:
                pseudonym = str(self._addresses.replace(ip_address(text)))
            except ValueError:  # a time, for example
                return WORD.sub(self._word, text)
            self._pseudonyms["address", text], self.originals[pseudonym] = pseudonym, text.lower()
        return self._pseudonyms["address", text]

    def _numbered(self, form: str, original: str) -> str:
        if (form, original) not in self._pseudonyms:
            pseudonym = self._pseudonyms[form, original] = form.format(len(self._pseudonyms) + 1)
            self.originals[pseudonym] = original.lower()
        return self._pseudonyms[form, original]


def _in_case_of(original: str, pseudonym: str) -> str:
    return pseudonym.upper() if original.isupper() else pseudonym
