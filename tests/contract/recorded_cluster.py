"""A Pacemaker cluster that replays recordings: it keeps the constraints that it receives, and continues with the
recording that shows their effect."""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace

from clustermgr.backends.pacemaker.libvirt.host_queries import DOMSTATS
from clustermgr.backends.pacemaker.observing.queries import CIB, EXISTS
from clusters.contract.ssh.errors import ProgramMissing
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import StopRole
from tests.backends.pacemaker.recordings import NODES, script
from tests.contract.pacemaker_cluster import PacemakerCluster, changes
from tests.contract.recorded_services import RecordedServices
from vms.domain.commands import LiveMigrate

STOPPED, MOVED = "vm-stopped", "one-link-down"
PLACEMENT = {"healthy": ("vm1", "vm2", "vm3"), STOPPED: ("", "vm2", "vm3"), MOVED: ("", "vm2", "vm3 vm1")}
"""The machines on each node in these recordings."""
IDENTITY = re.compile(r'id="([^"]+)"')
SIZE = "  state.state=1\n  state.reason=1\n  balloon.maximum=98304\n  vcpu.current=1\n"


@dataclass
class RecordedState:
    """The common state of all nodes."""

    recording: str = "healthy"
    following: str = ""  # the next recording, after `pass_time`
    constraints: dict[str, str] = field(default_factory=dict)
    services: RecordedServices = field(default_factory=RecordedServices)

    def answer(self, node: str, argv: tuple[str, ...]) -> Finished:
        """Return the output of a program."""
        answer = self.services.answer(node, argv) or self._recorded(node, argv)
        return replace(answer, out=self.services.changed(answer.out))

    def _recorded(self, node: str, argv: tuple[str, ...]) -> Finished:
        if changes(argv):
            return self._change(argv)
        if argv == DOMSTATS:
            names = PLACEMENT[self.recording][NODES.index(node)].split()
            return Finished(0, "\n".join(f"Domain: '{name}'\n{SIZE}" for name in names), "")
        if argv[0] == "ls":  # a machine that is off was saved, which is its offline action
            return Finished(0, "\n".join(argv[3:]), "")
        answer = script(self.recording).get(argv, Finished(1, "", f"{argv[0]}: not recorded\n"))
        if argv != CIB:
            return answer
        constraints = "".join(self.constraints.values())
        return Finished(0, answer.out.replace("</constraints>", f"{constraints}</constraints>"), "")

    def _change(self, argv: tuple[str, ...]) -> Finished:
        if argv[0] == "cibadmin":
            return self._constrain(argv[1], argv[-1])
        if argv[-1] == "--parameter-value=Stopped":
            self.following = STOPPED
        return Finished(0, "", "")

    def _constrain(self, option: str, xml: str) -> Finished:
        identity = IDENTITY.search(xml)
        assert identity
        if option == "--create" and identity[1] in self.constraints:
            return Finished(EXISTS, "", "File exists\n")
        if option == "--delete":
            self.constraints.pop(identity[1], None)
        else:
            self.constraints[identity[1]] = xml
            self.following = MOVED
        return Finished(0, "", "")


@dataclass
class Node:
    """One node of the cluster."""

    node: str
    state: RecordedState

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        return self.state.answer(self.node, (*argv, stdin) if stdin else tuple(argv))

    async def follow(self, argv: Sequence[str], started: Callable[[], None], received: Callable[[str], None]) -> int:
        raise ProgramMissing(self.node, program=argv[0])

    async def close(self) -> None:
        pass


class RecordedCluster(PacemakerCluster):
    """vm1 runs on node1, vm2 on node2, vm3 on node3."""

    stop = StopRole("vm1")
    move = LiveMigrate("vm1", "3")

    def __init__(self) -> None:
        self._state = RecordedState()
        super().__init__(lambda: [Node(name, self._state) for name in NODES])

    async def pass_time(self) -> None:
        """Show the effect of the submitted commands."""
        self._state.services.pass_time()
        self._state.recording, self._state.following = self._state.following or self._state.recording, ""
