"""Virtual machines as virsh and their definitions describe them."""

from dataclasses import replace

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.checks.migration_addresses import address_of
from clustermgr.backends.pacemaker.libvirt.domain_stats import read_domstats, read_job, read_nodeinfo
from clustermgr.backends.pacemaker.libvirt.host_queries import DOMSTATS
from clustermgr.backends.pacemaker.libvirt.hosts import VIRSH_READ
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import Domain, read_domain
from clustermgr.backends.pacemaker.observing.queries import CIB
from clustermgr.backends.pacemaker.parsing.cib import Definition
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput
from clusters.contract.backend import Observation, Refused, Unreachable
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import CLUSTER, SetMigrationNetworks, SetNetwork, StopRole
from clusters.domain.items import Network, Node, Role
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.states import RoleState
from clusters.domain.values.role_statuses import role_severity
from tests.backends.pacemaker.recordings import KEY, NODES, RecordedNode, script, text
from vms.domain.commands import (
    LiveMigrate,
    QuickMigrate,
    ResetMonitored,
    SaveMachine,
    SetOfflineAction,
    ShutDownMachine,
    TurnOffMachine,
)
from vms.domain.items import MigrationState, OfflineAction, Power, VirtualMachine

SIZE = "  balloon.maximum=98304\n  vcpu.current=1\n"
NODEINFO = "CPU model:           x86_64\nCPU(s):              2\nMemory size:         5597396 KiB\n"
JOB = (*VIRSH_READ, "domjobinfo", "--rawstats", "--domain", "big")


def machine_statistics(name: str, state: int = 1, reason: int = 1) -> str:
    """Return the output of `virsh domstats` for one machine."""
    return f"Domain: '{name}'\n  state.state={state}\n  state.reason={reason}\n{SIZE}\n"


def cluster(name: str, hosts: dict[str, str]) -> tuple[Libvirt, dict[str, RecordedNode]]:
    """Return three nodes that replay a recording; `hosts` has the output of domstats on each."""
    nodes = {name_: RecordedNode(name_, script(name)) for name_ in NODES}
    for name_, node in nodes.items():
        node.answers = {
            **node.answers,
            DOMSTATS: Finished(0, hosts.get(name_, ""), ""),
            (*VIRSH_READ, "nodeinfo"): Finished(0, NODEINFO, ""),
            ("cat", "--", "/srv/ClusterStorage/Volume1/vm2/vm2.xml"): Finished(0, text("vm2.dumpxml.xml"), ""),
        }
    return Libvirt(Pacemaker(nodes.values())), nodes


def machine(observation: Observation, name: str) -> VirtualMachine:
    machine = observation.state.find(VirtualMachine, name)
    assert machine
    return machine


HEALTHY = {"node1": machine_statistics("vm1"), "node2": machine_statistics("vm2"), "node3": machine_statistics("vm3")}


def test_the_definition_of_a_machine_is_read() -> None:
    domain = read_domain(text("vm2.dumpxml.xml"))
    assert (domain.name, domain.memory_mb, domain.cpus, domain.acpi) == ("vm2", 96, 1, True)
    assert (domain.disks, domain.networks) == ((("vda", "/srv/ClusterStorage/Volume1/vm2/vm2.qcow2"),), ("vmbr0",))


@pytest.mark.parametrize(
    ("unit", "amount", "mb"), [("GiB", 2, 2048), ("KiB", 2048, 2), ("b", 1 << 20, 1), ("?", 1024, 1)]
)
def test_memory_is_read_in_every_unit(unit: str, amount: int, mb: int) -> None:
    assert read_domain(f"<domain><memory unit='{unit}'>{amount}</memory></domain>").memory_mb == mb


def test_an_incomplete_definition_is_read_and_another_document_is_an_error() -> None:
    with pytest.raises(UnreadableOutput):
        read_domain("<network/>")
    assert read_domain("<domain><vcpu>many</vcpu></domain>") == Domain("")


def test_recorded_statistics_are_read() -> None:
    stats = read_domstats(text("healthy.virsh.txt"))
    assert {name: (stat.power, stat.memory_mb, stat.cpus) for name, stat in stats.items()} == {
        "vm1": (Power.RUNNING, 96, 1), "vm2": (Power.RUNNING, 256, 1), "vm3": (Power.RUNNING, 96, 1)
    }  # fmt: skip


@pytest.mark.parametrize(
    ("reasons", "power"),  # VIR_DOMAIN_PAUSED_…
    [
        ((1, 2, 4, 6, 7, 9, 12), Power.PAUSED),  # USER, MIGRATION, DUMP, WATCHDOG, FROM_SNAPSHOT, SNAPSHOT, POSTCOPY
        ((3,), Power.SAVING),
        ((8,), Power.STOPPING),  # SHUTTING_DOWN
        ((11,), Power.STARTING),
        ((5, 10, 13, 14), Power.PAUSED_CRITICAL),  # IOERROR, CRASHED, POSTCOPY_FAILED, API_ERROR
    ],
)
def test_the_reason_of_a_pause_decides_the_state_of_a_machine(reasons: tuple[int, ...], power: Power) -> None:
    assert {read_domstats(machine_statistics("vm", 3, reason))["vm"].power for reason in reasons} == {power}


