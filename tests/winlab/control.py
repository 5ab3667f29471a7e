"""The lines with which a person or a program controls running labs."""

import json
import re
from collections.abc import Iterable, Mapping, Sequence

from tests.winlab import mixed, shutdowns
from tests.winlab.disagreeing import switches
from tests.winlab.lab import Lab
from tests.winlab.node import LabNode
from tests.winlab.reads import READS
from tests.winlab.server.server import ENDPOINT
from tests.winlab.server.session import ORDINARY
from tests.winlab.tables.columns import COLUMNS
from tests.winlab.updates import ROUNDS
from vms.domain.items import VirtualMachine

ACTIONS = ("stop_service", "start_service", "drop_connections", "lose_sessions")
SWITCHES = ("is_silent", "cuts_replies", "garbles_replies", "loses_events", "warns", "shows_shutdowns")
NUMBERS = ("delay_s", "trickle_s", "clock_offset_s", "module_version", "max_shells", "log_bytes")
ENDPOINTS, SOURCES = (ORDINARY, ENDPOINT), (*COLUMNS, *READS, "Watch-WsfcCluster", "Get-CauRun", "Get-CauReport")
LISTS = {
    "denied": ("winrm", "cluster", "hyperv", "logs"),
    "failing": SOURCES,
    "hanging": SOURCES,
    "endpoints": ENDPOINTS,
    "denied_endpoints": ENDPOINTS,
}
HELP = f"""\
A line of a scenario (docs/reference/scenarios.md), such as: fail power N2, heal power N2, live-migrate VM-0001 to=N3
fault N1 NAME        a fault of this node, or of all with *: {", ".join(ACTIONS)}
fault N1 NAME=true   or false: {", ".join(SWITCHES)}
fault N1 NAME=2      {", ".join(NUMBERS)}, powershell
fault N1 NAME=a,b    or nothing after the sign: {", ".join(LISTS)}
updates N1 WORD...   what each run of the task "Install updates" finds: {", ".join(ROUNDS)}
updates N1 none      or: missing, disabled. No update is missing; the task does not exist, or cannot start
restart-os N1 PROGRAM ACCOUNT  this program restarts the node, without a drain
crash-service N1     its Cluster service ends unexpectedly; start-node N1 starts it again
certificate N1 DAYS  a new self-signed certificate; with -1 one that has expired
replication VM MODE HEALTH  {", ".join(mixed.MODES)}; {", ".join(mixed.HEALTH)}
pool NAME STATE      add or change a storage pool: {", ".join(mixed.POOL_STATES)}
password TEXT        change the password
cau add-role         Cluster-Aware Updating: add-role, remove-role, start or stop a run
disagree NAME...     make assumptions false: {", ".join(switches.SWITCHES)}
flood NUMBER         send so many notifications
status               the state, sessions and logons of each node, as JSON
use NAME             the following lines are for this cluster
quit"""


class Control:
    def __init__(self, labs: Sequence[Lab]) -> None:
        self.labs, self.lab = labs, labs[0]

    def carry_out(self, line: str) -> list[str]:
        """Return the lines of the answer. Raises ValueError, and AssertionError for a line `expect`."""
        verb, *words = line.split()
        match verb.lower(), words:
            case "help", _:
                return HELP.splitlines()
            case "status", []:
                return [json.dumps({name: _status(node) for name, node in self.lab.nodes.items()})]
            case "use", [name]:
                self.lab = _find({lab.engine.facts.cluster.name: lab for lab in self.labs}, name, "cluster")
            case "password", [password]:
                self.lab.password = password
            case "flood", [count] if count.isdecimal():
                self.lab.flood(int(count))
            case "certificate", [name, days] if days.removeprefix("-").isdecimal():
                return [_renew(node, int(days)) for node in self._nodes(name)]
            case "fault", [name, fault]:
                _apply_to_all(self._nodes(name), fault)
            case "updates", [name, first, *later]:
                _plan_updates(self._nodes(name), " ".join((first, *later)).lower().replace(",", " ").split())
            case "updates" | "use" | "password" | "flood" | "certificate" | "fault", _:
                raise ValueError(f"this is not the form of {verb}; see help")
            case _:
                return _change_cluster(self.lab, line)
        return []

    def _nodes(self, name: str) -> list[LabNode]:
        return list(self.lab.nodes.values()) if name == "*" else [_find(self.lab.nodes, name, "node")]


