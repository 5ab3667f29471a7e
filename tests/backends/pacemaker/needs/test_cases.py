"""Verdicts on clusters as administrators build them, each in its healthy form and with one thing wrong."""

import re

import pytest

from clustermgr.backends.pacemaker.forecasting.harm_checks import HarmChecks
from clusters.domain.actions.registry import ACTIONS, consequences
from clusters.domain.commands import MoveRole, PauseNode
from clusters.domain.items import Disk, Node
from clusters.domain.keys import Key
from clusters.domain.limits import Refusals
from clusters.domain.verdicts.loses import loses
from clusters.domain.verdicts.margin import margin
from clusters.domain.verdicts.of_commands import verdict_on
from clusters.domain.verdicts.outage import drain, failure
from clusters.presenters.lists import role_counts
from clusters.presenters.words.sentences import sentence
from tests.backends.pacemaker.needs.two_nodes import DISK, LOCAL_DEFINITION, WEB, said
from tests.backends.pacemaker.pacemaker_programs import needs_pacemaker
from vms.domain.commands import CreateCheckpoint, LiveMigrate, ShutDownMachine
from vms.domain.items import UnclusteredMachine, VirtualMachine

pytestmark = needs_pacemaker

ISO = "/var/lib/libvirt/images/setup.iso"
SECRET = "0a81f5b2-8403-7b23-c8d6-21ccc2f80d6f"
LIVE, MOVE = LiveMigrate("web", "2"), MoveRole("web", "2")


def with_device(device):
    return WEB.replace("</devices>", f"{device}</devices>")


def on_device(path):
    return WEB.replace('type="file"', 'type="block"').replace(f'file="{DISK}"', f'dev="{path}"')


def with_dvd(path, policy=""):
    return with_device(f"<disk device='cdrom'><source file='{path}' {policy}/><target dev='sda'/></disk>")


ON_CEPH = WEB.replace(
    f'<source file="{DISK}"/>', f"<source protocol='rbd' name='vms/web'><auth><secret uuid='{SECRET}'/></auth></source>"
)
ON_OVS = WEB.replace('bridge="br0"/>', 'bridge="ovs0"/><virtualport type="openvswitch"/>')
WITH_MODEL = WEB.replace("<devices>", "<cpu mode='custom'><model>Icelake-Server</model></cpu><devices>")


def answers(state):
    """Return what is said of the loss of node1, of its drain, of a move, and in the headline."""
    verdicts = (
        loses(state, failure("1")),
        loses(state, drain("1")),
        verdict_on(state, [MOVE]),
        margin(state).for_one_node,
    )
    return [said(verdict) for verdict in verdicts]


def describe(host, facts):
    for name, value in facts.items():
        old = getattr(host, name)
        setattr(
            host, name, {k: v for k, v in (old | value).items() if v is not None} if isinstance(old, dict) else value
        )


@pytest.mark.slow_variants
@pytest.mark.parametrize(("name", "definition", "of_both", "of_second", "expected"), [
    ("local-definition", WEB, {}, {"files": {LOCAL_DEFINITION: None}}, f"no .*definition {LOCAL_DEFINITION} is miss"),
    ("local-definition", WEB, {}, {"files": {LOCAL_DEFINITION: "<domain/>"}}, "unknown .*Copy the right one"),
    ("local-definition", WEB, {}, {"reports": False}, "unknown .*has not reported"),
    ("local-definition", WEB, {"links_to": {LOCAL_DEFINITION: "/srv/vms/web.xml"}},
     {"links_to": {LOCAL_DEFINITION: None}}, "unknown .*definition"),
    ("nfs", with_dvd(ISO), {"files": {ISO: "x"}}, {"files": {ISO: None}}, f"no .*{ISO} is missing"),
    ("nfs", WEB, {}, {"machine_type": "pc-q35-5.2"}, "no .*machine type pc-q35-7.2"),
    ("nfs", WITH_MODEL, {}, {"processor": "AMD EPYC"}, "no .*Icelake-Server"),
    ("nfs", WITH_MODEL, {}, {"processor": "Intel Haswell"}, "unknown .*Icelake-Server"),
    ("nfs", ON_OVS, {"links": "br0 ovs0"}, {"links": "br0"}, "no .*ovs0 is missing"),
    ("nfs", ON_CEPH, {"secrets": f" {SECRET}  ceph client.vms secret"}, {"secrets": ""}, f"no .*secret {SECRET}"),
    ("nfs", on_device("/dev/sdb"), {"devices": {"/dev/sdb": "naa.1"}}, {"devices": {"/dev/sdb": "naa.2"}}, "unknown"),
    ("nfs", WEB, {}, {"own_gb": 126}, "no .*memory"),
    ("nfs-from-fstab", WEB, {}, {"mounts": {"/srv/vms": None}, "files": {DISK: None}}, "no "),
    ("nfs-from-fstab", WEB, {}, {"mounts": {"/srv/vms": "nfs4 other:/vms"}}, "unknown"),
], ids=lambda value: value[:20] if isinstance(value, str) and "<" not in value else "")  # fmt: skip
async def test_a_yes_ends_when_the_other_node_lacks_one_thing(name, definition, of_both, of_second, expected, case):
    cluster = case(name, definition)
    for host in cluster.hosts:
        describe(host, of_both)
    assert answers(await cluster.observe()) == ["yes"] * 4
    assert said(verdict_on(cluster.state, [LIVE])) == "yes"
    describe(cluster.second, of_second)
    cluster.backend._offers.expire()
    for answer in answers(await cluster.observe()):
        assert re.match(expected, answer)