def test_a_crashed_machine_is_not_shown_as_off() -> None:
    assert read_domstats(machine_statistics("vm", 6, 1))["vm"].power is Power.PAUSED_CRITICAL


@pytest.mark.parametrize(
    "damaged", ["", "Domain: 'vm'", "Domain: 'vm'\n state.state=99", "Domain: 'vm'\n state.state=ein"]
)
def test_damaged_statistics_never_show_a_running_machine(damaged: str) -> None:
    assert {stats.power for stats in read_domstats(damaged).values()} <= {Power.UNKNOWN}


def test_the_progress_of_a_migration_is_read() -> None:
    job = read_job(text("move-under-way.domjobinfo.txt"))
    assert job
    assert 0 <= job.percent <= 99
    assert job.left <= job.total


@pytest.mark.parametrize("nothing", ["", "Job type: 0", "error: failed to get domain", "operation: 3\nmemory_total: 9"])
def test_without_a_migration_there_is_no_progress(nothing: str) -> None:
    assert read_job(nothing) is None


def test_processors_and_memory_of_a_host_are_read() -> None:
    assert read_nodeinfo(NODEINFO) == (2, 5466)
    assert read_nodeinfo("") == (0, 0)


async def test_each_machine_belongs_to_its_role() -> None:
    backend, _ = cluster("healthy", HEALTHY)
    observation = await backend.observe("")
    made = machine(observation, "vm2")
    assert (made.power, made.owner, made.memory_mb, made.uuid[:8]) == (Power.RUNNING, "2", 96, "4071901b")
    assert (made.offline_action, machine(observation, "vm3").offline_action) == (
        OfflineAction.SAVE, OfflineAction.SHUT_DOWN_FORCED)  # fmt: skip
    assert observation.origin[Key("vm", "vm2")] == "libvirt node2"


async def test_nodes_show_their_memory_and_the_part_that_machines_use() -> None:
    observation = await cluster("healthy", HEALTHY)[0].observe("")
    nodes = {node.name: (node.cpus, node.memory_mb, node.memory_used_mb) for node in observation.state.all(Node)}
    assert nodes == dict.fromkeys(NODES, (2, 5466, 96))


async def test_a_machine_that_is_missing_on_its_owner_node_is_unknown() -> None:
    observation = await cluster("healthy", {**HEALTHY, "node1": ""})[0].observe("")
    assert machine(observation, "vm1").power is Power.UNKNOWN


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("state", "reason", "word"),
    [
        (1, 1, "running"),
        (3, 1, "paused"),
        (3, 2, "paused"),  # for a migration that the cluster did not start
        (3, 3, "saving"),
        (3, 5, "paused-critical"),
        (3, 8, "stopping"),
        (4, 1, "stopping"),
        (6, 1, "paused-critical"),
        (99, 0, "unknown"),
    ],
)
async def test_the_status_of_a_role_is_that_of_its_machine(state: int, reason: int, word: str) -> None:
    observation = await cluster("healthy", {**HEALTHY, "node1": machine_statistics("vm1", state, reason)})[0].observe(
        ""
    )
    role = observation.state.find(Role, "vm1")
    assert role
    assert (role.state, role.status, role.severity) == (RoleState.ONLINE, word, role_severity(word))


async def test_a_role_whose_machine_is_off_is_shown_as_a_warning() -> None:
    role = (await cluster("healthy", {**HEALTHY, "node1": machine_statistics("vm1", 5)})[0].observe("")).state.find(
        Role, "vm1"
    )
    assert role
    assert (role.state, role.status, role.severity, role.information.code) == (RoleState.ONLINE, "off", 2, "guest-off")


async def test_outdated_machine_states_do_not_overrule_the_cluster() -> None:
    backend, nodes = cluster("healthy", {**HEALTHY, "node1": machine_statistics("vm1", 4)})
    await backend.observe("")
    nodes["node1"].answers = {**nodes["node1"].answers, DOMSTATS: Finished(1, "", "error: failed to connect\n")}
    role = (await backend.observe("")).state.find(Role, "vm1")
    assert role
    assert role.status == "running"


async def test_a_role_whose_machine_is_missing_on_its_owner_node_is_unknown() -> None:
    role = (await cluster("healthy", {**HEALTHY, "node2": ""})[0].observe("")).state.find(Role, "vm2")
    assert role
    assert (role.status, role.information.code) == ("unknown", "guest-not-known")