def _find[T](by_name: Mapping[str, T], name: str, kind: str) -> T:
    for key, found in by_name.items():
        if key.lower() == name.lower():
            return found
    raise ValueError(f"there is no {kind} {name}; there are {', '.join(by_name)}")


def _apply_to_all(nodes: Sequence[LabNode], fault: str) -> None:
    for node in nodes:
        _apply(node, *fault.partition("="))


def _change_cluster(lab: Lab, line: str) -> list[str]:
    verb, *words = line.split()
    match verb.lower(), words:
        case "replication", [name, mode, health]:
            machines = {machine.name: machine.id for machine in lab.engine.facts.all(VirtualMachine)}
            mode, health = _word(mixed.MODES, mode, "mode"), _word(mixed.HEALTH, health, "health")
            mixed.replicate(lab, _find(machines, name, "machine"), mode, health)
        case "pool", [name, state]:
            mixed.put_pool(lab, name, _find(mixed.POOL_STATES, state, "state"))
        case "cau", _:
            _control_cau(lab, " ".join(words).lower())
        case "disagree", [_, *_]:
            switches.disagree(lab, *words)
        case "restart-os", [name, program, account]:
            shutdowns.restart(_find(lab.nodes, name, "node"), program, account)
        case "crash-service", [name]:
            shutdowns.crash_service(_find(lab.nodes, name, "node"))
        case "replication" | "pool" | "disagree" | "restart-os" | "crash-service", _:
            raise ValueError(f"this is not the form of {verb}; see help")
        case _:
            return lab.run(line)
    return []


def _word(known: Iterable[str], word: str, kind: str) -> str:
    return _find({value: value for value in known}, word, kind)


def _apply(node: LabNode, name: str, sign: str, text: str) -> None:
    if name in ACTIONS and not sign:
        getattr(node, name)()
    elif name in SWITCHES and text.lower() in ("", "true", "false"):
        setattr(node, name, text.lower() != "false")
    elif name in NUMBERS and re.fullmatch(r"-?\d+(\.\d+)?" if name.endswith("_s") else r"\d+", text):
        setattr(node, name, float(text) if name.endswith("_s") else int(text))
    elif name in LISTS and sign:
        known = {value: value for value in LISTS[name]}
        setattr(node, name, tuple(_find(known, word, "value") for word in text.split(",") if word))
    elif name == "powershell" and re.fullmatch(r"\d+(\.\d+){1,3}", text):
        node.powershell = text
    else:
        raise ValueError(f"there is no fault {name}{sign}{text}; see help")


def _plan_updates(nodes: Sequence[LabNode], words: list[str]) -> None:
    is_without_rounds = words in (["none"], ["missing"], ["disabled"])
    for node in nodes:
        node.updates.rounds = [] if is_without_rounds else [_find(ROUNDS, word, "round") for word in words]
        node.updates.is_missing, node.updates.is_disabled = words == ["missing"], words == ["disabled"]


def _control_cau(lab: Lab, word: str) -> None:
    with lab.present():
        if word in ("add-role", "remove-role"):
            lab.view.has_cau_role = word == "add-role"
        elif word == "start":
            lab.cau.start(next(iter(lab.nodes.values())).now())
        elif word == "stop":
            lab.cau.stop()
        else:
            raise ValueError("this is not the form of cau; see help")
        lab.publish()


def _renew(node: LabNode, days: int) -> str:
    node.renew_certificate(valid_days=days)
    return f"{node.name} {node.certificate.fingerprint}"


def _status(node: LabNode) -> dict[str, object]:
    counts = {
        name: getattr(node, name) for name in ("logons", "refused_logons", "opened_sessions", "script_characters")
    }
    now = {"service": node.service, "answers": node.is_answering()}
    sizes = {"sessions": len(node.sessions), "connections": len(node.connections), "calls": len(node.calls)}
    return now | sizes | counts
