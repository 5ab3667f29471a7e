"""Adding virtual machines to a cluster, removing them and refreshing their definitions: the checks and the changes."""

import asyncio
import re
from collections.abc import Mapping, Sequence
from dataclasses import replace
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt import definitions
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.host_queries import DOMSTATS
from clustermgr.backends.pacemaker.libvirt.hosts import VIRSH, VIRSH_READ
from clustermgr.backends.pacemaker.libvirt.obstacles import STATE_OPTIONS as KEPT_BESIDE
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import TPM_FOLDER
from clustermgr.backends.pacemaker.observing.queries import CIB, MONITOR
from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.overrides import KEEP_PREFIX, labels, unneeded_labels
from clusters.contract.backend import Refused
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import Command
from clusters.domain.operations import Phase
from clusters.domain.values.migration_transport import MigrationTransport
from tests.backends.pacemaker.machines.test_libvirt import machine_statistics
from tests.backends.pacemaker.pacemaker_programs import build_cib, needs_pacemaker, run_program
from tests.backends.pacemaker.recordings import NODES, RecordedNode, recorded_view, script, separately, text
from vms.domain.commands import AddMachine, RefreshConfiguration, RemoveMachine
from vms.domain.items import UnclusteredMachine

FILE = "/srv/ClusterStorage/Volume1/new/new.xml"
UUID = "0b3c1e9a-5d3f-4a53-9b57-6f8f9b1b7a11"
NEW = f"<domain><name>new</name><uuid>{UUID}</uuid><memory>65536</memory></domain>"
SUCCESS, MISSING = Finished(0, "", ""), Finished(1, "", "")
UNKNOWN = Finished(1, "", "error: failed to get domain 'new'\n")
STATE = (*VIRSH_READ, "domstats", "--nowait", "--state", "new")
SET_BY_CLUSTER = (
    '<cluster_property_set id="cib-bootstrap-options"><nvpair id="o" name="stop-removed-resources" value="true"/>'
)
SCRIPT = script("healthy").items()
HOST_DEFINITION = (*VIRSH_READ, "dumpxml", "--inactive", "new")
PERSISTENT_MACHINES = (*VIRSH_READ, "list", "--all", "--persistent", "--name")
CHANGING = ("cibadmin", "crm_resource", "tee", "mv", "define", "undefine")


def cluster(
    file: str = NEW, node_answers: Mapping[str, Mapping[tuple[str, ...], Finished]] | None = None
) -> tuple[Libvirt, list[RecordedNode]]:
    """Return the recorded healthy cluster; `node_answers` has additional answers of single nodes."""
    nodes = [RecordedNode(name, script("healthy")) for name in NODES]
    for node in nodes:
        answers = {("cat", "--", FILE): Finished(0, file, ""), STATE: UNKNOWN, HOST_DEFINITION: Finished(0, NEW, "")}
        answers[("test", "-x", definitions.AGENT_FILE)] = MISSING
        node.answers = {**node.answers, **answers, **(node_answers or {}).get(node.node, {})}
    return Libvirt(Pacemaker(nodes)), nodes


def changes_made(nodes: list[RecordedNode]) -> list[tuple[str, str]]:
    """Return node and program of each change."""
    calls = [(node.node, argv) for node in nodes for call in node.calls for argv in separately(call)]
    return [(name, " ".join(argv)) for name, argv in calls if any(word in argv for word in CHANGING)]


async def refusal_code(backend: Libvirt, command: Command) -> str:
    """Return the code of the refusal; "" if the command was started."""
    await backend.observe("")
    try:
        await backend.submit("k", command)
    except Refused as refused:
        return refused.message.code
    # The recording does not change, so a job ends up waiting for its first change to appear.
    while isinstance(command, AddMachine) and "k-part-add" not in backend._cluster._operations:
        assert (await backend.observe("")).tasks["k"].phase is Phase.RUNNING
        await asyncio.sleep(0)
    if isinstance(command, AddMachine):
        await backend.close()
    return ""