async def test_machines_keep_their_last_state_while_libvirt_does_not_answer() -> None:
    backend, nodes = cluster("healthy", HEALTHY)
    await backend.observe("")
    nodes["node1"].answers = {**nodes["node1"].answers, DOMSTATS: Finished(1, "", "error: failed to connect\n")}
    observation = await backend.observe("")
    assert machine(observation, "vm1").power is Power.RUNNING
    errors = {source.name: source.error.code for source in observation.sources}
    assert errors["libvirt node1"] == "program-failed"


async def test_a_machine_on_an_unclean_node_is_unknown() -> None:
    observation = await cluster("partitioned-unclean-majority", HEALTHY)[0].observe("")
    assert machine(observation, "vm3").power is Power.UNKNOWN


async def test_a_machine_on_an_unclean_node_is_not_moved() -> None:  # F04, F09
    backend, _ = cluster("partitioned-unclean-majority", HEALTHY)
    await backend.observe("")
    reasons = {backend.refusal(kind, LiveMigrate("vm3").subject).code for kind in (LiveMigrate, QuickMigrate)}
    assert reasons == {"owner-unclean"}


async def test_a_stopped_machine_is_off() -> None:
    assert machine(await cluster("vm-stopped", HEALTHY)[0].observe(""), "vm1").power is Power.OFF


async def test_a_migration_shows_its_progress_on_machine_role_and_task() -> None:
    backend, nodes = cluster(
        "move-under-way", {"node2": machine_statistics("big"), "node1": machine_statistics("big", 3, 2)}
    )
    nodes["node2"].answers = {**nodes["node2"].answers, JOB: Finished(0, text("move-under-way.domjobinfo.txt"), "")}
    observation = await backend.observe("")
    made, role = machine(observation, "big"), observation.state.find(Role, "big")
    assert role
    assert made.migration is MigrationState.TRANSFER
    assert made.power is Power.RUNNING
    assert role.progress == made.migration_progress
    assert observation.tasks[KEY].progress == (made.migration_progress or 0) / 100


async def test_the_resource_agent_of_a_machine_decides_its_actions() -> None:
    backend, _ = cluster("healthy", HEALTHY)
    await backend.observe("")
    commands = (QuickMigrate, SaveMachine, ShutDownMachine, TurnOffMachine, SetOfflineAction, ResetMonitored)
    refusals = {role: [backend.refusal(act, Key("role", role)).code for act in commands] for role in ("vm1", "vm3")}
    assert refusals == {
        "vm1": ["", "", "", "", "", "not-with-pacemaker"],
        "vm3": [
            "agent-lacks-support",
            "agent-lacks-support",
            "",
            "agent-lacks-support",
            "agent-lacks-support",
            "not-with-pacemaker",
        ],
    }


async def test_live_migration_and_cluster_actions_are_allowed() -> None:
    backend, nodes = cluster("healthy", HEALTHY)
    await backend.observe("")
    assert not backend.refusal(LiveMigrate, Key("role", "vm1"))
    assert not backend.refusal(StopRole, Key("role", "vm1"))
    await backend.submit("op-1", LiveMigrate("vm1", "2"))
    assert [argv[:2] for node in nodes.values() for argv in node.changes()] == [("cibadmin", "--create")]


async def test_turning_off_a_machine_changes_the_offline_action_of_its_stop() -> None:
    backend, nodes = cluster("healthy", HEALTHY)
    await backend.observe("")
    await backend.submit("op-1", TurnOffMachine("vm1"))
    setting, stopped = [argv for node in nodes.values() for argv in node.changes()]
    assert 'name="offline-action" value="turnoff"' in setting[-1]
    assert stopped[-1] == "--parameter-value=Stopped"


async def test_a_way_to_stop_that_the_resource_agent_does_not_support_is_refused() -> None:
    backend, nodes = cluster("healthy", HEALTHY)
    await backend.observe("")
    for command in (TurnOffMachine("vm3"), SaveMachine("vm3"), SetOfflineAction("vm3", OfflineAction.SAVE)):
        with pytest.raises(Refused) as caught:
            await backend.submit("op-1", command)
        assert caught.value.message.code == "agent-lacks-support"
    assert not [argv for node in nodes.values() for argv in node.changes()]


@pytest.mark.parametrize("command", [TurnOffMachine("vm1"), SaveMachine("vm1"), QuickMigrate("vm1")])
async def test_without_an_observation_the_resource_agent_is_not_blamed(command) -> None:
    backend, _nodes = cluster("healthy", HEALTHY)
    with pytest.raises(Unreachable) as caught:
        await backend.submit("op-1", command)
    assert caught.value.message.code == "not-observed-yet"


