"""What the nodes offer to new machines, and their machines that are not roles."""

from collections.abc import Collection, Iterator

from clustermgr.backends.windows.hyperv.hardware import unknown_machine
from clustermgr.backends.windows.hyperv.machines import Machines
from clustermgr.backends.windows.hyperv.power import STOPPED, with_summary
from clustermgr.backends.windows.hyperv.stored_files import StoredFiles
from clustermgr.backends.windows.hyperv.tpm_certificates import usable_thumbprints
from clustermgr.backends.windows.state.answers import Rows, TableAnswer
from clustermgr.backends.windows.state.facts import Facts
from clustermgr.backends.windows.state.shares import MAX_PATH, Folders
from clusters.domain.items import Node
from clusters.domain.values.item_copies import updated
from vms.domain.hardware import Firmware
from vms.domain.items import Heartbeat, HostOffer, Power, UnclusteredMachine

FIRMWARE = (Firmware.UEFI, Firmware.BIOS)
LOCAL_SWITCHES = (0, 1)  # private and internal


class Hosts:
    """Keeps the list of each node's machines. A node that has not been read keeps what was seen."""

    def __init__(self, facts: Facts, machines: Machines, files: StoredFiles) -> None:
        self._facts = facts
        self._machines = machines
        self._files = files
        self._outside: dict[str, Rows] = {}  # by host: the rows of `hardware` for machines outside the cluster

    def take(self, answer: TableAnswer) -> None:
        old = self._outside.get(answer.host)
        if answer.is_complete("hardware") and (old is None or old.order <= answer.order):
            rows = [row for row in answer.records("hardware") if row.is_on("IsClustered") is False and row.guid("Id")]
            self._outside[answer.host] = Rows(answer.order, rows)

    def update(self, clustered: Collection[str], folders: Folders) -> None:
        """Update the items of all nodes. `clustered` are the ids that Hyper-V has for the machines of roles."""
        draft = self._facts.draft
        draft.replace_all(HostOffer, filter(None, map(self._offer, draft.all(Node))))
        outside = (machine for machine in self._unclustered(folders) if machine.id not in clustered)
        draft.replace_all(UnclusteredMachine, outside)

    def _offer(self, node: Node) -> HostOffer | None:
        rows = self._facts.of_host(node.id, "switches")
        if rows is None:
            seen = self._facts.draft.find(HostOffer, node.id)
            return seen if seen and seen.name == node.name else None
        switches = tuple(sorted({row.text("Name") for row in rows} - {""}))
        local = {row.text("Name") for row in rows if row.code("SwitchType") in LOCAL_SWITCHES}
        certificates = self._facts.of_host(node.id, "certificates")
        return HostOffer(
            node.id, node.name, switches, FIRMWARE, local_switches=tuple(sorted(local - {""})),
            tpm_certificates=None if certificates is None else usable_thumbprints(certificates),
        )  # fmt: skip

    def _unclustered(self, folders: Folders) -> Iterator[UnclusteredMachine]:
        facts = self._facts
        for seen in facts.draft.all(UnclusteredMachine):
            if seen.node in facts.nodes and facts.host_of(seen.node) not in self._outside:
                yield self._current(seen, folders)
        lists = [(self._outside[host], node) for node in facts.nodes if (host := facts.host_of(node)) in self._outside]
        # A machine that has moved is on the node that was read last.
        for rows, node in sorted(lists, key=lambda pair: pair[0].order):
            for row in rows.records:
                uuid = row.guid("Id")
                name = row.text("Name") or row.guid("Id")
                old = facts.draft.find(UnclusteredMachine, uuid)
                machine = updated(old.machine if old else unknown_machine(uuid, name, uuid), owner=node)
                config = "" if self._files.is_unfinished(name, row.text("Path", MAX_PATH)) else uuid
                yield self._current(UnclusteredMachine(uuid, name, config, machine, node), folders)

    def _current(self, outside: UnclusteredMachine, folders: Folders) -> UnclusteredMachine:
        machine = outside.machine
        summary = self._machines.summaries.find(machine.uuid, self._facts.host_of(outside.node))
        if not self._facts.is_in_service(outside.node):
            power = machine.power if machine.power in STOPPED else Power.UNKNOWN
            machine = updated(machine, power=power, heartbeat=Heartbeat.NONE)
        elif summary is not None:
            machine = with_summary(machine, summary)
        return updated(outside, machine=self._machines.with_settings(machine, folders))
