"""A node of the recorded healthy cluster. The test decides what its shared volume and libvirt answer."""

from collections.abc import Callable, Sequence

from clustermgr.backends.pacemaker.observing.queries import CIB, MONITOR
from clusters.contract.ssh.transport import Finished
from tests.backends.pacemaker.recordings import NODES, RecordedNode, script, text

VOLUME = "/srv/ClusterStorage/Volume1"
STORAGE = (
    '<clone id="storage-clone"><primitive id="storage" class="ocf" provider="heartbeat" type="Filesystem">'
    f'<instance_attributes id="storage-ia"><nvpair id="storage-dir" name="directory" value="{VOLUME}"/>'
    "</instance_attributes></primitive></clone>"
)
Answer = Callable[[tuple[str, ...], str], Finished | None]


def finished(out: str = "", code: int = 0) -> Finished:
    return Finished(code, out, "" if code == 0 else "failed")


class FakeHost(RecordedNode):
    """Answers from the function `answer`; if that returns None, from the recording."""

    def __init__(self, node: str, answer: Answer, name: str = "healthy") -> None:
        super().__init__(node, _with_volume(name))
        self.answer = answer
        self.ran: list[tuple[str, ...]] = []

    def show_mounted_on(self, nodes: Sequence[str]) -> None:
        """Let Pacemaker report the volume only on these nodes."""
        self.answers = _with_volume("healthy", nodes)

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        self.ran.append(tuple(argv))
        found = self.answer(tuple(argv), stdin)
        return found if found is not None else await super().run(argv, deadline_s, stdin)


def fake_hosts(answer: Answer, name: str = "healthy") -> list[FakeHost]:
    return [FakeHost(node, answer, name) for node in NODES]


def _with_volume(name: str, mounted: Sequence[str] = NODES) -> dict[tuple[str, ...], Finished]:
    """Return the recording with one shared volume in addition."""
    shown = "".join(
        f'<resource id="storage" resource_agent="ocf:heartbeat:Filesystem" role="Started" active="true" '
        f'orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" '
        f'nodes_running_on="1"><node name="{node}" id="{number}" cached="true"/></resource>'
        if node in mounted
        else '<resource id="storage" resource_agent="ocf:heartbeat:Filesystem" role="Stopped" active="false" '
        'orphaned="false" blocked="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0"/>'
        for number, node in enumerate(NODES, 1)
    )
    clone = (
        '<clone id="storage-clone" multi_state="false" unique="false" managed="true" failed="false" '
        f'failure_ignored="false">{shown}</clone></resources>'
    )
    monitor = text(f"{name}.crm_mon.xml").replace("</resources>", clone, 1)
    cib = text(f"{name}.cib.xml").replace("</resources>", f"{STORAGE}</resources>", 1)
    return {**script(name), MONITOR: finished(monitor), CIB: finished(cib)}
