"""An option of a command, and the options that do not come from the schema."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any


@dataclass(frozen=True)
class Option:
    """`place` is "query" or "body" for the field `key` of a request; `shape` is its JSON schema."""

    name: str
    help: str
    shape: Mapping[str, Any] = field(default_factory=dict)
    place: str = "own"
    key: str = ""
    is_required: bool = False

    @property
    def is_switch(self) -> bool:
        return self.shape.get("type") == "boolean"

    @property
    def is_secret(self) -> bool:
        return self.shape.get("format") == "password"

    @property
    def is_plain(self) -> bool:
        """Whether this is a field that neither is a secret nor can contain one."""
        return (
            self.place == "body" and not self.is_secret and self.shape.get("items", self.shape).get("type") != "object"
        )

    @property
    def choices(self) -> list[str]:
        return [str(choice) for choice in self.shape.get("items", self.shape).get("enum", [])]


SWITCH = {"type": "boolean"}
SECONDS = {"type": "number"}
SHORT = {"-c": "--cluster", "-h": "--help", "-o": "--output", "-v": "--verbose"}

COMMON = (
    Option("cluster", "The id or name of the cluster; also -c or CCON_CLUSTER."),
    Option("json", "Print JSON, for programs.", SWITCH),
    Option("ids", "Print only ids, one on each line.", SWITCH),
    Option("ca-file", "Trust the certificates in this .pem or .cer file; also CCON_CA_FILE."),
    Option("verbose", "Show each request on standard error, without secrets; also -v.", SWITCH),
    Option("help", "Explain the command.", SWITCH),
    Option("version", "Print the version of ccon.", SWITCH),
)
CHECK = Option("check", "Show what would happen, and change nothing.", SWITCH)
WAIT = Option("wait", "Wait until the work has ended.", SWITCH)
TIMEOUT = Option("timeout", "Wait at most this long, such as 90 or 10m. The work continues.", SECONDS, key="timeout_s")
KEY = Option("idempotency-key", "A request that is repeated with the same key is carried out only once.")
STDIN = Option("stdin", "Read the objects from standard input, one on each line.", SWITCH)
DATA = Option("data", "Fields as JSON: the text, @FILE, or - for standard input.")
OUTPUT = Option("output", "Save the answer in this file; also -o.")
COLUMNS = Option("columns", "The fields that the table shows, separated by commas.")
OLD_DATA = Option("allow-old-data", "Show the last known state if the cluster does not answer.", SWITCH)
LIMIT = Option("limit", "Show at most this many.", {"type": "integer"})
SORT = Option("sort", "Sort by these fields, separated by commas; -FIELD for the highest first.", {"type": "array"})


def private_ways(secret: Option) -> tuple[Option, Option]:
    """Return the options that keep a secret out of the arguments, which other users of the computer can see."""
    return (
        Option(f"ask-{secret.name}", f"Ask for the value of --{secret.name}, without showing it.", SWITCH),
        Option(f"{secret.name}-file", f"Read the value of --{secret.name} from this file, or - for standard input."),
    )