async def test_a_machine_that_is_off_is_added_and_stays_off() -> None:
    backend, nodes = cluster()
    assert await refusal_code(backend, AddMachine(FILE)) == ""
    ((_, line),) = changes_made(nodes)
    assert line.startswith("cibadmin --create --sync-call -o resources")
    assert '<primitive id="new" class="ocf" provider="heartbeat" type="VirtualDomain">' in line
    assert 'name="target-role" value="Stopped"' in line


@pytest.mark.slow_variants
@pytest.mark.parametrize(("file", "node_answers", "code"), [
    ("no xml", {}, "no-domain-there"),
    ("<domain><uuid>1</uuid></domain>", {}, "no-domain-there"),
    ("<domain><name>a b</name></domain>", {}, "name-not-valid-for-role"),
    ("<domain><name>vm1</name></domain>", {}, "name-used-in-cluster"),
    (NEW, {"node3": {("cat", "--", FILE): MISSING}}, "file-not-everywhere"),
    (NEW, {"node3": {("cat", "--", FILE): Finished(0, NEW + " ", "")}}, "file-differs"),
    (NEW, {node: {STATE: Finished(0, machine_statistics("new"), "")} for node in NODES[:2]}, "several-owners"),
    (NEW, {"node1": {STATE: Finished(0, machine_statistics("new"), "")}}, "another-machine-there"),
    (NEW, {"node3": {PERSISTENT_MACHINES: Finished(0, "new\n", "")}}, "another-machine-there"),
])  # fmt: skip
async def test_a_machine_that_cannot_be_added_is_refused_without_a_change(
    file: str, node_answers: Mapping[str, Mapping[tuple[str, ...], Finished]], code: str
) -> None:
    backend, nodes = cluster(file, node_answers)
    assert await refusal_code(backend, AddMachine(FILE)) == code
    assert changes_made(nodes) == []


MOUNTED = (
    '<clone id="volumes"><primitive id="Volume1" class="ocf" provider="heartbeat" type="Filesystem">'
    '<instance_attributes id="p"><nvpair id="d" name="directory" value="/srv/ClusterStorage/Volume1"/>'
    "</instance_attributes></primitive></clone>"
)


@needs_pacemaker
@pytest.mark.parametrize(("mounted_on", "code"), [
    (("node1", "node2"), ""),  # node3 is paused, or has just started
    (("node2",), ""),  # the console observes the cluster from node1
    (NODES, "file-not-everywhere"),
])  # fmt: skip
async def test_the_file_is_only_needed_where_its_volume_is_mounted(
    tmp_path: Path, mounted_on: Sequence[str], code: str
) -> None:
    configuration = build_cib(MOUNTED, running=[("Volume1", node) for node in mounted_on])
    monitor = run_program(configuration, tmp_path, *MONITOR)
    seen = {MONITOR: Finished(0, monitor, ""), CIB: Finished(0, configuration, "")}
    without = [node for node in NODES if node not in mounted_on] or ["node3"]
    backend, _ = cluster(
        node_answers={node: {**seen, **({("cat", "--", FILE): MISSING} if node in without else {})} for node in NODES}
    )
    assert await refusal_code(backend, AddMachine(FILE)) == code


@pytest.mark.parametrize(("state_file", "code"), [(SUCCESS, "old-memory-there"), (MISSING, "")])
async def test_a_machine_with_an_old_saved_state_is_not_added(state_file: Finished, code: str) -> None:
    file = ("test", "-e", "/srv/ClusterStorage/Volume1/new/new.state")
    answers = {("test", "-x", definitions.AGENT_FILE): SUCCESS, file: MISSING}
    backend, nodes = cluster(node_answers={**dict.fromkeys(NODES, answers), "node2": {**answers, file: state_file}})
    assert await refusal_code(backend, AddMachine(FILE)) == code
    assert bool(changes_made(nodes)) is not bool(code)


def with_tpm(backend: str) -> str:
    return NEW.replace("</domain>", f"<devices><tpm model='tpm-crb'>{backend}</tpm></devices></domain>")


PERSISTENT = "<backend type='emulator' version='2.0' persistent_state='yes'/>"
ELSEWHERE = PERSISTENT.replace("/>", "><source type='file' path='/srv/tpm/new.state'/></backend>")