async def test_a_stopped_machine_with_a_state_file_is_saved() -> None:
    backend, nodes = cluster("vm-stopped", HEALTHY)
    folder = "/srv/ClusterStorage/Volume1/vm1"
    question = ("ls", "-d", "--", folder, f"{folder}/vm1.state")
    for node in nodes.values():
        node.answers = {**node.answers, question: Finished(0, question[-1] + "\n", "")}
    observation = await backend.observe("")
    machine = observation.state.find(VirtualMachine, "vm1")
    assert machine
    assert machine.power is Power.SAVED


async def test_the_machine_of_a_group_is_found_by_its_configuration() -> None:
    backend, nodes = cluster("healthy", HEALTHY)
    for node in nodes.values():
        node.answers = {argv: replace(answer, out=_grouped(answer.out)) for argv, answer in node.answers.items()}
    observation = await backend.observe("")
    assert machine(observation, "shop").power is Power.RUNNING


def _grouped(out: str) -> str:
    """Put vm2 into a group, in the output of crm_mon and in the CIB."""
    if "<pacemaker-result" in out:
        start = out.index('    <resource id="vm2"')
        end = out.index("</resource>", start) + len("</resource>")
        return out[:start] + '<group id="shop">' + out[start:end] + "</group>" + out[end:]
    if "<cib " in out:
        start = out.index('<primitive id="vm2"')
        end = out.index("</primitive>", start) + len("</primitive>")
        return out[:start] + '<group id="shop">' + out[start:end] + "</group>" + out[end:]
    return out


async def test_a_machine_shows_its_current_memory() -> None:
    statistics = machine_statistics("vm1").replace("balloon.maximum", "balloon.current=69632\n  balloon.maximum")
    backend, _ = cluster("healthy", {**HEALTHY, "node1": statistics})
    assert machine(await backend.observe(""), "vm1").memory_mb == 68


async def test_a_node_without_libvirt_shows_what_to_do() -> None:
    backend, nodes = cluster("healthy", HEALTHY)
    words = "error: failed to connect to the hypervisor\nerror: Failed to connect socket to '/run/libvirt/libvirt-sock'"
    nodes["node3"].answers = {**nodes["node3"].answers, DOMSTATS: Finished(1, "", words)}
    observation = await backend.observe("")
    (source,) = [source for source in observation.sources if source.error]
    node = observation.state.find(Node, "3")
    assert source.error.code == "libvirt-stopped"
    assert node
    assert source.error in node.remarks


@pytest.mark.parametrize(("folder", "file_system", "code"), [
    ("", "ext4", "state-folder-local"),
    ("", "nfs4", ""),
    ("/srv/memory", "ext4", ""),
    ("memory of guests", "nfs4", "state-folder-wrong"),
])  # fmt: skip
async def test_a_machine_that_cannot_be_saved_is_shut_down_instead(folder: str, file_system: str, code: str) -> None:
    backend, nodes = cluster("healthy", HEALTHY)
    place, question = "/srv/ClusterStorage/Volume1/vm1", ("df", "--output=fstype", "--")
    for node in nodes.values():
        configuration = node.answers[CIB]
        out = configuration.out.replace(f'name="state_dir" value="{place}"', f'name="state_dir" value="{folder}"')
        assert out != configuration.out
        kinds = {(*question, place): Finished(0, f"Type\n{file_system}\n", "")}
        node.answers = {**node.answers, **kinds, CIB: replace(configuration, out=out)}
    observation = await backend.observe("")
    assert machine(observation, "vm1").offline_action is (OfflineAction.SHUT_DOWN if code else OfflineAction.SAVE)
    assert {backend.refusal(act, Key("role", "vm1")).code for act in (SaveMachine, QuickMigrate)} == {code}
    if code:
        with pytest.raises(Refused):
            await backend.submit("op-1", SetOfflineAction("vm1", OfflineAction.SAVE))


async def test_networks_are_shown_with_where_to_change_them() -> None:
    backend, _ = cluster("healthy", HEALTHY)
    assert backend.refusal(SetMigrationNetworks, CLUSTER).code == "migration-addresses-unknown"
    state = (await backend.observe("")).state
    assert state.all(Network)
    assert backend.refusal(SetNetwork, Key("network", "ring0")).code == "links-set-in-corosync"
    assert backend.refusal(SetMigrationNetworks, CLUSTER) == say("migration-addresses", addresses="node1, node2, node3")


def test_parameters_of_the_resource_agent_select_the_address_of_live_migrations() -> None:
    values: tuple[dict[str, str], ...] = ({"migration_network_suffix": "-fast"}, {"migrateuri": "tcp://%s.lan"}, {})
    machines = [Definition("vm", "ocf:heartbeat:VirtualDomain", params, {}, {}, None) for params in values]
    addresses = [address_of(vm, "node1.example.org") for vm in machines]
    assert addresses == ["node1-fast.example.org", "tcp://node1.example.org.lan", "node1.example.org"]