@pytest.mark.slow_variants
@pytest.mark.parametrize(("name", "definition"), [
    ("drbd", WEB),
    ("drbd-as-disk", on_device("/dev/drbd/by-res/r0/0")),
    ("drbd-as-disk", on_device("/dev/drbd0")),
    ("shared-lvm", on_device("/dev/guests/web")),
    ("shared-lvm", on_device("/dev/mapper/guests-web")),
    ("nfs", with_dvd(ISO, "startupPolicy='optional'")),
], ids=range(6))  # fmt: skip
async def test_what_a_tied_resource_provides_gets_a_yes(name, definition, case):
    cluster = case(name, definition)
    cluster.first.links_to["/dev/drbd/by-res/r0/0"] = "/dev/drbd0"
    assert answers(await cluster.observe()) == ["yes"] * 4
    assert said((await cluster.check(MOVE if name == "drbd" else LIVE))[0]) == "yes"


@pytest.mark.parametrize(("name", "definition", "expected"), [
    ("drbd-catching-up", WEB, "no "),
    ("no-colocation", WEB, "no .*is on vms, which does not move with the machine"),
    ("shared-lvm", on_device("/dev/mapper/guests--old-web"), "no .*is missing"),
    ("nfs", with_dvd("/srv/vms/deleted.iso"), "no .*deleted.iso is missing"),
    ("nfs", WEB.replace(DISK, LOCAL_DEFINITION), "no .*is on a local drive"),
], ids=range(5))  # fmt: skip
async def test_storage_that_the_other_node_would_not_have_gets_a_no(name, definition, expected, case):
    for answer in answers(await case(name, definition).observe()):
        assert re.match(expected, answer)


async def test_a_machine_without_a_colocation_has_a_warning(case):
    machine = (await case("no-colocation").observe()).find(VirtualMachine, "web")
    assert [warning.code for warning in machine.warnings] == ["need-not-tied"]


async def test_the_base_of_a_running_disk_is_needed_too(case):
    cluster = case("nfs")
    base = "<backingStore><source file='/opt/base.qcow2'/></backingStore></disk>"
    cluster.first.running["web"] = WEB.replace("</disk>", base)
    cluster.first.files["/opt/base.qcow2"] = "x"
    assert "/opt/base.qcow2 is missing" in answers(await cluster.observe())[0]


async def test_a_medium_of_the_present_run_matters_only_for_a_live_migration(case):
    cluster = case("nfs")
    cluster.first.running["web"] = with_dvd(ISO)
    cluster.first.files[ISO] = "x"
    assert [answer.split()[0] for answer in answers(await cluster.observe())] == ["yes", "no", "yes", "yes"]


async def test_local_uefi_settings_survive_only_a_live_migration(case):
    state = await case("nfs", WEB.replace("<os>", "<os firmware='efi'>")).observe()
    assert [answer.split()[0] for answer in answers(state)] == ["unknown", "yes", "unknown", "unknown"]


async def test_a_definition_is_read_on_the_node_that_has_it(case):
    cluster = case("drbd", change=lambda cib: cib.replace('node="node1" score="10"', 'node="node2" score="10"'))
    for name in ("files", "mounts", "running"):
        setattr(cluster.second, name, getattr(cluster.first, name))
        setattr(cluster.first, name, {})
    assert said(loses(await cluster.observe(), failure("2"))) == "yes"


@pytest.mark.slow
async def test_every_machine_of_a_group_counts(case):
    cluster = case("two-in-a-group")
    state = await cluster.observe()
    assert (state.find(Node, "1").memory_used_mb, state.all(UnclusteredMachine)) == (8192, ())
    assert "web, db" in " ".join(map(sentence, consequences(ACTIONS["stop-role"], state, [Key("role", "guests")])))
    assert said((await cluster.check(PauseNode("1")))[0]) == "yes"
    assert role_counts.count(state).total == 1
    cluster.first.files["/srv/vms/db.xml"] = with_dvd(ISO).replace("web", "db")
    assert ISO in said(loses(await cluster.observe(), failure("1")))


async def test_a_file_system_on_one_node_allows_no_live_migration(case):
    cluster = case("drbd")
    refusal = Refusals(await cluster.observe()).reason(LiveMigrate, Key("role", "web"))
    assert sentence(refusal).endswith("is on one node at a time. Use Move.")
    assert (await cluster.check(LIVE))[0].answer == "no"