@pytest.mark.parametrize(("backend", "folder", "file_system", "code"), [
    ("<backend type='emulator' version='2.0'/>", TPM_FOLDER, "nfs4", "tpm-not-persistent"),
    (PERSISTENT, TPM_FOLDER, "ext4", "tpm-not-shared"),
    (PERSISTENT, TPM_FOLDER, "nfs4", ""),
    (ELSEWHERE, "/srv/tpm", "nfs4", ""),
    (ELSEWHERE, "/srv/other", "nfs4", "tpm-not-shared"),
    ("<backend type='passthrough'><device path='/dev/tpm0'/></backend>", TPM_FOLDER, "ext4", ""),
])  # fmt: skip
async def test_a_machine_whose_tpm_keys_would_be_lost_is_not_added(
    backend: str, folder: str, file_system: str, code: str
) -> None:
    answers = {("df", "--output=fstype", "--", folder): Finished(0, f"Type\n{file_system}\n", "")}
    joining, nodes = cluster(with_tpm(backend), dict.fromkeys(NODES, answers))
    assert await refusal_code(joining, AddMachine(FILE)) == code
    assert bool(changes_made(nodes)) is (code == "")


async def test_the_host_definition_stays_if_removing_it_would_delete_tpm_keys() -> None:
    shared = {("df", "--output=fstype", "--", TPM_FOLDER): Finished(0, "Type\nnfs4\n", "")}
    own = Finished(0, with_tpm("<backend type='emulator' version='2.0'/>"), "")
    keeps = {
        PERSISTENT_MACHINES: Finished(0, "new\n", ""),
        (*VIRSH_READ, "domuuid", "--domain", "new"): Finished(0, UUID, ""),
        HOST_DEFINITION: own,
    }
    backend, nodes = cluster(with_tpm(PERSISTENT), dict.fromkeys(NODES, shared) | {"node2": shared | keeps})
    assert await refusal_code(backend, AddMachine(FILE)) == "tpm-not-persistent"
    assert changes_made(nodes) == []


@pytest.mark.parametrize(("option", "code"), KEPT_BESIDE.items())
async def test_a_machine_whose_host_definition_cannot_be_removed_is_not_added(option: str, code: str) -> None:
    node_answers = {
        (*VIRSH_READ, "domuuid", "--domain", "new"): Finished(0, UUID, ""),
        PERSISTENT_MACHINES: Finished(0, "old\nnew\n", ""),
        (*VIRSH_READ, "list", "--all", "--name", option): Finished(0, "new\n\n", ""),
    }
    backend, nodes = cluster(node_answers={"node2": node_answers})
    assert await refusal_code(backend, AddMachine(FILE)) == code
    assert changes_made(nodes) == []


async def test_no_machine_is_added_while_a_node_is_unreachable() -> None:
    backend, nodes = cluster()
    backend = Libvirt(Pacemaker(nodes[:2]))
    assert await refusal_code(backend, AddMachine(FILE)) == "node-address-missing"
    assert changes_made(nodes) == []


async def test_a_machine_that_is_a_role_already_is_not_added_again() -> None:
    path = recorded_view("healthy").cib.definitions["vm1"].params["config"]
    assert definitions.join_refusal("twin", path, recorded_view("healthy")).code == "machine-is-a-role"


def added(view: View, transport: MigrationTransport | None = None) -> tuple[str, ...]:
    return definitions.add_command("new", definitions.parameters(FILE, view, transport), True, True, 4096)


@pytest.mark.parametrize(("others", "chosen", "expected"), [
    ({}, None, "ssh"), ({"migration_transport": "tls"}, None, "tls"),
    ({"migration_transport": "tls"}, MigrationTransport.SSH, "ssh"), ({}, MigrationTransport.TCP, "tcp"),
])  # fmt: skip
def test_a_new_machine_always_has_a_transport(
    others: dict[str, str], chosen: MigrationTransport | None, expected: str
) -> None:
    view = recorded_view("healthy")
    changed = {
        name: replace(definition, params={"config": "/srv/x", **others})
        for name, definition in view.cib.definitions.items()
    }
    view = replace(view, cib=replace(view.cib, definitions=changed))
    assert f'name="migration_transport" value="{expected}"' in added(view, chosen)[-1]


