"""Reads votes and the quorum device from corosync's programs and configuration. Pure.

All sources are optional. Without them, each member is assumed to have one vote."""

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field

from clustermgr.backends.pacemaker.parsing.document import parse_number

_TABLE = "Membership information"
_ROW = re.compile(r"^\s*(0x[0-9a-fA-F]{1,16}|\d{1,10})\s+(\d{1,6})\s+(\S.*?)\s*$", re.MULTILINE)
_DEVICE_ROW = re.compile(r"Qdevice(?: \(votes (\d{1,6})\))?")
_STATE = re.compile(r"^State:[ \t]*(\S.*?)[ \t]*$", re.MULTILINE)
_DEVICE_BLOCK = re.compile(r"\bdevice\s*\{((?:[^{}]|\{[^{}]*\})*)\}")
_QUORUM_BLOCK = re.compile(r"^\s*quorum\s*\{((?:[^{}]|\{(?:[^{}]|\{[^{}]*\})*\})*)\}", re.MULTILINE)
_PAIR = re.compile(r"^\s*(\w+)\s*:\s*(\S+)\s*$", re.MULTILINE)
_DEVICE_FLAGS = re.compile(r"((?:NA|A|NV|V|NMW|MW|NR)(?:,(?:NA|A|NV|V|NMW|MW|NR))*)\s")


@dataclass(frozen=True, slots=True)
class DeviceVotes:
    """The votes of the quorum device. `flags` describe its connection to the queried node: A or NA (alive), V or NV
    (votes), NR (not registered)."""

    votes: int
    assigned: int
    flags: frozenset[str] = frozenset()


@dataclass(frozen=True, slots=True)
class QuorumDevice:
    """The quorum device in corosync.conf."""

    model: str
    host: str


@dataclass(frozen=True, slots=True)
class Votes:
    """The votes of the cluster: those of all nodes, of the members, and the number that is needed for quorum."""

    expected: int
    present: int
    needed: int
    flags: frozenset[str] = frozenset()
    by_node: Mapping[str, int] = field(default_factory=dict)  # node id -> votes, of members
    device: DeviceVotes | None = None

    def tolerated_failures(self) -> int:
        """Return how many members may fail at the same time, without dynamic adjustments."""
        spare = self.present - self.needed
        lost = 0
        if not self.by_node:
            return max(0, spare)
        for votes in sorted(self.by_node.values(), reverse=True):
            spare -= votes
            if spare < 0:
                break
            lost += 1
        return lost


def read_votes(text: str) -> Votes | None:
    """Read the output of `corosync-quorumtool -s`; None if it is not valid."""
    values = dict(re.findall(r"^(Expected votes|Total votes|Quorum|Flags):[ \t]*(.*?)[ \t]*$", text, re.MULTILINE))
    names = ("Expected votes", "Total votes", "Quorum")
    counts = [parse_number(values.get(name, "").split(" ")[0]) for name in names]
    if None in counts:
        return None
    expected, present, needed = (count or 0 for count in counts)
    rows = tuple(_rows(text))
    flags = frozenset(values.get("Flags", "").split())
    members = {str(node): votes for node, votes, _ in rows if node}
    return Votes(expected, present, needed, flags, members, _device(rows))


def _rows(text: str) -> Iterator[tuple[int, int, str]]:
    """Return node id, votes and the rest of each row. The device has the id 0."""
    for row in _ROW.finditer(text.partition(_TABLE)[2]):
        yield int(row[1], 0 if row[1].startswith("0x") else 10), int(row[2]), row[3]


def _device(rows: tuple[tuple[int, int, str], ...]) -> DeviceVotes | None:
    local = (_DEVICE_FLAGS.match(rest) for node, _, rest in rows if node and "(local)" in rest)
    flags = next((frozenset(match[1].split(",")) for match in local if match), frozenset[str]())
    for node, votes, rest in rows:
        if node == 0 and (match := _DEVICE_ROW.fullmatch(rest)):
            return DeviceVotes(votes, int(match[1] or votes), flags)
    return None


def read_device(text: str) -> QuorumDevice | None:
    """Return the quorum device in corosync.conf, or None."""
    lines = (line for line in text.splitlines() if not line.lstrip().startswith("#"))
    block = _DEVICE_BLOCK.search("\n".join(lines))
    settings = dict(_PAIR.findall(block[1])) if block else {}
    return QuorumDevice(settings.get("model", ""), settings.get("host", "")) if block else None


def read_quorum_options(text: str) -> dict[str, str]:
    """Return the options for quorum in corosync.conf by their names there. Those of the device begin with "device."."""
    lines = "\n".join(line for line in text.splitlines() if not line.lstrip().startswith("#"))
    block = _QUORUM_BLOCK.search(lines)
    if block is None:
        return {}
    device = _DEVICE_BLOCK.search(block[1])
    own = dict(_PAIR.findall(_DEVICE_BLOCK.sub("", block[1])))
    return own | {f"device.{name}": value for name, value in (_PAIR.findall(device[1]) if device else ())}


def read_device_state(text: str) -> str:
    """Return the state of the connection from `corosync-qdevice-tool -s`, or ""."""
    found = _STATE.search(text)
    return found[1][:100] if found else ""