async def test_a_move_to_a_node_without_current_data_gets_a_no(case):
    def without_score(cib):
        before, _, after = cib.rpartition('name="master-mirror"')
        return f'{before}name="other"{after}'

    cluster = case("drbd", change=without_score)
    await cluster.observe()
    verdict, forecast = await cluster.check(MOVE)
    assert re.match("no .*outdated", said(verdict))
    assert forecast.findings[0].code == "would-be-refused"


async def test_a_move_that_restarts_another_machine_gets_a_no(case):
    def with_db(cib):
        parts = r'<primitive id="web".*?</primitive>|<rsc_\w+ id="web-.*?>'
        return re.sub(parts, lambda found: found[0] + found[0].replace("web", "db"), cib, flags=re.DOTALL)

    state = await case("drbd", change=with_db).observe()
    assert re.match("no .*interrupted: db", said(verdict_on(state, [MOVE])))
    assert said(verdict_on(state, [MOVE, MoveRole("db", "2")])) == "yes"


@pytest.mark.slow
async def test_a_drain_with_two_primaries_is_one_live_migration(case):
    cluster = case("drbd-as-disk", on_device("/dev/drbd/by-res/r0/0"))
    await cluster.observe()
    verdict, forecast = await cluster.check(PauseNode("1"))
    assert (said(verdict), forecast.interrupted) == ("yes", 0)
    assert [(outcome.role, outcome.method) for outcome in forecast.outcomes] == [("web", "live")]


@pytest.mark.slow_variants
@pytest.mark.parametrize(("name", "error", "expected"), [
    ("no-transport", "", "unknown .*over TLS"), ("nfs", "Host key verification failed", "unknown .* host key"),
])  # fmt: skip
async def test_the_connection_that_the_agent_would_use_is_tested(name, error, expected, case):
    cluster = case(name)
    cluster.first.ssh_error = error
    state = await cluster.observe()
    assert re.match(expected, said(verdict_on(state, [LIVE])))
    assert said(loses(state, failure("1"))) == "yes"


@pytest.mark.slow_variants
@pytest.mark.parametrize(("name", "is_offered"), [("nfs", True), ("drbd", False)])
async def test_repair_allows_live_migration_only_where_it_works(name, is_offered, case):
    state = await case(name, change=lambda cib: cib.replace('name="allow-migrate"', 'name="other"')).observe()
    assert ("live-migration" in state.find(VirtualMachine, "web").repairs) is is_offered


async def test_a_disk_on_ceph_shows_its_source_and_allows_no_checkpoint(case):
    state = await case("nfs", ON_CEPH).observe()
    assert state.find(VirtualMachine, "web").disks[0].source == "rbd:vms/web"
    assert "rbd:vms/web" in sentence(Refusals(state).reason(CreateCheckpoint, Key("role", "web")))


@pytest.mark.parametrize("name", ["nfs", "nfs-from-fstab"])
async def test_a_shared_folder_with_machines_is_one_volume_whoever_mounts_it(name, case):
    cluster = case(name)
    (volume,) = (await cluster.observe()).all(Disk)
    assert (volume.path, volume.state, volume.capacity_mb, volume.used_mb) == ("/srv/vms", "online", 9000, 900)
    assert cluster.state.find(VirtualMachine, "web").disk == volume.id
    assert cluster.backend._managed.volume_with_most_space() == volume.id


async def test_each_node_gets_one_question_a_minute(case):
    cluster = case("two-in-a-group")
    await cluster.observe()
    before = cluster.second.surveys
    for _ in range(3):
        await cluster.backend.observe("")
    assert cluster.second.surveys == before + 1


async def test_the_monitoring_of_hyper_v_is_not_offered(case):
    state, web = await case("drbd").observe(), Key("role", "web")
    assert ACTIONS["set-offline-action"].applies(state, web)
    assert not ACTIONS["set-monitoring"].applies(state, web)


@pytest.mark.slow_variants
@pytest.mark.parametrize("command", [PauseNode("1"), MOVE], ids=["drain", "move"])
async def test_the_file_system_inside_a_guest_node_does_not_hold_its_host(command, case):
    cluster = case("guest-node")
    await cluster.observe()
    verdict, _forecast = await cluster.check(command)
    assert said(verdict) == "yes"


async def test_only_hosts_must_prove_that_their_drain_has_left_no_machine(case):
    cluster = case("guest-node")
    await cluster.observe()
    view = cluster.backend._cluster.view
    without_connections = HarmChecks({}, lambda: cluster.now)
    assert not await without_connections.emptied_node_refusal("inside", view)
    assert await without_connections.emptied_node_refusal("2", view)


@pytest.mark.parametrize(("name", "code"), [("two-in-a-group", "role-has-several-machines"), ("nfs", "")])
async def test_the_check_of_a_shutdown_refuses_a_group_of_machines(name, code, case):
    state = await case(name).observe()
    (machine,) = state.all(VirtualMachine)
    assert Refusals(state).reason(ShutDownMachine, Key("role", machine.id)).code == code