def test_a_new_machine_migrates_with_the_settings_of_existing_machines() -> None:
    argv = added(recorded_view("healthy"))
    assert 'name="migration_transport" value="tcp"' in argv[-1]
    assert 'provider="console" type="VirtualMachine"' in argv[-1]
    assert 'name="migrate_to" interval="0" timeout="360s" />' in argv[-1]


def test_a_new_machine_gets_the_save_folder_that_all_machines_share() -> None:
    view = recorded_view("healthy")
    assert "state_dir" not in added(view)[-1]
    machines = view.cib.definitions.items()
    with_folder = {name: replace(machine, params=machine.params | {"state_dir": "/s"}) for name, machine in machines}
    changed = replace(view, cib=replace(view.cib, definitions=with_folder))
    assert 'name="state_dir" value="/s"' in added(changed)[-1]


async def test_removing_a_machine_does_not_stop_it() -> None:
    backend, nodes = cluster()
    assert await refusal_code(backend, RemoveMachine("vm1")) == ""
    config = recorded_view("healthy").cib.definitions["vm1"].params["config"]
    assert changes_made(nodes)[0] == ("node1", " ".join((*VIRSH, "define", config)))
    lines = [line for _, line in changes_made(nodes)[1:]]
    assert 'name="stop-orphan-resources" value="false"' in lines[0]
    assert [line.split(" --")[1] for line in lines[1:]] == ["delete-all", "refresh"]


NEWER = ("2.1.5-a3f44794f94", "3.0.2-abc")


@pytest.mark.parametrize(("change", "maintained"), [
    ((), False),
    (NEWER, True),
    (("<cluster_property_set id=\"cib-bootstrap-options\">", SET_BY_CLUSTER), True),
])  # fmt: skip
async def test_the_node_is_in_maintenance_while_a_machine_is_removed_that_would_be_stopped(
    change: tuple[str, str] | tuple[()], maintained: bool
) -> None:
    answers = {
        argv: replace(answer, out=answer.out.replace(*change) if change else answer.out) for argv, answer in SCRIPT
    }
    backend, nodes = cluster(node_answers=dict.fromkeys(NODES, answers))
    assert await refusal_code(backend, RemoveMachine("vm1")) == ""
    keep = changes_made(nodes)[-3][1]  # the last two delete the machine and its history
    assert ('<node id="1"><instance_attributes id="console-keep-at-k--keep-1"' in keep) is maintained
    assert ('name="maintenance" value="true"' in keep) is maintained


async def test_a_machine_is_removed_from_a_cluster_that_does_not_report_its_time() -> None:
    timeless = re.sub(r' last_updated="[^"]*"', "", text("healthy.crm_mon.xml"))
    backend, nodes = cluster(node_answers={node: {MONITOR: Finished(0, timeless, "")} for node in NODES})
    assert await refusal_code(backend, RemoveMachine("vm1")) == ""
    assert any('name="stop-orphan-resources" value="false"' in line for _, line in changes_made(nodes))


async def test_a_removal_succeeds_if_the_answer_was_lost_and_the_machine_is_gone() -> None:
    (argv, *_) = definitions.remove_commands("new", "k")
    kept = argv[-1].removeprefix("<configuration><crm_config>").removesuffix("</crm_config></configuration>")
    gone = Finished(0, text("healthy.cib.xml").replace("</crm_config>", f"{kept}</crm_config>"), "")
    backend, nodes = cluster(node_answers={node: {CIB: gone} for node in NODES})
    assert await refusal_code(backend, RemoveMachine("new")) == ""
    assert changes_made(nodes) == []
    assert (await backend.observe("")).tasks["k"].phase is Phase.SUCCEEDED


def test_temporary_settings_of_a_removal_are_found_in_the_configuration() -> None:
    (argv, *_) = definitions.remove_commands("vm1", "op-1")
    kept = argv[-1].removeprefix("<configuration><crm_config>").removesuffix("</crm_config></configuration>")
    cib = read_cib(text("healthy.cib.xml").replace("</crm_config>", f"{kept}</crm_config>"))
    assert labels(cib) == {f"{KEEP_PREFIX}op-1": "op-1"}
    assert "stop-orphan-resources" not in cib.options


