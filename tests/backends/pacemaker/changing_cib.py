"""A CIB that changes like that of a running cluster, and nodes on which Pacemaker's own programs read it."""

import random
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from xml.etree.ElementTree import Element, SubElement, fromstring, tostring

from benchmarks.support.cib import LAST_CHANGE, cib
from clustermgr.backends.pacemaker.observing.large_clusters import FENCINGS, LargeCluster
from clustermgr.backends.pacemaker.observing.queries import STAMP, query_cib, query_monitor
from clustermgr.backends.pacemaker.parsing.cib import RC_PENDING, read_stamp
from clusters.contract.ssh.transport import Finished, Local
from tests.backends.pacemaker.recordings import RecordedNode

DEADLINE_SECONDS = 120.0
NO_FENCINGS = Finished(0, '<pacemaker-result><status code="0"/></pacemaker-result>', "")
AGENT = {"class": "ocf", "provider": "heartbeat", "type": "VirtualDomain"}
CLONE = '<clone id="volumes"><primitive id="volume" class="ocf" provider="heartbeat" type="VirtualDomain"/></clone>'


@dataclass
class FileNode(RecordedNode):
    """A node whose programs read a file, unless the script has an answer. `sent` has their arguments and output."""

    file: Path = Path()
    sent: list[tuple[tuple[str, ...], str]] = field(default_factory=list)
    stdin: str = ""  # the last input

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        finished = {FENCINGS: NO_FENCINGS, **self.answers}.get(tuple(argv))
        if finished is None and argv[0] in ("cibadmin", "crm_mon", "env", "date"):
            finished = await Local(self.node).run(("env", f"CIB_file={self.file}", *argv), DEADLINE_SECONDS, stdin)
        self.stdin = stdin or self.stdin
        self.sent.append((tuple(argv), finished.out if finished else ""))
        return finished or Finished(1, "", "")


async def assert_same_view(large: LargeCluster, node: FileNode) -> None:
    """Read the node by its changes and completely. `sent` then has the programs of the first way."""
    whole = await query_monitor(node, DEADLINE_SECONDS), await query_cib(node, DEADLINE_SECONDS)
    stamp = read_stamp((await node.run(STAMP, DEADLINE_SECONDS)).out)
    node.sent.clear()
    view = await large.read(node, stamp)
    assert view
    assert view[0].at
    assert replace(view[0], at=None) == replace(whole[0], at=None)
    assert view[1] == whole[1]


