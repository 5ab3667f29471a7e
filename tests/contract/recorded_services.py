"""systemd on the nodes of a recorded Pacemaker cluster, and what a shutdown changes in its recordings."""

import re
from dataclasses import dataclass, field

from clustermgr.backends.pacemaker.libvirt.host_queries import DOMSTATS
from clustermgr.backends.pacemaker.observing.queries import NOT_CONNECTED
from clusters.contract.ssh.transport import Finished
from tests.backends.pacemaker.recordings import NODES

DENIED = Finished(1, "", "Failed to start corosync.service: Interactive authentication required.\n")
DONE = Finished(0, "", "")


@dataclass
class RecordedServices:
    """`states` are by node and service. `calls` are the changes in their order, such as "node1 stop pacemaker".
    `left_running` is what libvirt reports on a node without Pacemaker."""

    states: dict[tuple[str, str], str] = field(default_factory=dict)
    calls: list[str] = field(default_factory=list)
    denied: set[str] = field(default_factory=set)
    left_running: dict[str, str] = field(default_factory=dict)
    hold: str = ""

    def state(self, node: str, service: str) -> str:
        return self.states.get((node, service), "active")

    def set_all(self, service: str, state: str) -> None:
        self.states |= {(node, service): state for node in NODES}

    def pass_time(self) -> None:
        self.states = {key: state.replace("deactivating", "inactive") for key, state in self.states.items()}
        if all(self.state(node, "pacemaker") == "inactive" for node in NODES):
            self.hold = re.sub("<status>.*</status>", "", self.hold)

    def answer(self, node: str, argv: tuple[str, ...]) -> Finished | None:
        """Return the output of a program, or None if the recording has it."""
        if argv[0] == "systemctl":
            return self._systemctl(node, *(word for word in argv[1:] if not word.startswith("-")))
        if argv[-1].startswith("<cib>"):
            self.hold = argv[-1]
            self.calls.append("hold")
            return DONE
        if self.state(node, "pacemaker") in ("active", "deactivating"):
            return None
        if argv == DOMSTATS:
            return Finished(0, self.left_running.get(node, ""), "")
        return Finished(NOT_CONNECTED, "", "") if argv[0] in ("cibadmin", "crm_mon") else None

    def changed(self, recorded: str) -> str:
        """Return the output of crm_mon or cibadmin with the nodes that shut down, and with the hold."""
        for node in NODES:
            if self.state(node, "pacemaker") == "deactivating":
                recorded = re.sub(f'(<node name="{node}"[^>]* shutdown=)"false"', r'\1"true"', recorded)
        for options in re.findall("<crm_config>(.*)</crm_config>", self.hold):
            recorded = recorded.replace("</crm_config>", f"{options}</crm_config>")
        for node, sets in re.findall('<node_state id="(.)">(.*?)</node_state>', self.hold):
            recorded = re.sub(f'(<node_state id="{node}"[^>]*>)', rf"\1{sets}", recorded)
        return recorded

    def _systemctl(self, node: str, verb: str, *services: str) -> Finished:
        if verb == "is-active":
            return Finished(0, "\n".join(self.state(node, service) for service in services), "")
        if verb == "show":
            return DONE
        if node in self.denied:
            return DENIED
        for service in services:
            if (self.state(node, service) == "active") is (verb == "stop"):
                self.calls.append(f"{node} {verb} {service}")
                self.states[node, service] = "deactivating" if verb == "stop" else "active"
        return DONE