@pytest.mark.parametrize(("running", "finished"), [("vm1", False), ("vm2", True)])
def test_a_removal_waits_only_for_its_own_machine(running: str, finished: bool) -> None:
    """Otherwise a machine that another administrator removed would keep the temporary settings in force."""
    (argv, *_) = definitions.remove_commands("vm1", "op-1")
    kept = argv[-1].removeprefix("<configuration><crm_config>").removesuffix("</crm_config></configuration>")
    cib = read_cib(text("healthy.cib.xml").replace("</crm_config>", f"{kept}</crm_config>"))
    units = [unit for unit in recorded_view("healthy").monitor.units if unit.id == running]
    orphans = [
        replace(unit, members=tuple(replace(member, orphaned=True) for member in unit.members)) for unit in units
    ]
    assert unneeded_labels(cib, (), orphans, lambda key: True) == ({f"{KEEP_PREFIX}op-1"} if finished else set())


@pytest.mark.parametrize(("role", "code"), [("fence-lab", "machine-in-a-group"), ("ghost", "role-unknown")])
async def test_only_virtual_machines_can_be_removed(role: str, code: str) -> None:
    backend, nodes = cluster()
    assert await refusal_code(backend, RemoveMachine(role)) == code
    assert changes_made(nodes) == []


async def test_a_machine_that_others_depend_on_is_not_removed() -> None:
    tie = '<constraints><rsc_colocation id="tie" rsc="vm2" with-rsc="vm1" score="INFINITY"/>'
    tied = Finished(0, text("healthy.cib.xml").replace("<constraints>", tie), "")
    backend, nodes = cluster(node_answers={node: {CIB: tied} for node in NODES})
    assert await refusal_code(backend, RemoveMachine("vm1")) == "role-has-constraint"
    assert changes_made(nodes) == []


async def test_refreshing_writes_the_definition_of_the_host() -> None:
    path = recorded_view("healthy").cib.definitions["vm1"].params["config"]
    old, new = (NEW.replace("new", "vm1").replace("65536", size) for size in ("65536", "131072"))
    dump = (*VIRSH, "dumpxml", "--inactive", "--security-info", "--domain", "vm1")
    files: dict[str, dict[tuple[str, ...], Finished]] = {
        node: {("cat", "--", path): Finished(0, holds, "")} for node, holds in zip(NODES, (old, new, old), strict=True)
    }
    backend, nodes = cluster(node_answers={**files, "node1": {**files["node1"], dump: Finished(0, new, "")}})
    assert await refusal_code(backend, RefreshConfiguration("vm1")) == ""
    written = (f"tee -- {path}.console-new", f"mv --no-target-directory -- {path}.console-new {path}")
    # node2 reads the same file, node3 has a copy of its own
    assert changes_made(nodes) == [(node, line) for node in ("node1", "node3") for line in written]


async def test_refreshing_never_uses_the_definition_of_another_machine() -> None:
    path = recorded_view("healthy").cib.definitions["vm1"].params["config"]
    dump = (*VIRSH, "dumpxml", "--inactive", "--security-info", "--domain", "new")
    other = Finished(0, NEW.replace(UUID, "another"), "")
    backend, nodes = cluster(node_answers={"node1": {("cat", "--", path): Finished(0, NEW, ""), dump: other}})
    assert await refusal_code(backend, RefreshConfiguration("vm1")) == "another-machine-there"
    assert changes_made(nodes) == []


async def test_a_machine_that_was_defined_on_a_node_is_listed_at_once() -> None:
    backend, nodes = cluster()
    await backend.observe("")
    await backend._offers.finish()
    dump = (*VIRSH_READ, "dumpxml", "--inactive", "--domain", "new")
    outputs = {DOMSTATS: machine_statistics("new"), PERSISTENT_MACHINES: "new\n", dump: NEW}
    outputs[*VIRSH_READ, "capabilities"] = "<capabilities/>"
    nodes[1].answers |= {argv: Finished(0, output, "") for argv, output in outputs.items()}
    await backend.observe("")
    await backend._offers.finish()
    assert [one.config for one in (await backend.observe("")).state.all(UnclusteredMachine)] == ["node2:new"]