class ChangingCib:
    """Machines vm0, vm1, … and a clone on nodes that are named by their numbers, from 1."""

    def __init__(self, nodes: int, machines: int) -> None:
        self.top = fromstring(cib(nodes, machines))  # noqa: S314 generated here
        self.nodes, self.machines = list(range(1, nodes + 1)), [f"vm{number}" for number in range(machines)]
        self._calls = dict.fromkeys(self.nodes, 100)
        self._time = LAST_CHANGE
        self._find("configuration/resources").append(fromstring(CLONE))  # noqa: S314 a constant
        for node in self.nodes:
            self.record("volume", node, *(("start", 0) if node % 2 else ("monitor", 7)))

    def write(self, file: Path) -> None:
        self._count("num_updates")
        file.write_bytes(tostring(self.top))

    def record(self, resource: str, node: int, task: str, code: int, failed: bool = False, **more: str) -> None:
        """Record an operation. A pending one has not got its call id yet."""
        records = self._records(node)
        record = records.find(f"*[@id='{resource}']")
        record = SubElement(records, "lrm_resource", AGENT, id=resource) if record is None else record
        self._calls[node] += 1
        self._time += 1
        status, expected = -1 if code == RC_PENDING else 0, 7 if task == "monitor" else 0
        facts = {
            "operation": task,
            "operation_key": f"{resource}_{task}_0",
            "transition-key": f"4:{self._time % 1000}:{expected}:x",
            "transition-magic": f"{status}:{code};4:{self._time % 1000}:{expected}:x",
            "call-id": str(-1 if status else self._calls[node]),
            "rc-code": str(code),
            "op-status": str(status),
            "interval": "0",
            "last-rc-change": str(self._time),
            "exit-reason": 'a "b" <c> & d' if failed else "",
        }
        record[:] = [
            operation for operation in record if operation.get("id") == f"{resource}_last_failure_0" and not failed
        ]
        for kind in ("last", "last_failure")[: 1 + failed]:
            SubElement(record, "lrm_rsc_op", facts | more, id=f"{resource}_{kind}_0")

    def owner(self, machine: str) -> int:
        path = f"*[@id='{machine}']/*[@rc-code='0']"
        running = (n for n in self.nodes for done in self._records(n).iterfind(path) if done.get("operation") != "stop")
        return next(running, self.nodes[0])

    def migrate(self, machine: str, target: int, codes: Sequence[int] = (0, 0, 0)) -> None:
        """Record as many steps of a live migration as there are exit codes."""
        source = self.owner(machine)
        way = {"migrate_source": f"node{source}", "migrate_target": f"node{target}"}
        steps = (source, "migrate_to"), (target, "migrate_from"), (source, "stop")
        for (node, task), code in zip(steps, codes if source != target else (), strict=False):
            self.record(machine, node, task, code, code == 1, **way)

    def fail(self, machine: str, node: int, is_recorded: bool = True) -> None:
        if is_recorded:
            self.record(machine, node, "start", 1, failed=True)
            self.record(machine, node, "stop", 0)
        state = self._state(node)
        if state.find("transient_attributes") is None:
            SubElement(SubElement(state, "transient_attributes", id=str(node)), "instance_attributes", id=f"s{node}")
        pair = {"id": f"count-{self._time}-{node}-{machine}", "name": f"fail-count-{machine}#start_0", "value": "1"}
        SubElement(self._find("transient_attributes/instance_attributes", state), "nvpair", pair)

    def clean_up(self, machine: str, nodes: Sequence[int]) -> None:
        for records in map(self._records, nodes):
            records[:] = [record for record in records if record.get("id") != machine]

    def probe(self, machine: str, nodes: Sequence[int], code: int = 7) -> None:
        for node in nodes:
            self.record(machine, node, "monitor", code)

    def add(self, code: int = 7) -> None:
        self.machines.append(machine := f"new{self._count('epoch')}")
        SubElement(self._find("configuration/resources"), "primitive", AGENT, id=machine)
        self.probe(machine, self.nodes, code)

    def remove(self, machine: str) -> None:
        """Remove a machine from the configuration. Its records stay."""
        resources = self._find("configuration/resources")
        resources[:] = [resource for resource in resources if resource.get("id") != machine]
        self._count("epoch")

    def set_mode(self, node: int, name: str) -> None:
        identity = f"mode{self._count('epoch')}"
        element = self._find(f"configuration/nodes/node[@id='{node}']")
        element.clear()
        element.attrib = {"id": str(node), "uname": f"node{node}"}
        SubElement(
            SubElement(element, "instance_attributes", id=identity), "nvpair", id=f"{identity}-0", name=name, value="on"
        )

    def lose(self, node: int, is_fenced: bool) -> None:
        self._state(node).attrib |= {"in_ccm": "false", "crmd": "offline", "join": "down"}
        if is_fenced:
            self._state(node).set("expected", "down")
            self._records(node).clear()

    def restart(self, node: int) -> None:
        """Let the node join again. It probes everything in the same order as before, with new call ids from 1."""
        self._state(node).attrib |= {"in_ccm": "true", "crmd": "online", "join": "member", "expected": "member"}
        order = [record.get("id", "") for record in self._records(node)] or self.machines
        self._records(node).clear()
        self._calls[node] = 0
        for machine in order:
            self.probe(machine, [node])

    def change_at_random(self, dice: random.Random) -> None:
        machine, node = dice.choice(self.machines), dice.choice(self.nodes)
        some = dice.choice([self.nodes, dice.sample(self.nodes, 3), [node]])
        steps = dice.choice([(0, 0, 0), (0, 0, 0), (RC_PENDING,), (0,), (0, RC_PENDING), (0, 0), (1,), (0, 1)])
        changes: list[Callable[[], object]] = [
            *[lambda: self.migrate(machine, node, steps)] * 3,
            lambda: self.record(machine, self.owner(machine), "stop", dice.choice([0, RC_PENDING])),
            lambda: self.record(machine, node, "start", dice.choice([0, RC_PENDING])),
            lambda: self.record("volume", node, dice.choice(["start", "stop"]), 0),
            lambda: self.fail(machine, node, dice.random() < 0.7),
            *[lambda: self.clean_up(machine, some)] * 2,
            *[lambda: self.probe(machine, some, dice.choice([7, 7, RC_PENDING]))] * 2,
            lambda: self.add(dice.choice([7, RC_PENDING])),
            lambda: self.remove(machine),
            lambda: self.set_mode(node, dice.choice(["standby", "maintenance", "other"])),
            lambda: self.lose(node, dice.random() < 0.5),
            lambda: self.restart(node),
            lambda: dice.shuffle(self._records(node)),  # as after an election
        ]
        dice.choice(changes)()

    def _count(self, name: str) -> int:
        self.top.set(name, str(number := int(self.top.get(name, "")) + 1))
        return number

    def _find(self, path: str, parent: Element | None = None) -> Element:
        found = (self.top if parent is None else parent).find(path)
        assert found is not None
        return found

    def _state(self, node: int) -> Element:
        return self._find(f"status/node_state[@id='{node}']")

    def _records(self, node: int) -> Element:
        return self._find("lrm/lrm_resources", self._state(node))
